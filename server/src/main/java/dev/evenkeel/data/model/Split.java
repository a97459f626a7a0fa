package dev.evenkeel.data.model;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;

/// A planned or completed split of one partition into two.
///
/// @param parent the group ID of the partition being split
/// @param at the second child's lower bound, as a stored key without its table ID and kind
/// @param first the first child's group ID; the second child has the next ID
/// @param millis the time the split was requested or, once done, completed, in epoch milliseconds
public record Split(long parent, Bytes at, long first, long millis, State state) {
  /// The number of group IDs that a split allocates.
  public static final int CHILDREN = 2;

  /// The progress of a split. The catalogue stores `name()`.
  public enum State {
    /// The split is pending or in progress.
    PLANNED,
    /// The children are serving. The parent is retained for readers that still need its change
    /// records.
    DONE,
    /// The parent has been deleted.
    SETTLED
  }

  /// Returns a copy marked as completed at the given time.
  public Split doneAt(long when) {
    return new Split(parent, at, first, when, State.DONE);
  }

  public Split with(State next) {
    return new Split(parent, at, first, millis, next);
  }

  /// Returns the children's group IDs in key order.
  public List<Long> children() {
    return List.of(first, first + 1);
  }
}
