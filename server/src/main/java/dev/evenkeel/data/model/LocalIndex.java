package dev.evenkeel.data.model;

import java.util.List;

/// A local secondary index, which combines the table's partition key with a different sort key.
///
/// @param name unique within the table
/// @param number identifies the index in stored keys (1–5); never changes
/// @param keys the table's partition key and the index's sort key
/// @param projection which attributes an entry holds in addition to the keys
/// @param nonKeyAttributes the projected attribute names for [Projection#INCLUDE]; otherwise empty
public record LocalIndex(
    String name, int number, KeySchema keys, Projection projection, List<String> nonKeyAttributes) {
  /// Which attributes an index entry holds in addition to the table and index keys.
  public enum Projection {
    ALL,
    KEYS_ONLY,
    INCLUDE
  }

  public LocalIndex {
    nonKeyAttributes = List.copyOf(nonKeyAttributes);
  }
}
