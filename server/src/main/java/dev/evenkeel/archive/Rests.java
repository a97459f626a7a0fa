package dev.evenkeel.archive;

import dev.evenkeel.environment.Clock;
import java.util.HashMap;
import java.util.Map;

/// Delays the retry of a failed job by a multiple of its running time, so that a large job that
/// keeps failing does not monopolize the archive. Not thread-safe.
///
/// @param <J> the job identifier
final class Rests<J> {
  private static final int FACTOR = 3;

  private final Clock clock;

  /// When each cooldown ends, on the monotonic clock.
  private final Map<J, Long> until = new HashMap<>();

  Rests(Clock clock) {
    this.clock = clock;
  }

  /// Records a failed attempt and starts the job's cooldown.
  ///
  /// @param begun when the attempt started, on the monotonic clock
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
