package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Delays the retry of a failed job by a multiple of its running time, so that a large job that
/// keeps failing does not monopolize the archive. Jobs are identified by their names in
/// [JobMeters]. Not thread-safe.
public final class RetryCooldown {
  private static final int FACTOR = 3;
  private static final Duration DELAY_MAX = Duration.ofMinutes(1);

  private final BackgroundScheduler scheduler;
  private final Work work;
  private final Clock clock;
  private final Map<String, Cooldown> cooldowns = new HashMap<>();

  /// @param end on the monotonic clock
  private record Cooldown(long end, Exception cause, JobMeters.Meter announcement) {}

  public RetryCooldown(BackgroundScheduler scheduler, Work work, Clock clock) {
    this.scheduler = scheduler;
    this.work = work;
    this.clock = clock;
  }

  /// Records a failed attempt and starts the job's cooldown. The previous one must be over.
  ///
  /// @param startedAt when the attempt started, on the monotonic clock
  public void failed(String job, long startedAt, Exception cause) {
    Duration delay =
        Collections.min(
            List.of(scheduler.runningTime(work, startedAt).multipliedBy(FACTOR), DELAY_MAX));
    cooldowns.put(
        job,
        new Cooldown(
            clock.monotonicNanos() + delay.toNanos(),
            cause,
            scheduler.meters().openRetry(job, clock.wallMillis() + delay.toMillis())));
  }

  public boolean isOver(String job) {
    long now = clock.monotonicNanos();
    for (Iterator<Cooldown> all = cooldowns.values().iterator(); all.hasNext(); ) {
      Cooldown each = all.next();
      if (each.end - now <= 0) {
        each.announcement.close();
        all.remove();
      }
    }
    return !cooldowns.containsKey(job);
  }

  /// Returns the failure for which the job is cooling down, as of the last call to [#isOver] or
  /// [#failed].
  public Optional<Exception> failure(String job) {
    return Optional.ofNullable(cooldowns.get(job)).map(Cooldown::cause);
  }
}
