package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests which requests make background work yield.
@Tag("extended")
@ExtendWith(Silence.class)
class ClientTrafficTest {
  private static final int LARGE_STEP = 1 << 20;

  private final Calls calls = Calls.start(1, 3, 1, Canaries::new);

  @Test
  void clientsMakeNodesBusyButCanariesDoNot() {
    calls.create("tab");
    calls.untilOk("DescribeCanaries", "{}", "key-");
    // Only a running job polls often enough to notice requests.
    busyNodesAfter(0);
    for (int i = 0; i < 10; i++) {
      calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"}}}".formatted(i));
    }
    assertThat(busyNodesAfter(SECOND / 2)).as("the leader and its followers").isEqualTo(3);
    assertThat(busyNodesAfter(5 * SECOND)).isZero();
    calls.items("tab");
    assertThat(busyNodesAfter(SECOND / 2)).as("the leader").isEqualTo(1);
  }

  @Test
  void aBackfillMakesNoNodeBusy() {
    calls.create("tab");
    for (int i = 0; i < 200; i++) {
      calls.ok(
          "PutItem",
          """
          {"TableName":"tab","Item":{"p":{"S":"%d"},"g":{"S":"x"},"text":{"S":"%s"}}}\
          """
              .formatted(i, "x".repeat(10_000)));
    }
    busyNodesAfter(SECOND);
    assertThat(busyNodesAfter(5 * SECOND)).isZero();
    calls.ok(
        "UpdateTable",
        """
        {"TableName":"tab","AttributeDefinitions":[{"AttributeName":"g","AttributeType":"S"}],
         "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"byG",
           "KeySchema":[{"AttributeName":"g","KeyType":"HASH"}],
           "Projection":{"ProjectionType":"ALL"}}}]}\
        """);
    calls.untilOk(
        "DescribeTable",
        "{\"TableName\":\"tab\"}",
        body -> {
          assertThat(busyNodesAfter(0)).isZero();
          return body.contains("\"IndexStatus\":\"ACTIVE\"");
        });
  }

  @Test
  void requestsLongBeforeAJobDoNotSlowIt() {
    calls.create("tab");
    calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"a\"}}}");
    busyNodesAfter(10 * SECOND);
    assertThat(busyNodesAfter(SECOND / 4)).isZero();
  }

  private long busyNodesAfter(long nanos) {
    calls.sleep(nanos);
    return calls.region.nodes().stream()
        .map(node -> Objects.requireNonNull(node.storage()).jobs().repair())
        .filter(pace -> pace.stepSize(LARGE_STEP) < LARGE_STEP)
        .count();
  }
}
