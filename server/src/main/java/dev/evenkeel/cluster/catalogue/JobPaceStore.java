package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.JobPace;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Stores the pace of the cluster's jobs in the system item `job-pace`. Thread-safe.
public final class JobPaceStore {
  private static final String KEY = "job-pace";
  private static final SystemRecord.Codec<Setting> CODEC =
      new SystemRecord.Codec<>(
          it ->
              new ItemFields()
                  .put("pace", it.pace.label())
                  .put("since", it.sinceMillis)
                  .put("until", it.untilMillis),
          item ->
              new Setting(
                  JobPace.of(item.text("pace")), item.number("since"), item.number("until")));

  /// A setting ends if the clock is set back to more than this before its start.
  private static final Duration CLOCK_STEP_MAX = Duration.ofMinutes(1);

  private final SystemRecord<Setting> record;
  private final Clock time;
  private final Runnable onResume;
  private final BackgroundTask task = BackgroundTask.onDemand("job-pace-watch", this::refresh);

  /// Written only by the task. Null until its first read.
  private volatile @Nullable Setting cached;

  /// Times are epoch milliseconds on the region clock.
  public record Setting(JobPace pace, long sinceMillis, long untilMillis) {
    static final Setting NORMAL = new Setting(JobPace.NORMAL, 0, 0);
  }

  /// @param onResume called whenever an operator sets a pace other than paused
  public JobPaceStore(SystemTable items, Catalogue catalogue, Clock time, Runnable onResume) {
    this.onResume = onResume;
    this.record = new SystemRecord<>(items, KEY, CODEC);
    this.time = time;
    catalogue.onItemChange(KEY::equals, task::wake);
  }

  /// Returns the task that keeps the cache current.
  public BackgroundTask task() {
    return task;
  }

  private void refresh() {
    Setting next = record.getOrElse(Setting.NORMAL);
    if (cached != null && !next.equals(cached) && next.pace != JobPace.PAUSED) {
      onResume.run();
    }
    cached = next;
  }

  /// Does not block, and may lag by a second. Jobs wait after a restart until the pace is known.
  public JobPace cached() {
    @Nullable Setting known = cached;
    return known == null ? JobPace.PAUSED : inEffect(known).pace;
  }

  /// Blocks.
  public Setting read() {
    return inEffect(record.getOrElse(Setting.NORMAL));
  }

  /// Blocks.
  public Setting set(JobPace pace, Duration duration) {
    long now = time.wallMillis();
    Setting next =
        record.update(
            Setting.NORMAL,
            _ -> new Setting(pace, now, pace == JobPace.NORMAL ? now : now + duration.toMillis()));
    task.wake();
    return next;
  }

  private Setting inEffect(Setting stored) {
    if (stored.pace == JobPace.NORMAL) {
      return stored;
    }
    long now = time.wallMillis();
    return now >= stored.sinceMillis - CLOCK_STEP_MAX.toMillis() && now < stored.untilMillis
        ? stored
        : Setting.NORMAL;
  }
}
