package dev.evenkeel.control.backups;

import dev.evenkeel.cluster.catalogue.ScheduleStore;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.BackupSchedule.Round;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.frontend.api.backup.BackupActions;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Carries out the backup schedules on the system leader. Other processes only follow them, to
/// raise alarms. A step derives everything from the stored schedule and the backups, so a new
/// leader continues where the last one stopped. The archive cleaner deletes the expired backups.
public final class ScheduleRunner {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(200);

  /// A round that begins later than this was missed.
  private static final Duration DELAY_MAX = Duration.ofMinutes(5);

  /// The record of each failed backup is kept, so retries become rare.
  private static final Backoff RETRIES = Backoff.ofMillis(10_000, 3_600_000);

  private static final int PROBLEM_CHARS_MAX = 500;

  private final RegionView region;
  private final Clock time;
  private final ScheduleStore store;
  private final BackupActions backups;

  private final LongSupplier tokens;
  private final BackgroundTask task = BackgroundTask.onDemand("backup-scheduler", this::runOnce);

  /// The attempts of each schedule's current round, by backup name and table ID. Accessed only by
  /// the task.
  private final Map<String, Map<Long, Attempt>> attempts = new HashMap<>();

  private final AtomicBoolean isStale = new AtomicBoolean(true);
  private volatile List<BackupSchedule> known = List.of();

  /// @param retryAt on the monotonic clock
  private record Attempt(int count, long retryAt) {}

  public ScheduleRunner(
      RegionView region, SystemTable system, BackupActions backups, LongSupplier tokens) {

    this.region = region;
    this.time = region.peers().time();
    this.store = new ScheduleStore(system);
    this.backups = backups;
    this.tokens = tokens;
    region.catalogue().onItemChange(key -> key.startsWith(ScheduleStore.PREFIX), this::onChange);
  }

  public BackgroundTask task() {
    return task;
  }

  /// Returns the schedules as of the last poll. Does not block.
  public List<BackupSchedule> known() {
    return known;
  }

  ScheduleStore store() {
    return store;
  }

  /// Returns the schedules whose backups may expire. Blocks.
  public List<BackupSchedule> active() {
    return store.all().stream().filter(each -> !each.isPaused()).toList();
  }

  /// Returns the backups that have outlived a schedule's retention. Blocks.
  List<Backup> expired(BackupSchedule schedule) {
    return schedule.expired(backups.store().all(), time.wallMillis());
  }

  /// Changes the schedules. Blocks.
  <T> T change(Supplier<T> change) {
    var _ = backups.store();
    T result = change.get();
    onChange();
    backups.store().interruptExpiry(backup -> !backup.isFinal());
    return result;
  }

  private void onChange() {
    isStale.set(true);
    task.wake();
  }

  long newToken() {
    return tokens.getAsLong();
  }

  /// Adds a schedule from the archive of another cluster, unless its name is taken. Blocks.
  public void restore(BackupSchedule source) {
    var _ =
        change(
            () -> store.add(source.inCopy(newToken(), "the cluster was restored from an archive")));
  }

  private void runOnce() {
    if (!isStale.getAndSet(false) && !region.isSystemLeader()) {
      task.wakeAfter(POLL_INTERVAL);
      return;
    }
    known = store.all();
    if (known.isEmpty()) {
      return;
    }
    boolean isBusy = false;
    if (region.isSystemLeader()) {
      attempts
          .keySet()
          .retainAll(
              known.stream()
                  .filter(each -> !each.round().isComplete())
                  .map(BackupSchedule::backupName)
                  .toList());
      for (BackupSchedule schedule : known) {
        isBusy |= !schedule.isPaused() && step(schedule);
      }
      known = store.all();
    }
    task.wakeAfter(isBusy ? BUSY_POLL_INTERVAL : POLL_INTERVAL);
  }

  /// Returns whether there may be more to do at once.
  private boolean step(BackupSchedule schedule) {
    Round round = schedule.round();
    long now = time.wallMillis();
    if (now >= round.nextMillis()) {
      String problem =
          now - round.nextMillis() > DELAY_MAX.toMillis()
              ? missed(round)
              : round.isComplete() || !round.problem().isEmpty()
                  ? round.problem()
                  : "round " + round.number() + " was not complete when the next was due";
      return replace(
          schedule,
          schedule.with(
              new Round(round.number() + 1, now, schedule.rule().nextMillis(now), false, problem)));
    }
    if (now < round.startedMillis() - DELAY_MAX.toMillis()) {
      // The clock was set back.
      return replace(schedule, schedule.restarted(schedule.rule(), "", now));
    }
    return !round.isComplete() && continueRound(schedule);
  }

