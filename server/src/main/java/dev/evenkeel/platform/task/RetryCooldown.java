package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Delays the retry of a failed job by a multiple of its running time, so that a large job that
/// keeps failing does not monopolize the archive. Not thread-safe.
///
/// @param <J> the job identifier
public final class RetryCooldown<J> {
  private static final int FACTOR = 3;

  private final Clock clock;

  private final Map<J, Cooldown> cooldowns = new HashMap<>();

  /// @param end on the monotonic clock
  private record Cooldown(long end, Exception cause) {}

  public RetryCooldown(Clock clock) {
    this.clock = clock;
  }

  /// Records a failed attempt and starts the job's cooldown.
  ///
  /// @param startedAt when the attempt started, on the monotonic clock
  public void failed(J job, long startedAt, Exception cause) {
    long now = clock.monotonicNanos();
    cooldowns.put(job, new Cooldown(now + FACTOR * (now - startedAt), cause));
  }

  public boolean isOver(J job) {
    long now = clock.monotonicNanos();
    cooldowns.values().removeIf(cooldown -> cooldown.end - now <= 0);
    return !cooldowns.containsKey(job);
  }

  /// Returns the failure for which the job is cooling down, as of the last call to [#isOver] or
  /// [#failed].
  public Optional<Exception> failure(J job) {
    return Optional.ofNullable(cooldowns.get(job)).map(Cooldown::cause);
  }
}
