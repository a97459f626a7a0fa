package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Reads a table's stream from the beginning with the four Streams operations, staying on one
/// endpoint until it fails. After an error, it resumes from either its current iterator or the last
/// record received. Not thread-safe.
public final class StreamFollower {
  private static final String STREAMS = "DynamoDBStreams_20120810.";

  /// The shards are listed regularly, because a shard can end before its children are listed.
  private static final int POLLS_PER_LISTING = 10;

  private final String table;
  private final Session session;
  private final Random random;
  private final StreamRecords records;
  private final Map<String, Shard> shards = new LinkedHashMap<>();
  private String stream = "";
  private long polls;

  /// The read position in one shard. A missing value is an empty string.
  private static final class Shard {
    private final String id;
    private final String parent;

    /// The sequence number of the last record received.
    private String last = "";

    private String iterator = "";
    private boolean hasEnded;

    Shard(String id, String parent) {
      this.id = id;
      this.parent = parent;
    }
  }

  /// @param records receives each record, in shard order
  public StreamFollower(String table, Traffic traffic, StreamRecords records) {
    this.table = table;
    this.session = new Session(traffic, 0);
    this.random = traffic.random(0);
    this.records = records;
  }

  /// Reads one page of records from each shard. A child shard is read only after its parent has
  /// ended.
  ///
  /// @return the number of records read
  public int poll() throws InterruptedException {
    stream = stream.isEmpty() ? arn() : stream;
    if (!stream.isEmpty() && polls++ % POLLS_PER_LISTING == 0) {
      findShards();
    }
    int count = 0;
    for (Shard shard : shards.values()) {
      @Nullable Shard parent = shards.get(shard.parent);
      if (!shard.hasEnded && (parent == null || parent.hasEnded)) {
        count += read(shard);
      }
    }
    return count;
  }

  private String arn() throws InterruptedException {
    return Responses.objects(call("ListStreams", object("TableName", table)).get("Streams"))
        .stream()
        .map(each -> text(each.get("StreamArn")))
        .findFirst()
        .orElse("");
  }

  /// Adds the shards that are new. Stops at the first failed request.
  private void findShards() throws InterruptedException {
    String last = "";
    do {
      AttributeValue.M request =
          last.isEmpty()
              ? object("StreamArn", stream)
              : object("StreamArn", stream, "ExclusiveStartShardId", last);
      Map<String, AttributeValue> description =
          Responses.members(call("DescribeStream", request).get("StreamDescription"));
      for (Map<String, AttributeValue> shard : Responses.objects(description.get("Shards"))) {
        shards.computeIfAbsent(
            text(shard.get("ShardId")), id -> new Shard(id, text(shard.get("ParentShardId"))));
      }
      last = text(description.get("LastEvaluatedShardId"));
    } while (!last.isEmpty());
  }

  private int read(Shard shard) throws InterruptedException {
    String iterator = shard.iterator.isEmpty() ? iterator(shard) : shard.iterator;
    Map<String, AttributeValue> page =
        iterator.isEmpty()
            ? Map.of()
            : call("GetRecords", object("Limit", 100, "ShardIterator", iterator));
    if (page.isEmpty()) {
      shard.iterator = random.nextBoolean() ? iterator : "";
      return 0;
    }
    List<Map<String, AttributeValue>> received = Responses.objects(page.get("Records"));
    for (Map<String, AttributeValue> record : received) {
      Map<String, AttributeValue> change = Responses.members(record.get("dynamodb"));
      String number = text(change.get("SequenceNumber"));
      if (!shard.last.isEmpty()
          && new BigInteger(number).compareTo(new BigInteger(shard.last)) <= 0) {
        throw new Violation("the stream returned record " + number + " after record " + shard.last);
      }
      shard.last = number;
      records.add(change);
    }
    shard.iterator = text(page.get("NextShardIterator"));
    shard.hasEnded = shard.iterator.isEmpty();
    return received.size();
  }

  private String iterator(Shard shard) throws InterruptedException {
    AttributeValue.M request =
        shard.last.isEmpty()
            ? object("StreamArn", stream, "ShardId", shard.id, "ShardIteratorType", "TRIM_HORIZON")
            : object(
                "StreamArn",
                stream,
                "ShardId",
                shard.id,
                "ShardIteratorType",
                "AFTER_SEQUENCE_NUMBER",
                "SequenceNumber",
                shard.last);
    return text(call("GetShardIterator", request).get("ShardIterator"));
  }

  /// Returns an empty map if the request failed.
  private Map<String, AttributeValue> call(String operation, AttributeValue.M request)
      throws InterruptedException {
    return Objects.requireNonNullElse(session.attempt(STREAMS + operation, request), Map.of());
  }
}
