package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of reading several items of a partition at a single point in time.
public sealed interface MultiReadOutcome extends Outcome
    permits MultiReadOutcome.Items,
        MultiReadOutcome.Conflict,
        MultiReadOutcome.Updates,
        NotLeader,
        ReadRejected,
        ReadFailed {
  /// A consistent snapshot of the requested items.
  ///
  /// @param slot no entry after this slot had changed any of the items
  /// @param items in request order, with null for missing items; empty if the request only
  ///   validated earlier reads
  record Items(long slot, List<@Nullable BinaryItem> items) implements MultiReadOutcome {}

  /// The items that have changed in a partition.
  ///
  /// @param slot the slot from which to request further changes
  /// @param isComplete whether these are all the changes. If not, either more follow ([#hasMore]),
  ///   or the changes are no longer known and the whole partition must be read
  /// @param keys the stored keys of the items
  /// @param items the current items in the same order, with null for deleted items
  record Updates(long slot, boolean isComplete, List<Bytes> keys, List<@Nullable BinaryItem> items)
      implements MultiReadOutcome {
    /// A message ends with the item that reaches this size.
    public static final long PAGE_BYTES = 4 << 20;

    /// Whether this is one page and more changes follow its slot.
    public boolean hasMore() {
      return !isComplete && !keys.isEmpty();
    }
  }

  /// An item is part of an ongoing transaction or has changed since it was read.
  ///
  /// @param index the index of the first such key in the request
  record Conflict(int index) implements MultiReadOutcome {}
}
