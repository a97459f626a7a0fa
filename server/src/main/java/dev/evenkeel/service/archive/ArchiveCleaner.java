package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Bugs;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sweeps [ExpiredBackups] and [ExpiredHistory] through a [DeferredDeletion], at an interval and on
/// an operator's request. Runs on the system leader.
public final class ArchiveCleaner {
  /// The cleaner lists every group, so it skips one interval for each this many of them.
  private static final int GROUPS_PER_INTERVAL = 100;

  private static final int INTERVALS_MAX = 48;
  private static final int PROBLEM_CHARS_MAX = 500;

  private final ArchiveContext context;
  private final DeletionMarks marks;
  private final ExpiredBackups backups;
  private final ExpiredHistory history;
  private final BackgroundTask task;

  /// Null while another process is the system leader.
  private @Nullable DeferredDeletion deletion;

  /// When the last regular cleanup began, on the monotonic clock.
  private long cleanedAt;

  /// @param schedules supplies the backup schedules that may delete their backups; may block
  /// @param referenceMicros supplies the time from which scrub needs the history of every partition
  public ArchiveCleaner(
      ArchiveContext context,
      DeletionMarks marks,
      Supplier<List<BackupSchedule>> schedules,
      LongSupplier referenceMicros) {
    this.context = context;
    this.marks = marks;
    ArchiveOptions.Timing timing = context.options().timing();
    this.task =
        BackgroundTask.every(
                "archive-cleaner",
                Collections.min(List.of(timing.pollInterval(), timing.cleanupInterval())),
                this::runOnce)
            .onSystemLeader(() -> deletion = null);
    this.backups = new ExpiredBackups(context, schedules);
    this.history = new ExpiredHistory(context, referenceMicros, task::isStopped);
    this.cleanedAt = context.time().monotonicNanos();
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    DeferredDeletion current = deletion();
    long now = context.time().monotonicNanos();
    DeletionMarks.Cleanup cleanup = marks.cleanup();
    long request = cleanup.requested() > cleanup.completed() ? cleanup.requested() : 0;
    if (request == 0 && now - cleanedAt < context.options().timing().cleanupInterval().toNanos()) {
      return;
    }
    cleanedAt = now;
    String problem = "";
    try {
      clean(current, request > 0 || isHistoryDue());
    } catch (IOException | RuntimeException e) {
      task.reportIfUnexpected("cannot clean up the archive", e);
      task.deferred("cannot clean up the archive", e);
      problem = Bugs.describe(e);
    }
    if (request > 0 && !task.isStopped()) {
      marks.completeCleanup(
          request, problem.substring(0, Math.min(problem.length(), PROBLEM_CHARS_MAX)));
    }
  }

  private DeferredDeletion deletion() {
    if (deletion == null) {
      ArchiveOptions.Timing timing = context.options().timing();
      DeferredDeletion next =
          new DeferredDeletion(
              marks, context.time(), timing.deletionWait(), timing.cleanupInterval());
      next.begin();
      deletion = next;
    }
    return deletion;
  }

  private void clean(DeferredDeletion deletion, boolean includesHistory) throws IOException {
    backups.deleteTemporary();
    RegionArchive archive = new RegionArchive(context.objects(), context.records().timeline().id());
    if (WriterClaim.hasForeignClaim(archive, context.records())) {
      throw new IOException("timeline " + archive.region() + " holds another history");
    }
    try {
      backups.sweep(deletion);
    } finally {
      // A damaged backup must not let the history grow.
      if (includesHistory) {
        history.sweep(deletion, archive, this::isHistoryKept);
        compactAbandonedJournals(archive);
      }
    }
  }

  private boolean isHistoryKept() {
    return marks.all().stream()
        .anyMatch(mark -> mark.isKept() && !DeletionMarks.isBackup(mark.id()));
  }

  private boolean isHistoryDue() {
    long groups =
        context.archivedTables().stream()
            .mapToLong(table -> table.schema().partitioning().count())
            .sum();
    long interval =
        context.time().wallMillis() / context.options().timing().cleanupInterval().toMillis();
    return interval % Math.clamp(groups / GROUPS_PER_INTERVAL, 1, INTERVALS_MAX) == 0
        || context.isFull().getAsBoolean();
  }

  /// Compacts the journals of nodes that have stopped writing.
  private void compactAbandonedJournals(RegionArchive archive) throws IOException {
    long cutoff =
        context.time().wallMicros()
            - 2 * TimeUnit.MICROSECONDS.convert(context.options().timing().compactionInterval());
    for (List<JournalObject> journal :
        JournalObject.byNode(JournalObject.list(archive, archive.layout().journals()))) {
      List<JournalObject> objects = JournalCompactor.withoutLatest(journal);
      if (journal.getLast().micros() < cutoff
          && !objects.isEmpty()
          && !new JournalCompactor(context, archive).compact(objects)) {
        context.records().requestAudit();
      }
    }
  }
}
