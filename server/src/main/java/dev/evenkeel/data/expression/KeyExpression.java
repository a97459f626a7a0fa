package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import java.util.SequencedMap;

/// A well-formed key condition that has not yet been matched against a key schema.
public final class KeyExpression {
  private final SequencedMap<String, SortRange> ranges;

  /// @param ranges the requested range of each attribute
  public KeyExpression(SequencedMap<String, SortRange> ranges) {
    this.ranges = ranges;
  }

  /// Matches the condition against the key schema of a table or an index.
  ///
  /// @throws ApiException a ValidationException if the attributes or types do not match
  public KeyCondition on(KeySchema keys) {
    return KeyRanges.match(ranges, keys);
  }

  /// Matches the condition against a global index, whose partition and sort keys may each have
  /// several attributes.
  ///
  /// @throws ApiException a ValidationException if the attributes or types do not match
  public IndexCondition on(GlobalIndex index) {
    return KeyRanges.match(ranges, index.keys());
  }
}
