package dev.evenkeel.data.monitoring;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Counts the consumed capacity and the throttles of tables and indexes in one process.
/// Thread-safe.
public final class ActivityCounters {
  private final Map<Counted, LongAdder> counts = new ConcurrentHashMap<>();

  private record Counted(long resource, Measure measure) {}

  /// @param resource the ID of a table or global index
  public void add(long resource, Measure measure, long amount) {
    Counted key = new Counted(resource, measure);
    @Nullable LongAdder count = counts.get(key);
    (count == null ? counts.computeIfAbsent(key, _ -> new LongAdder()) : count).add(amount);
  }

  /// Returns the counts since the last call, and forgets the resources that no longer exist.
  public SortedMap<Activity.Key, Long> drain(LongPredicate exists) {
    counts.keySet().removeIf(key -> !exists.test(key.resource));
    SortedMap<Activity.Key, Long> drained = new TreeMap<>();
    counts.forEach((key, count) ->
        drained.put(new Activity.Key(key.resource, key.measure), count.sumThenReset()));
    return drained;
  }
}
