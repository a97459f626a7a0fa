package dev.evenkeel.control.imitation;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Counts the events of one kind within a sliding window of time. Thread-safe.
///
/// @param <K> identifies the subject of an event
final class RecentEvents<K> {
  private record Event<K>(K key, long nanos) {}

  private final Clock clock;
  private final Duration window;

  /// Oldest first.
  private final Queue<Event<K>> events = new ConcurrentLinkedQueue<>();

  RecentEvents(Clock clock, Duration window) {
    this.clock = clock;
    this.window = window;
  }

  void add(K key) {
    events.removeIf(event -> !isRecent(event));
    events.add(new Event<>(key, clock.monotonicNanos()));
  }

  long count(K key) {
    return events.stream().filter(event -> event.key.equals(key) && isRecent(event)).count();
  }

  boolean has(K key) {
    return count(key) > 0;
  }

  private boolean isRecent(Event<K> event) {
    return clock.monotonicNanos() - event.nanos < window.toNanos();
  }
}
