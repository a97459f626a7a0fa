package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Reports the age of each scheduled table's last good backup: one that is complete, and in which
/// no audit has found damage. Only the task blocks.
public final class BackupAges {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int SERIES_MAX = 1_000;

  /// A backup that is dated further ahead was taken under a wrong clock, so its age is unknown.
  private static final Duration AHEAD_MAX = Duration.ofMinutes(1);

  private final Catalogue catalogue;
  private final BackupStore backups;
  private final Supplier<List<BackupSchedule>> schedules;
  private final Clock time;
  private final BackgroundTask task =
      BackgroundTask.every("backup-ages", POLL_INTERVAL, this::runOnce);
  private final AtomicBoolean isStale = new AtomicBoolean(true);

  /// The good backups as of the last change. Accessed only by the task.
  private List<Backup> good = List.of();

  /// Sorted by age, so that a truncated list keeps the tables that need attention.
  private volatile List<Latest> tables = List.of();

  /// @param millis when the last good backup was created, or 0 if there is none
  private record Latest(String table, long millis) {}

  /// @param schedules must not block
  /// @param time the region clock
  public BackupAges(
      Catalogue catalogue,
      BackupStore backups,
      Supplier<List<BackupSchedule>> schedules,
      Clock time) {
    this.catalogue = catalogue;
    this.backups = backups;
    this.schedules = schedules;
    this.time = time;
    backups.onChange(catalogue, () -> isStale.set(true));
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    List<BackupSchedule> all = schedules.get();
    if (all.isEmpty()) {
      tables = List.of();
      return;
    }
    if (isStale.getAndSet(false)) {
      try {
        good =
            backups.inState(Backup.State.AVAILABLE).stream()
                .filter(each -> !each.isDamaged() && each.moment() == null)
                .toList();
      } catch (ApiException _) {
        // The catalogue is unavailable, which the status shows. The known backups keep ageing.
        isStale.set(true);
        return;
      }
    }
    // A table's name can be reused, and so can its number in a restored cluster.
    Map<String, Long> byUuid = new HashMap<>();
    long latest = time.wallMillis() + AHEAD_MAX.toMillis();
    good.stream()
        .filter(each -> each.createdMillis() <= latest)
        .forEach(
            each -> byUuid.merge(each.table().identity().uuid(), each.createdMillis(), Math::max));
    tables =
        catalogue.tables().stream()
            .filter(Table::servesClients)
            .filter(table -> all.stream().anyMatch(each -> each.rule().selects(table)))
            .map(
                table -> new Latest(table.name(), byUuid.getOrDefault(table.identity().uuid(), 0L)))
            .sorted(Comparator.comparingLong(Latest::millis))
            .toList();
  }

  private long ageSeconds(Latest latest) {
    return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, time.wallMillis() - latest.millis));
  }

  List<Problem> problems() {
    return schedules.get().stream()
        .filter(each -> !each.ruleProblem().isEmpty())
        .map(each ->
            new Problem(
                "schedule " + each.name(),
                "ambiguous",
                "backup schedule " + each.name() + ": " + each.ruleProblem(),
                "backup schedule " + each.name() + " is no longer ambiguous"))
        .toList();
  }

  /// Writes the status into the current object.
  StatusReport.Backups describe() {
    List<Latest> all = tables;
    return new StatusReport.Backups(
        all.size(),
        all.stream().filter(each -> each.millis == 0).count(),
        all.stream().limit(RegionStatus.LISTED_MAX).map(this::describe).toList());
  }

  private StatusReport.LastBackup describe(Latest latest) {
    return latest.millis == 0
        ? new StatusReport.LastBackup(latest.table, null, null)
        : new StatusReport.LastBackup(
            latest.table,
            Instant.ofEpochSecond(latest.millis / 1_000).toString(),
            ageSeconds(latest));
  }

  List<Metric> metrics() {
    Metric ages =
        new Metric(
            "evenkeel_backup_age_seconds",
            "Age of a scheduled table's last good backup; infinite if it has none.",
            Metric.Type.GAUGE);
    tables.stream()
        .limit(SERIES_MAX)
        .forEach(each ->
            ages.add(
                each.millis == 0 ? Double.POSITIVE_INFINITY : (double) ageSeconds(each),
                "table",
                each.table));
    return List.of(ages);
  }
}
