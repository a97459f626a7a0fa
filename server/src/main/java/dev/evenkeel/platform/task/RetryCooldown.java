package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Clock;
import java.util.HashMap;
import java.util.Map;

/// Delays the retry of a failed job by a multiple of its running time, so that a large job that
/// keeps failing does not monopolize the archive. Not thread-safe.
///
/// @param <J> the job identifier
public final class RetryCooldown<J> {
  private static final int FACTOR = 3;

  private final Clock clock;

  /// When each cooldown ends, on the monotonic clock.
  private final Map<J, Long> deadlines = new HashMap<>();

  public RetryCooldown(Clock clock) {
    this.clock = clock;
  }

  /// Records a failed attempt and starts the job's cooldown.
  ///
  /// @param startedAt when the attempt started, on the monotonic clock
  public void failed(J job, long startedAt) {
    long now = clock.monotonicNanos();
    deadlines.put(job, now + FACTOR * (now - startedAt));
  }

  public boolean isOver(J job) {
    long now = clock.monotonicNanos();
    deadlines.values().removeIf(end -> end - now <= 0);
    return !deadlines.containsKey(job);
  }
}
