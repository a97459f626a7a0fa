package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Sample;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.workload.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What clients and the cluster reported over time. Thread-safe.
final class Timeline {
  /// The kind of span that records the cluster's health. All others are alarms.
  static final String HEALTH = "health";

  static final String PAGE = "page";

  private final Timing timing;
  private volatile Supplier<Duration> clock;
  private final ConcurrentNavigableMap<Long, Sample> seconds = new ConcurrentSkipListMap<>();
  private final Map<String, Duration> lastWrites = new ConcurrentHashMap<>();
  private final AtomicLong stallMillis = new AtomicLong();

  /// The spans in the order of their starts. Only the thread that calls [#observe] changes them.
  private final List<Span> spans = new CopyOnWriteArrayList<>();

  private List<Integer> open = List.of();

  /// A state of the cluster, or an alarm.
  ///
  /// @param kind [#HEALTH], [#PAGE] or `ticket`
  /// @param name the state, or the alarm's ID
  record Condition(String kind, String name, String detail) {
    /// A healthy cluster can have a problem too.
    private String key() {
      return detail.isEmpty() ? name : name + ":";
    }
  }

  /// A period in which a condition held. It has the detail that was first seen.
  record Span(Condition condition, Duration from, Duration to) {}

  Timeline(Timing timing) {
    this.timing = timing;
    this.clock = timing.stopwatch();
  }

  /// Measures time from now on. Call before anything is recorded.
  void restart() {
    clock = timing.stopwatch();
  }

  Duration now() {
    return clock.get();
  }

  /// Counts a request in the second in which it was sent.
  void record(Outcome outcome, Duration latency) {
    seconds.merge(
        Math.max(0, now().minus(latency).toSeconds()),
        Sample.of(outcome.isFailure(), latency),
        Sample::plus);
  }

  /// Records a write to a partition key that the clients of all endpoints write all the time.
  void recordWrite(String owner) {
    Duration now = now();
    @Nullable Duration last = lastWrites.put(owner, now);
    stallMillis.accumulateAndGet(last == null ? 0 : now.minus(last).toMillis(), Math::max);
  }

  /// Whether all those partition keys have been written since the given time.
  boolean areAllWrittenSince(Duration time) {
    return !lastWrites.isEmpty()
        && lastWrites.values().stream().allMatch(last -> last.compareTo(time) > 0);
  }

  /// Returns the longest time that one of them went without a write since the previous call.
  Duration takeLongestStall() {
    long current =
        lastWrites.values().stream()
            .mapToLong(last -> now().minus(last).toMillis())
            .max()
            .orElse(0);
    return Duration.ofMillis(Math.max(current, stallMillis.getAndSet(0)));
  }

  /// Returns the requests that were sent in the given seconds, including both.
  Sample requests(long firstSecond, long lastSecond) {
    return seconds.subMap(firstSecond, true, lastSecond, true).values().stream()
        .reduce(Sample.NONE, Sample::plus);
  }

  /// Records all conditions that hold now.
  ///
  /// @param since when the cluster was asked. A slow response is itself a symptom, so a new
  ///   condition is dated to that time.
  void observe(List<Condition> conditions, Duration since) {
    Map<String, Integer> previous = new HashMap<>();
    for (int index : open) {
      Span span = spans.get(index);
      spans.set(index, new Span(span.condition, span.from, since));
      previous.put(span.condition.key(), index);
    }
    List<Integer> current = new ArrayList<>();
    for (Condition condition : conditions) {
      int index = previous.getOrDefault(condition.key(), spans.size());
      if (index == spans.size()) {
        spans.add(new Span(condition, since, since));
      }
      spans.set(index, new Span(spans.get(index).condition, spans.get(index).from, now()));
      current.add(index);
    }
    open = current;
  }

  List<Span> spans() {
    return List.copyOf(spans);
  }
}
