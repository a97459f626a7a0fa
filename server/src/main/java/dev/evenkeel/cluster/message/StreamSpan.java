package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.StreamSettings;
import org.jspecify.annotations.Nullable;

/// The part of a partition's log that belongs to a stream: the changes after `start` and before
/// `end`.
///
/// @param end null while the stream is enabled
public record StreamSpan(StreamSettings settings, Bound start, @Nullable Bound end) {
  /// The point at which a stream was enabled or disabled.
  ///
  /// @param slot the slot of the entry that enabled or disabled it
  /// @param micros that entry's commit time in epoch microseconds
  public record Bound(long slot, long micros) {}

  /// Whether the change at the position belongs to the stream.
  public boolean contains(ChangePosition position) {
    return position.slot() > start.slot && (end == null || position.slot() < end.slot);
  }

  /// Returns a copy that ends at the given bound.
  public StreamSpan ended(Bound bound) {
    return new StreamSpan(settings, start, bound);
  }
}
