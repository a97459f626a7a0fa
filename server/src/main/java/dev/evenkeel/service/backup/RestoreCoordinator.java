package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.RestoreState.Phase;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.RetryCooldown;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.Coverage;
import dev.evenkeel.service.archive.RegionArchive;
import dev.evenkeel.service.archive.SharedBackups;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Drives the loading of backups into tables that are being restored, and deletes the objects of
/// deleted backups. Runs on the system leader.
public final class RestoreCoordinator {
  private static final System.Logger LOGGER = System.getLogger(RestoreCoordinator.class.getName());

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /// A restore time this recent may not be archived yet, so failures are not reported.
  private static final Duration RECENT = Duration.ofSeconds(10);

  /// Interval between checks whether the last commits before a recent time have been archived.
  private static final Duration ARCHIVE_POLL_INTERVAL = Duration.ofMillis(200);

  /// Minimum interval between polls of the replicas being preloaded.
  private static final Duration POLL_INTERVAL_MIN = Duration.ofMillis(20);

  /// A table's first snapshots are reported as late after this time or the time its items took to
  /// load, whichever is longer.
  private static final Duration SNAPSHOT_GRACE = Duration.ofMinutes(1);

  /// The poll interval is the time a restore has taken so far, divided by this number.
  private static final int POLL_DIVISOR = 50;

  /// Maximum number of tables that are loaded at once. Stalled tables do not count.
  private static final int TABLES_MAX = 64;

  /// How long another archive may be incomplete. Its cluster moves journals, and a copy receives
  /// objects late.
  private static final Duration INCOMPLETE_MAX = Duration.ofSeconds(45);

  /// Progress is recorded after this many chunks.
  private static final int PROGRESS_CHUNKS = 32;

  private static final String PURGE = "deleted-backups";

  private final ArchiveContext context;
  private final Groups groups;
  private final BackgroundTask task;

  /// Accessed only by the background task.
  private final RetryCooldown cooldown;

  /// Tables being preloaded, by table ID. Accessed only by the background task.
  private final Map<Long, Preloading> preloading = new HashMap<>();

  /// What the archive covers, read at most once per run. Accessed only by the background task.
  private @Nullable Coverage coverage;

  /// Whether a restore in this run waits for the archive. Accessed only by the background task.
  private boolean awaitsArchive;

  /// Creates the replication groups of a table. Blocks.
  public interface Groups {
    /// Creates the groups preloaded with the items of a backup.
    ///
    /// @return a function that advances the preload on each call
    Supplier<PlacementMessage.Preloaded> preload(Partitioning table) throws IOException;
  }

  /// The state of one table's preload. Times are on the monotonic clock.
  private static final class Preloading {
    final Supplier<PlacementMessage.Preloaded> step;
    final long since;

    /// When a group was last seen unfinished.
    long unfinishedAt;

    /// Since when the replicas have reported an incomplete source, or null.
    @Nullable Long incompleteSince;

    Preloading(Supplier<PlacementMessage.Preloaded> step, long now) {
      this.step = step;
      this.since = now;
      this.unfinishedAt = now;
    }
  }

