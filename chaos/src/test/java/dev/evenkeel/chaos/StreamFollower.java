package dev.evenkeel.chaos;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a table's stream from the beginning with the four Streams operations, staying on one node
/// until it fails. After an error, it resumes from either its current iterator or the last record
/// received.
final class StreamFollower {
  private final Sessions sessions;
  private final Random random;
  private final Consumer<Map<?, ?>> receiver;
  private final Map<String, Shard> shards = new LinkedHashMap<>();
  private final AtomicLong interruptions = new AtomicLong();
  private @Nullable Session session;
  private String stream = "";

  /// Whether the shard list must be refreshed because a shard has been read to its end.
  private boolean areShardsStale = true;

  /// The read position in one shard.
  private static final class Shard {
    private final String id;
    private final @Nullable String parent;

    /// The sequence number of the last record received, or empty if there is none yet.
    private String last = "";

    private @Nullable String iterator;
    private boolean hasEnded;

    Shard(String id, @Nullable String parent) {
      this.id = id;
      this.parent = parent;
    }
  }

  /// @param receiver receives each record, in shard order
  StreamFollower(Sessions sessions, Random random, Consumer<Map<?, ?>> receiver) {
    this.sessions = sessions;
    this.random = random;
    this.receiver = receiver;
  }

  /// Returns how often the consumer had to continue on another node.
  long interruptions() {
    return interruptions.get();
  }

  /// Reads the available records from all shards. A child shard is read only after its parent has
  /// ended.
  ///
  /// @return the number of records read
  int poll() {
    stream = stream.isEmpty() ? arn() : stream;
    if (areShardsStale && !stream.isEmpty()) {
      areShardsStale = !findShards();
    }
    int records = 0;
    for (Shard shard : shards.values()) {
      Shard parent = shard.parent == null ? null : shards.get(shard.parent);
      if (!shard.hasEnded && (parent == null || parent.hasEnded)) {
        records += read(shard);
      }
    }
    return records;
  }

  private String arn() {
    Response response = call("ListStreams", "{\"TableName\": \"" + Table.NAME + "\"}");
    List<?> streams = response == null ? List.of() : list(response, "Streams");
    return streams.isEmpty() ? "" : text(streams.getFirst(), "StreamArn");
  }

  /// Refreshes the shard list. Returns false if a request failed.
  private boolean findShards() {
    String from = "";
    do {
      Response response = call("DescribeStream", "{\"StreamArn\": \"" + stream + "\"" + from + "}");
      if (response == null) {
        return false;
      }
      Object description = Objects.requireNonNull(response.json().get("StreamDescription"));
      for (Object shard : (List<?>) Objects.requireNonNull(Json.at(description, "Shards"))) {
        shards.computeIfAbsent(
            text(shard, "ShardId"), id -> new Shard(id, (String) Json.at(shard, "ParentShardId")));
      }
      Object last = Json.at(description, "LastEvaluatedShardId");
      from = last == null ? "" : ", \"ExclusiveStartShardId\": \"" + last + "\"";
    } while (!from.isEmpty());
    return true;
  }

  private int read(Shard shard) {
    String iterator = shard.iterator == null ? iterator(shard) : shard.iterator;
    Response response =
        iterator == null
            ? null
            : call("GetRecords", "{\"Limit\": 100, \"ShardIterator\": \"" + iterator + "\"}");
    if (response == null) {
      shard.iterator = random.nextBoolean() ? iterator : null;
      return 0;
    }
    List<?> records = list(response, "Records");
    for (Object record : records) {
      String number = text(Objects.requireNonNull(Json.at(record, "dynamodb")), "SequenceNumber");
      boolean isFirst = shard.last.isEmpty();
      if (!isFirst && new BigInteger(number).compareTo(new BigInteger(shard.last)) <= 0) {
        throw new AssertionError("record " + number + " behind " + shard.last);
      }
      shard.last = number;
      receiver.accept((Map<?, ?>) record);
    }
    shard.iterator = (String) Json.at(response.json(), "NextShardIterator");
    shard.hasEnded = shard.iterator == null;
    areShardsStale |= shard.hasEnded;
    return records.size();
  }

  private @Nullable String iterator(Shard shard) {
    String from =
        shard.last.isEmpty()
            ? "\"TRIM_HORIZON\""
            : "\"AFTER_SEQUENCE_NUMBER\", \"SequenceNumber\": \"" + shard.last + "\"";
    Response response =
        call(
            "GetShardIterator",
            "{\"StreamArn\": \"%s\", \"ShardId\": \"%s\", \"ShardIteratorType\": %s}"
                .formatted(stream, shard.id, from));
    return response == null ? null : text(response.json(), "ShardIterator");
  }

  /// Returns a successful response. On failure, switches to another node and returns null.
  private @Nullable Response call(String operation, String body) {
    Session previous = session;
    session = sessions.open();
    if (previous != null && !previous.equals(session)) {
      interruptions.incrementAndGet();
    }
    Response response = session.call(operation, body);
    if (response != null && response.isSuccess()) {
      return response;
    }
    if (response != null) {
      response.assertRetryable();
    }
    sessions.next();
    return null;
  }

  private static List<?> list(Response response, String name) {
    return (List<?>) Objects.requireNonNull(response.json().get(name), name);
  }

  private static String text(Object object, String name) {
    return (String) Objects.requireNonNull(Json.at(object, name), name);
  }
}
