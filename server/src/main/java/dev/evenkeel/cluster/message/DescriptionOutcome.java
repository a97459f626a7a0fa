package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;

/// The result of a request for partition metadata.
public sealed interface DescriptionOutcome extends Outcome
    permits DescriptionOutcome.Described, DescriptionOutcome.SplitKey, NotLeader, ReadFailed {
  /// A partition's size and schema state.
  ///
  /// @param totals the totals for the items, then for each local index by number; missing trailing
  ///   totals are zero
  /// @param generation the generation of the partition's schema
  /// @param isBackfillingExpiry whether the TTL backfill of existing items is still running
  record Described(List<Total> totals, long generation, boolean isBackfillingExpiry)
      implements DescriptionOutcome {
    public Described {
      totals = List.copyOf(totals);
    }

    public Total items() {
      return totals.isEmpty() ? Total.NONE : totals.getFirst();
    }
  }

  /// @param at the split key, without the table ID and kind prefix; empty if the partition cannot
  ///   be split
  record SplitKey(Bytes at) implements DescriptionOutcome {}
}
