package dev.evenkeel.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests each kind of operation against a partition that receives twice its capacity through a
/// router. The partition must serve half of the requests, report why it throttles the rest, and be
/// relieved by splits.
@ExtendWith(Silence.class)
@Tag("extended")
class BusyThroughRouterTest {
  private static final int REQUESTS_PER_SECOND = 250;
  private static final int KEYS = 61;
  private static final long GROUP = 2;
  private static final String GET =
      "{'TableName':'tab','Key':{'p':{'S':'#'}},'ProjectionExpression':'p'";
  private static final String ITEM = "'Item':{'p':{'S':'#'},'v':{'S':'…'}}";

  private final Calls calls =
      Calls.start(
          1,
          3,
          1,
          region -> {
            region.capacity(CapacityMode.ENFORCE);
            region.addRouter();
          });

  private int sent;

  /// The operations under test, with items sized so that a request consumes 8 WCU or 24 RCU.
  enum RequestKind {
    PUT("PutItem", 8, "{'TableName':'tab'," + ITEM + "}"),
    BATCH("BatchWriteItem", 8, "{'RequestItems':{'tab':[{'PutRequest':{" + ITEM + "}}]}}"),
    TRANSACTION(
        "TransactWriteItems", 4, "{'TransactItems':[{'Put':{'TableName':'tab'," + ITEM + "}}]}"),
    READ("GetItem", 96, GET + ",'ConsistentRead':true}"),
    READ_AT_FOLLOWER("GetItem", 192, GET + "}"),
    READING_TRANSACTION("TransactGetItems", 48, "{'TransactItems':[{'Get':" + GET + "}}]}"),
    QUERY(
        "Query",
        96,
        "{'TableName':'tab','Select':'COUNT','ConsistentRead':true,'KeyConditionExpression':'p = :p',"
            + "'ExpressionAttributeValues':{':p':{'S':'#'}}}");

    private final String operation;
    private final String value;
    private final String request;

    RequestKind(String operation, int kilobytes, String request) {
      this.operation = operation;
      this.value = "x".repeat(kilobytes * 1_024 - 100);
      this.request = request.replace('\'', '"');
    }

    String body(int key, String content) {
      return request.replace("#", Integer.toString(key)).replace("…", content);
    }
  }

  /// Sends requests for the given time and returns the fraction that were throttled.
  private double send(ZonedNode router, RequestKind kind, int seconds) {

    int[] throttled = new int[1];
    for (int i = 0; i < seconds * REQUESTS_PER_SECOND; i++) {
      calls.region.call(
          router,
          kind.operation,
          kind.body(sent++ % KEYS, kind.value),
          response ->
              throttled[0] += response.body().contains("check if you have a hot key") ? 1 : 0);
      calls.sleep(Calls.SECOND / REQUESTS_PER_SECOND);
    }
    return (double) throttled[0] / (seconds * REQUESTS_PER_SECOND);
  }

  @ParameterizedTest
  @EnumSource
  void isThrottledAtFirstAndNotAfterHalfAMinute(RequestKind kind) {
    calls.create("tab");
    for (int key = 0; key < KEYS; key++) {
      calls.ok("PutItem", RequestKind.PUT.body(key, kind.value));
      calls.sleep(Calls.SECOND / 3);
    }

    List<ZonedNode> others =
        calls.region.nodes().stream().filter(node -> node != calls.region.leader(GROUP)).toList();
    ZonedNode router = kind == RequestKind.READ_AT_FOLLOWER ? others.getFirst() : others.getLast();

    send(router, kind, 2);
    assertThat(send(router, kind, 3)).as("at first").isBetween(0.4, 0.6);
    send(router, kind, 23);
    assertThat(send(router, kind, 2)).as("in the end").isLessThan(0.05);
  }
}