  public RestoreCoordinator(ArchiveContext context, Groups groups) {
    this.context = context;
    this.groups = groups;
    this.cooldown = new RetryCooldown(context.scheduler(), Work.RESTORE, context.time());
    this.task = BackgroundTask.onDemand("restore-coordinator", this::runOnce);
    context.loading().onChange(task::wake);
    context.backups().onChange(context.catalogue(), task::wake);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() throws InterruptedException {
    boolean isDone = true;
    int active = 0;
    coverage = null;
    awaitsArchive = false;
    for (Table table : context.loading().tables()) {
      boolean mayLoad = active < TABLES_MAX || preloading.containsKey(table.id());
      isDone &= mayLoad && context.isSystemLeader().getAsBoolean() && tryLoad(table);
      active += Objects.requireNonNull(table.restoreState()).isStalled() ? 0 : 1;
    }
    isDone &= purgeDeletedBackups();
    preloading.keySet().removeIf(number -> !isLoading(context.catalogue().owner(number)));
    if (isDone || task.isStopped()) {
      return;
    }
    Duration delay = pollDelay();
    if (delay.compareTo(RETRY_DELAY) < 0) {
      context.environment().tasks().pause(delay);
      task.wake();
    } else {
      task.wakeAfter(awaitsArchive ? ARCHIVE_POLL_INTERVAL : RETRY_DELAY);
    }
  }

  private static boolean isLoading(@Nullable Table table) {
    return table != null && table.isLoading();
  }

  /// Returns the delay until the next poll. It grows with elapsed time, so small tables finish
  /// promptly and large ones are not polled constantly.
  private Duration pollDelay() {
    long now = context.time().monotonicNanos();
    long minElapsed =
        preloading.values().stream()
            .mapToLong(each -> now - each.since)
            .min()
            .orElse(Long.MAX_VALUE);
    return Duration.ofNanos(Math.max(minElapsed / POLL_DIVISOR, POLL_INTERVAL_MIN.toNanos()));
  }

  /// Removes the objects and records of deleted backups, and returns whether none remain. A failed
  /// backup keeps its record until it expires.
  private boolean purgeDeletedBackups() {
    if (!cooldown.isOver(PURGE)) {
      return false;
    }
    long startedAt = context.time().monotonicNanos();
    SharedBackups shared = new SharedBackups(context);
    boolean isDone = true;
    @Nullable Exception failure = null;
    try {
      for (Backup backup : context.backups().inState(Backup.State.DELETED)) {
        if (backup.hasFailed() && backup.parts().isEmpty()) {
          continue;
        }
        if (!context.isSystemLeader().getAsBoolean()) {
          return false;
        }
        try {
          isDone &= purge(backup, shared.of(backup));
        } catch (SharedBackups.UnknownUseException e) {
          failure = e;
        }
      }
    } catch (ApiException | IOException e) {
      failure = e;
    }
    if (failure instanceof SharedBackups.UnknownUseException) {
      cooldown.failed(PURGE, startedAt, failure);
    }
    if (failure != null) {
      task.failed("cannot remove a deleted backup", failure);
    }
    return isDone && failure == null;
  }

  private boolean purge(Backup backup, SharedBackups.Use use) throws IOException {
    if (use == SharedBackups.Use.NONE) {
      context.objects().deleteAll(RegionArchive.backupDirectory(backup));
    }
    // Until its table is gone, the record keeps the deletion from starting another final backup.
    if (use == SharedBackups.Use.UNSETTLED
        || (backup.isFinal() && context.catalogue().owner(backup.table().id()) != null)) {
      return false;
    }
    if (backup.hasFailed()) {
      context.backups().change(backup.id(), Backup::withoutParts);
    } else {
      context.backups().remove(backup.id());
    }
    return true;
  }

  private boolean tryLoad(Table table) {
    long startedAt = context.time().monotonicNanos();
    String job = JobStatus.Amount.loadMeter(table.id());
    try {
      if (cooldown.isOver(job)) {
        return load(table);
      }
    } catch (IOException | RuntimeException e) {
      task.reportIfUnexpected("cannot restore table " + table.name(), e);
      cooldown.failed(job, startedAt, e);
    }
    cooldown.failure(job).ifPresent(cause -> reportStall(table, cause));
    return false;
  }

  /// Reports why a restore is stalled, in the log and in the table's job.
  private void reportStall(Table table, Exception cause) {
    RestoreState restore = Objects.requireNonNull(table.restoreState());
    boolean isRecent =
        restore.backupArn().isEmpty()
            && Math.abs(context.time().wallMillis() - restore.restoreMillis()) < RECENT.toMillis();
    if (isRecent || task.isStopped()) {
      return;
    }
    task.deferred("restore of table " + table.name() + " is stalled", cause);
    String problem = Bugs.describe(cause);
    if (problem.equals(restore.problem())) {
      return;
    }
    try {
      context.catalogue().replace(table, table.withRestoreState(restore.stalled(problem)));
    } catch (ApiException _) {
      // The catalogue is temporarily unwritable. The next failure is reported again.
    }
  }

  /// Advances the restore by one step and returns whether the table has all its items.
  private boolean load(Table table) throws IOException {
    RestoreState restore = Objects.requireNonNull(table.restoreState());
    @Nullable Backup backup = context.backups().find(restore.backup());
    if (!restore.isImport() && (backup == null || backup.state() == Backup.State.DELETED)) {
      return abandon(
          table,
          backup != null && backup.hasFailed()
              ? "its backup has failed: " + backup.problem()
              : "its backup was deleted");
    }
    if (backup == null) {
      throw new IOException("its backup no longer exists");
    }
    if (backup.isStalled()) {
      throw new IOException("its backup is stalled: " + backup.problem());
    }
    if (backup.state() != Backup.State.AVAILABLE) {
      Backup.@Nullable Moment moment = backup.moment();
      if (moment == null || restore.isImport() || isAwaited(backup, moment)) {
        awaitsArchive |= moment != null && !restore.isImport();
        if (restore.isStalled()) {
          context.catalogue().replace(table, table.withRestoreState(restore.stalled("")));
        }
        return false;
      }
    }
    return advance(table, backup, preloading(table));
  }

  /// Deletes a table that can never be loaded, and returns whether it did.
  private boolean abandon(Table table, String reason) {
    Table abandoned = table.withRestoreAbandoned();
    boolean isAbandoned = context.catalogue().replace(table, abandoned);
    if (isAbandoned) {
      LOGGER.log(
          System.Logger.Level.WARNING, "restore of table " + table.name() + " failed: " + reason);
      context.backups().add(Backup.ofFailedRestore(abandoned, reason, context.time().wallMillis()));
    }
    return isAbandoned;
  }

  private Coverage coverage() throws IOException {
    if (coverage == null) {
      coverage = new Coverage(context.archive());
    }
    return coverage;
  }

  /// Whether the time is so recent that its last commits are still on their way to the archive.
  private boolean isAwaited(Backup backup, Backup.Moment moment) throws IOException {
    return Math.abs(context.time().wallMicros() - moment.micros())
            < TimeUnit.MICROSECONDS.convert(RECENT)
        && moment.region().equals(context.archive().region())
        && !coverage().hasReached(backup.table().schema().partitioning(), moment);
  }

  private Preloading preloading(Table table) throws IOException {
    @Nullable Preloading preload = preloading.get(table.id());
    if (preload == null) {
      preload =
          new Preloading(
              groups.preload(table.schema().partitioning()), context.time().monotonicNanos());
      preloading.put(table.id(), preload);
    }
    return preload;
  }

  private boolean advance(Table table, Backup backup, Preloading preload) throws IOException {
    PlacementMessage.Preloaded status = preload.step.get();
    if (!status.problem().isEmpty()) {
      cancelIfSourceIsGone(table, backup, preload, status);
      cancelIfLogIsLost(table, backup);
      throw new IOException(status.problem());
    }
    preload.incompleteSince = null;
    long now = context.time().monotonicNanos();
    if (!status.isDurable()) {
      preload.unfinishedAt = now;
    } else if (isArchived(table)) {
      return finish(table, backup);
    } else if (now - preload.unfinishedAt
        > Math.max(SNAPSHOT_GRACE.toNanos(), preload.unfinishedAt - preload.since)) {
      throw new IOException("its first snapshots are not in the archive yet");
    }
    recordProgress(
        table,
        backup,
        (int) (backup.chunks() * ((double) status.bytes() / Math.max(1, backup.bytes()))));
    return false;
  }

  /// Nothing keeps another cluster from deleting the objects that a restore still needs.
  private void cancelIfSourceIsGone(
      Table table, Backup backup, Preloading preload, PlacementMessage.Preloaded status) {
    Backup.@Nullable Moment moment = backup.moment();
    if (moment == null || !moment.isForeign() || !status.hasIncompleteSource()) {
      return;
    }
    long now = context.time().monotonicNanos();
    long since = Objects.requireNonNullElse(preload.incompleteSince, now);
    preload.incompleteSince = since;
    if (now - since > INCOMPLETE_MAX.toNanos()) {
      var _ = abandon(table, status.problem());
    }
  }

  /// Deletes the table of a point-in-time restore that can never finish. The source can record a
  /// gap after the request was accepted, even if it is another cluster's archive.
  private void cancelIfLogIsLost(Table table, Backup backup) throws IOException {
    Backup.@Nullable Moment moment = backup.moment();
    if (moment == null
        || backup.state() == Backup.State.AVAILABLE
        || !(moment.isForeign() || moment.isIn(context.archive().region()))) {
      return;
    }
    String loss = context.readers().loss(backup);
    if (loss.isEmpty()) {
      return;
    }
    if (moment.region().equals(context.archive().region())) {
      context.records().raiseAlarm("the restore of table " + table.name() + " failed: " + loss);
    }
    var _ = abandon(table, loss);
  }

  /// Whether the table's first snapshots are archived. Preloaded items are in no log, so using the
  /// table before then would make the region unrestorable to any later time. A full archive has
  /// that effect anyway.
  private boolean isArchived(Table table) throws IOException {
    return !context.options().archivesAll()
        || context.isFull().getAsBoolean()
        || coverage().latest(table.schema().partitioning()) > 0;
  }

  private void recordProgress(Table table, Backup backup, int done) {
    RestoreState restore = Objects.requireNonNull(table.restoreState());
    if (restore.isStalled() || done >= restore.done() + PROGRESS_CHUNKS) {
      context
          .catalogue()
          .replace(table, table.withRestoreState(restore.progress(done, backup.chunks())));
    }
  }

  /// Marks the table as loaded. Its partitions are notified before any client can use it, and
  /// reject backup items from then on.
  private boolean finish(Table table, Backup backup) {
    RestoreState loaded =
        Objects.requireNonNull(table.restoreState())
            .progress(backup.chunks(), backup.chunks())
            .with(Phase.LOADED);
    boolean isRecorded =
        context
            .catalogue()
            .replace(
                table,
                table.withRestoreState(loaded).withDerivedState(DerivedState::nextGeneration));
    if (isRecorded && backup.moment() != null) {
      context.backups().change(backup.id(), made -> made.with(Backup.State.DELETED));
    }
    return isRecorded;
  }
}
