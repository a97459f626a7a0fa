package dev.evenkeel.archive;

import dev.evenkeel.environment.Clock;
import java.util.HashMap;
import java.util.Map;

/// Keeps a job that has failed from being tried again for some times as long as it took: a large
/// one that fails again and again leaves the archive to others. One thread at a time.
///
/// @param <J> what names a job
final class Rests<J> {
  private static final int FACTOR = 3;

  private final Clock clock;

  /// On the monotonic clock.
  private final Map<J, Long> until = new HashMap<>();

  Rests(Clock clock) {
    this.clock = clock;
  }

  /// @param begun when the attempt was, on the monotonic clock
  void failed(J job, long begun) {
    long now = clock.monotonicNanos();
    until.put(job, now + FACTOR * (now - begun));
  }

  boolean isOver(J job) {
    long now = clock.monotonicNanos();
    until.values().removeIf(end -> end - now <= 0);
    return !until.containsKey(job);
  }
}
