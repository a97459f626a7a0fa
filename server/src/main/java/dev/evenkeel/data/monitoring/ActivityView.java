package dev.evenkeel.data.monitoring;

import java.util.List;
import java.util.SortedMap;

/// What a monitor knows about the recent past.
///
/// @param intervals oldest first; an interval without any report is absent
/// @param releases the release that each process last reported, by a name such as `node 2`
/// @param eventsSinceMillis earlier events may be missing; 0 if this is unknown, as in release
///   0.6.0
public record ActivityView(
    List<Activity> intervals,
    List<Event> events,
    SortedMap<String, String> releases,
    long eventsSinceMillis) {
  /// A change that can explain a change in the traffic.
  ///
  /// @param kind `lost`, `back`, `split` or `rollout`
  /// @param table the ID of the affected table, or 0
  public record Event(long millis, String kind, long table, String message) {}
}
