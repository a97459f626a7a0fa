package dev.evenkeel.platform.telemetry;

import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts named events. They mark rare code paths that a simulation campaign must cover for its
/// result to be meaningful.
///
/// An event name is a constant of the form `<package>.<what-happened>`, such as
/// `wal.torn-tail-truncated`.
public final class Probes {
  private final ConcurrentHashMap<String, LongAdder> events = new ConcurrentHashMap<>();

  public void hit(String event) {
    LongAdder count = events.get(event);
    if (count == null) {
      count = events.computeIfAbsent(event, name -> new LongAdder());
    }
    count.increment();
  }

  /// Returns how often the event has occurred, which may be 0.
  public long count(String event) {
    LongAdder count = events.get(event);
    return count == null ? 0 : count.sum();
  }

  /// Returns the count of every event that has occurred, sorted by name.
  public SortedMap<String, Long> counts() {
    SortedMap<String, Long> counts = new TreeMap<>();
    events.forEach((event, count) -> counts.put(event, count.sum()));
    return counts;
  }

  /// Returns the events in `expected` that have never occurred, sorted by name.
  public SortedSet<String> missing(Collection<String> expected) {
    SortedSet<String> missing = new TreeSet<>(expected);
    missing.removeIf(event -> count(event) > 0);
    return missing;
  }
}
