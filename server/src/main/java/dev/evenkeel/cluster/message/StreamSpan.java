package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.StreamSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a partition's log that belongs to a stream: the changes after `start` and before
/// `end`.
///
/// @param end null while the stream is enabled
/// @param shards the starts of the shards that divide the span, oldest first. Shards whose records
///   have been trimmed may be missing, and so is a first shard from before cluster version 6.
public record StreamSpan(
    StreamSettings settings, Bound start, @Nullable Bound end, List<ShardStart> shards) {
  /// The entry after which a shard begins. Its predecessor ends there.
  ///
  /// @param millis the time in the shard's ID, which rises within a span; [#FIRST] for the first
  ///   shard
  /// @param parentMillis the same for its parent, which is in the split parent for a first shard
  public record ShardStart(long slot, long millis, long parentMillis) {
    /// Stands for the time of a partition's first shard, which follows from the catalogue.
    public static final long FIRST = 0;
  }

  public StreamSpan {
    shards = List.copyOf(shards);
  }

  public StreamSpan(StreamSettings settings, Bound start, @Nullable Bound end) {
    this(settings, start, end, List.of());
  }

  /// Returns the start of the newest shard.
  public ShardStart lastShard() {
    return shards.isEmpty()
        ? new ShardStart(start.slot, ShardStart.FIRST, ShardStart.FIRST)
        : shards.getLast();
  }

  /// The point at which a stream was enabled or disabled.
  ///
  /// @param slot the slot of the entry that enabled or disabled it
  /// @param micros that entry's commit time in epoch microseconds
  public record Bound(long slot, long micros) {}

  /// Returns a copy that ends at the given bound.
  public StreamSpan ended(Bound bound) {
    return new StreamSpan(settings, start, bound, shards);
  }

  public StreamSpan withShards(List<ShardStart> starts) {
    return new StreamSpan(settings, start, end, starts);
  }
}
