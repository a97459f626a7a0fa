package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.KeyCondition;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes which items a SELECT reads from a table or index.
public sealed interface ReadPlan {
  /// Reads one item by key, without a filter.
  record Item(AttributeValue partition, @Nullable AttributeValue sort) implements ReadPlan {}

  /// Reads a list of key ranges, one after another.
  ///
  /// @param ranges the ranges in statement order
  /// @param merged whole item collections that cover the ranges, if AWS allows these ranges to
  ///   overlap; otherwise null, and overlapping ranges are an error
  /// @param listed whether the keys come from an IN list, which limits a page to ten items
  /// @param partitionsDescending whether partition keys are read in descending order of value
  /// @param descending whether items within a partition key are read in descending order
  record Ranges(
      List<KeyRange> ranges,
      @Nullable List<KeyRange> merged,
      boolean listed,
      boolean partitionsDescending,
      boolean descending)
      implements ReadPlan {
    private static final int LISTED_ITEMS_MAX = 10;

    /// Returns the maximum number of items that one request evaluates.
    public int itemsMax() {
      return listed ? LISTED_ITEMS_MAX : Integer.MAX_VALUE;
    }

    public Ranges {
      ranges = List.copyOf(ranges);
    }
  }

  /// Scans the whole table or index, with an optional filter.
  record Whole(@Nullable Condition filter) implements ReadPlan {}

  /// @param filter selects the items to return, or null for all
  record KeyRange(KeyCondition keys, @Nullable Condition filter) {}
}