  /// Backs up one table at a time, because each backup in progress keeps snapshots.
  private boolean continueRound(BackupSchedule schedule) {
    List<Backup> own =
        backups.store().all().stream().filter(each -> schedule.roundOf(each) > 0).toList();
    Map<Long, Long> latest = new HashMap<>();
    own.stream()
        .filter(each -> each.state() == Backup.State.AVAILABLE)
        .forEach(each -> latest.merge(each.table().id(), schedule.roundOf(each), Math::max));
    List<Table> tables =
        region.catalogue().tables().stream()
            .filter(schedule.rule()::selects)
            .filter(Table::servesClients)
            .toList();
    List<Table> due = new ArrayList<>(tables);
    due.removeIf(table -> latest.getOrDefault(table.id(), 0L) >= schedule.round().number());
    // If rounds overrun, every table still gets its turn.
    due.sort(Comparator.comparingLong(table -> latest.getOrDefault(table.id(), 0L)));
    if (due.isEmpty()) {
      String absent = absent(schedule.rule(), tables);
      var _ = replace(schedule, schedule.with(schedule.round().with(absent.isEmpty(), absent)));
      return false;
    }
    own.reversed().stream()
        .filter(each ->
            each.isStalled() || (each.hasFailed() && each.name().equals(schedule.backupName())))
        .findFirst()
        .ifPresent(each -> report(schedule, each.table(), each.problem()));
    List<Backup> running =
        own.stream().filter(each -> each.state() == Backup.State.CREATING).toList();
    due.removeIf(table -> running.stream().anyMatch(each -> each.table().id() == table.id()));
    return running.stream().allMatch(Backup::isStalled)
        && due.stream().anyMatch(table -> attempt(schedule, table));
  }

  private static String absent(BackupSchedule.Rule rule, List<Table> found) {
    Set<String> names = found.stream().map(Table::name).collect(Collectors.toSet());
    return rule.tables().stream()
        .filter(name -> !names.contains(name))
        .findFirst()
        .map(name -> "table " + name + " does not exist, or is not ACTIVE")
        .orElse(found.isEmpty() ? "no table has the prefix" : "");
  }

  /// Returns false if the table's last attempt was too recent.
  private boolean attempt(BackupSchedule schedule, Table table) {
    Map<Long, Attempt> ofRound =
        attempts.computeIfAbsent(schedule.backupName(), _ -> new HashMap<>());
    long now = time.monotonicNanos();
    Attempt last = ofRound.getOrDefault(table.id(), new Attempt(0, now));
    if (now - last.retryAt < 0) {
      return false;
    }
    ofRound.put(table.id(), new Attempt(last.count + 1, now + RETRIES.delay(last.count).toNanos()));
    try {
      backups.create(table, schedule.backupName(), millis -> schedule.backupId(table, millis));
    } catch (ApiException e) {
      report(schedule, table, String.valueOf(e.getMessage()));
    }
    return true;
  }

  private void report(BackupSchedule schedule, Table table, String reason) {
    String problem = "cannot back up table " + table.name() + ": " + reason;
    var _ =
        replace(
            schedule,
            schedule.with(
                schedule
                    .round()
                    .with(
                        false,
                        problem.substring(0, Math.min(problem.length(), PROBLEM_CHARS_MAX)))));
  }

  /// Returns false if an operator has changed the schedule meanwhile.
  private boolean replace(BackupSchedule seen, BackupSchedule next) {
    return next.equals(store.change(seen.name(), now -> now.equals(seen) ? next : now));
  }

  private static String missed(Round round) {
    return "the backup that was due at " + Instant.ofEpochMilli(round.nextMillis()) + " was missed";
  }

  /// Returns what the operator must attend to, or an empty string.
  String problem(BackupSchedule schedule) {
    Round round = schedule.round();
    if (schedule.isPaused()) {
      return schedule.pausedBecause().equals(BackupSchedule.BY_OPERATOR)
          ? ""
          : "paused because " + schedule.pausedBecause() + "; see 'evenkeel backup resume'";
    }
    if (!schedule.ruleProblem().isEmpty()) {
      return schedule.ruleProblem();
    }
    if (round.nextMillis() == Long.MAX_VALUE) {
      return "its expression names no time within a year";
    }
    return time.wallMillis() - round.nextMillis() > DELAY_MAX.toMillis()
        ? missed(round)
        : round.problem();
  }

  /// Does not block.
  public List<Symptom> symptoms() {
    return known.stream()
        .filter(each -> !problem(each).isEmpty())
        .map(each ->
            new Symptom(
                AlarmKind.BACKUP_MISSED,
                "schedule " + each.name(),
                "schedule "
                    + each.name()
                    + (each.ruleProblem().isEmpty()
                        ? " is not taking its backups"
                        : " is ambiguous"),
                problem(each)))
        .toList();
  }
}
