package dev.evenkeel.engine.paxos.world;

import java.util.Comparator;
import java.util.PriorityQueue;

/// The event queue in virtual time. Events due at the same time run in the order they were
/// scheduled. Every event is mixed into a hash so that two runs can be compared.
final class Timeline {
  /// No healthy run needs this many steps.
  private static final long STEPS_MAX = 1_500_000;

  private record Event(long at, long order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private long now;
  private long scheduled;
  private long steps;
  private long hash = 0x9E3779B97F4A7C15L;

  /// Returns the true simulated time, which differs from every node's clock.
  long now() {
    return now;
  }

  long steps() {
    return steps;
  }

  long hash() {
    return hash;
  }

  void after(long nanos, Runnable action) {
    events.add(new Event(now + nanos, scheduled++, action));
  }

  /// Mixes a value into the hash of the run.
  void note(long value) {
    hash = (hash ^ value) * 0xFF51AFD7ED558CCDL;
    hash ^= hash >>> 32;
  }

  /// Runs all events that are due before `end`.
  void runUntil(long end) {
    for (Event next = events.peek(); next != null && next.at < end; next = events.peek()) {
      events.remove();
      now = next.at;
      steps++;
      note(now);
      next.action.run();
      if (steps > STEPS_MAX) {
        throw new AssertionError("a storm of messages: " + steps + " steps");
      }
    }
    now = end;
  }
}
