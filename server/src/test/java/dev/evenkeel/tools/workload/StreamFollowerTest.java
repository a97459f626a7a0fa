package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.text;
import static dev.evenkeel.tools.cluster.OwnTables.item;
import static dev.evenkeel.tools.cluster.OwnTables.string;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamFollowerTest {
  private static final String PARENT = "parent";

  /// The shards that DescribeStream lists. Each has one record, and only the parent is closed.
  private final List<AttributeValue> listed = new ArrayList<>(List.of(object("ShardId", PARENT)));

  private final StreamRecords records = new StreamRecords();
  private final StreamFollower follower =
      new StreamFollower(
          "table",
          new Traffic(this::respond, List.of("http://node"), (_, _, _) -> {}, 1, Duration.ZERO),
          records);

  @Test
  void readsChildShardsThatAreListedLongAfterTheirParentEnded() throws Exception {
    poll();
    assertThat(records.size()).isEqualTo(1);

    for (String child : List.of("left", "right")) {
      listed.add(object("ShardId", child, "ParentShardId", PARENT));
      poll();
      assertThat(records.of(child + "/item")).containsExactly("value");
    }
  }

  private void poll() throws InterruptedException {
    for (int i = 0; i < 20; i++) {
      follower.poll();
    }
  }

  private Map<String, AttributeValue> respond(
      Transport.Endpoint endpoint, String operation, AttributeValue.M request) {
    Map<String, AttributeValue> members = request.values();
    AttributeValue.M response =
        switch (operation.substring(operation.indexOf('.') + 1)) {
          case "ListStreams" -> object("Streams", List.of(object("StreamArn", "arn")));
          case "DescribeStream" -> object("StreamDescription", object("Shards", listed));
          case "GetShardIterator" -> object("ShardIterator", text(members.get("ShardId")));
          default -> page(text(members.get("ShardIterator")));
        };
    return response.values();
  }

  /// @param iterator a shard's ID, or "end" after its record
  private static AttributeValue.M page(String iterator) {
    if (iterator.equals("end")) {
      return object("Records", List.of(), "NextShardIterator", "end");
    }
    AttributeValue.M change =
        object(
            "SequenceNumber", "1",
            "Keys", item(iterator, "item"),
            "NewImage", item(iterator, "item", "v", string("value")));
    List<AttributeValue> page = List.of(object("dynamodb", change));
    return iterator.equals(PARENT)
        ? object("Records", page)
        : object("Records", page, "NextShardIterator", "end");
  }
}
