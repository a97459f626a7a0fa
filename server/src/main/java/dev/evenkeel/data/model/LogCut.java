package dev.evenkeel.data.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Positions in the logs of a table and of the transaction ledger. Unlike a time, a cut denotes the
/// same entries whatever the clocks have shown.
///
/// @param commitMicros the cut excludes the table's entries with a later commit time
/// @param slots the last slot of each group; the logs of these groups' ancestors count in full
public record LogCut(long commitMicros, SortedMap<Long, Long> slots) {
  public LogCut {
    slots = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
  }

  /// Returns the cut that includes every entry up to the slots.
  public static LogCut at(SortedMap<Long, Long> slots) {
    return new LogCut(Long.MAX_VALUE, slots);
  }

  /// Whether the cut is in the group's own log.
  public boolean endsIn(long group) {
    return slots.containsKey(group);
  }

  public long lastSlot(long group) {
    return slots.getOrDefault(group, Long.MAX_VALUE);
  }
}
