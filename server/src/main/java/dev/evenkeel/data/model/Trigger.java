package dev.evenkeel.data.model;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// An event source mapping: it delivers the records of a stream to a function. A
/// [KinesisDestination] also has a trigger, which clients do not see.
///
/// @param function the function's name, with its qualifier if it has one; or the ARN of the Kinesis
///   data stream
/// @param startsAtLatest whether the starting position is `LATEST` instead of `TRIM_HORIZON`
/// @param reason why the state last changed
/// @param modifiedMillis the time of that change or of the last update, in epoch milliseconds
public record Trigger(
    String uuid,
    String function,
    String streamArn,
    boolean startsAtLatest,
    Delivery delivery,
    SortedMap<String, String> tags,
    State state,
    String reason,
    Positions positions,
    long modifiedMillis) {
  /// The reason for a change that a client has requested.
  public static final String USER_ACTION = "User action";

  /// The catalogue stores `name()`.
  public enum State {
    ENABLED,
    DISABLED,
    DELETING
  }

  /// The options that clients can update.
  ///
  /// @param retriesMax −1 for no limit
  /// @param ageSecondsMax −1 for no limit
  /// @param filters EventBridge patterns, one of which a record must match; empty for all records
  /// @param failureBucket the bucket for discarded batches, or null
  /// @param failureQueue the ARN of the queue for reports of discarded batches, or null
  /// @param precision null unless the records go to Kinesis
  public record Delivery(
      int batchSize,
      int windowSeconds,
      int parallelization,
      int retriesMax,
      int ageSecondsMax,
      boolean bisects,
      boolean reportsItemFailures,
      List<String> filters,
      @Nullable String failureBucket,
      @Nullable String failureQueue,
      KinesisDestination.@Nullable Precision precision) {
    public static final Delivery DEFAULT =
        new Delivery(100, 0, 1, -1, -1, false, false, List.of(), null, null, null);

    /// The maximum number of records in one PutRecords.
    private static final int KINESIS_BATCH = 500;

    public static Delivery toKinesis(KinesisDestination.Precision precision) {
      return new Delivery(
          KINESIS_BATCH, 0, 1, -1, -1, false, false, List.of(), null, null, precision);
    }

    /// Returns the ARN of the bucket or queue for discarded batches, or null.
    public @Nullable String failureArn() {
      return failureBucket == null ? failureQueue : "arn:aws:s3:::" + failureBucket;
    }
  }

  /// Names the trigger's checkpoints.
  ///
  /// @param generation rises when the checkpoints no longer fit the stream. Every generation but
  ///   the first begins with the oldest record.
  /// @param haveBegun whether the first checkpoints of the generation are stored
  public record Positions(int generation, boolean haveBegun) {
    public static final Positions NEW = new Positions(0, false);
  }

  /// Returns the name of the stream's table.
  public String table() {
    return streamArn.substring(streamArn.indexOf('/') + 1, streamArn.lastIndexOf("/stream/"));
  }

  /// Whether the trigger belongs to a [KinesisDestination].
  public boolean isDestination() {
    return delivery.precision != null;
  }

  /// Returns a noun phrase for messages.
  public String name() {
    return isDestination() ? "the Kinesis destination of table " + table() : "trigger " + uuid;
  }

  /// Whether records are being delivered.
  public boolean isActive() {
    return state == State.ENABLED && positions.haveBegun;
  }

  public Trigger with(State next, String why, long millis) {
    return new Trigger(
        uuid, function, streamArn, startsAtLatest, delivery, tags, next, why, positions, millis);
  }

  public Trigger with(String otherFunction, Delivery options) {
    return with(otherFunction, streamArn, options, tags, positions);
  }

  public Trigger withTags(SortedMap<String, String> next) {
    return with(function, streamArn, delivery, next, positions);
  }

  public Trigger begun() {
    return with(function, streamArn, delivery, tags, new Positions(positions.generation, true));
  }

  /// Returns a trigger that begins again, with the oldest record of the given stream.
  public Trigger rewound(String arn) {
    return with(function, arn, delivery, tags, new Positions(positions.generation + 1, false));
  }

  private Trigger with(
      String name, String arn, Delivery options, SortedMap<String, String> labels, Positions at) {
    return new Trigger(
        uuid, name, arn, startsAtLatest, options, labels, state, reason, at, modifiedMillis);
  }
}
