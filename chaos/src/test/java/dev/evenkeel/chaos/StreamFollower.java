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
  private String stream = "";

  /// Whether the shard list must be refreshed because a shard has been read to its end.
  private boolean isOld = true;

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

  /// Returns the number of requests that got an error or no response.
  long interruptions() {
    return interruptions.get();
  }

  /// Reads the available records from all shards. A child shard is read only after its parent has
  /// ended.
  ///
  /// @return the number of records read
  int poll() {
    stream = stream.isEmpty() ? arn() : stream;
    if (isOld && !stream.isEmpty()) {
      isOld = !findShards();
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
    Answer answer = call("ListStreams", "{\"TableName\": \"" + Table.NAME + "\"}");
    List<?> streams = answer == null ? List.of() : list(answer, "Streams");
    return streams.isEmpty() ? "" : text(streams.getFirst(), "StreamArn");
  }

  /// Refreshes the shard list. Returns false if a request failed.
  private boolean findShards() {
    String from = "";
    do {
      Answer answer = call("DescribeStream", "{\"StreamArn\": \"" + stream + "\"" + from + "}");
      if (answer == null) {
        return false;
      }
      Object description = Objects.requireNonNull(answer.json().get("StreamDescription"));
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
    Answer answer =
        iterator == null
            ? null
            : call("GetRecords", "{\"Limit\": 100, \"ShardIterator\": \"" + iterator + "\"}");
    if (answer == null) {
      shard.iterator = random.nextBoolean() ? iterator : null;
      return 0;
    }
    List<?> records = list(answer, "Records");
    for (Object record : records) {
      String number = text(Objects.requireNonNull(Json.at(record, "dynamodb")), "SequenceNumber");
      boolean isFirst = shard.last.isEmpty();
      if (!isFirst && new BigInteger(number).compareTo(new BigInteger(shard.last)) <= 0) {
        throw new AssertionError("record " + number + " behind " + shard.last);
      }
      shard.last = number;
      receiver.accept((Map<?, ?>) record);
    }
    shard.iterator = (String) Json.at(answer.json(), "NextShardIterator");
    shard.hasEnded = shard.iterator == null;
    isOld |= shard.hasEnded;
    return records.size();
  }

  private @Nullable String iterator(Shard shard) {
    String from =
        shard.last.isEmpty()
            ? "\"TRIM_HORIZON\""
            : "\"AFTER_SEQUENCE_NUMBER\", \"SequenceNumber\": \"" + shard.last + "\"";
    Answer answer =
        call(
            "GetShardIterator",
            "{\"StreamArn\": \"%s\", \"ShardId\": \"%s\", \"ShardIteratorType\": %s}"
                .formatted(stream, shard.id, from));
    return answer == null ? null : text(answer.json(), "ShardIterator");
  }

  /// Returns a successful response. On failure, switches to another node and returns null.
  private @Nullable Answer call(String operation, String body) {
    Answer answer = sessions.open().call(operation, body);
    if (answer != null && answer.isDone()) {
      return answer;
    }
    if (answer != null) {
      answer.mustBeServerError();
    }
    interruptions.incrementAndGet();
    sessions.next();
    return null;
  }

  private static List<?> list(Answer answer, String name) {
    return (List<?>) Objects.requireNonNull(answer.json().get(name), name);
  }

  private static String text(Object object, String name) {
    return (String) Objects.requireNonNull(Json.at(object, name), name);
  }
}
