package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Deletes log batches and snapshots that no restorable time depends on, and expires system-created
/// backups. Runs on the system leader.
public final class ArchiveCleaner {

  /// Grace period for a point-in-time backup, whose target table is created right after it.
  private static final Duration TARGET_TABLE_GRACE = Duration.ofMinutes(1);

  /// The cleaner lists every group, so it skips one interval for each this many of them.
  private static final int GROUPS_PER_INTERVAL = 100;

  private static final int INTERVALS_MAX = 48;

  private final ArchiveContext context;
  private final BackgroundTask task;
  private final LongSupplier trustedMicros;
  private final LongSupplier referenceMicros;

  /// A table and the earliest time to which it must remain restorable.
  ///
  /// @param micros µs since the epoch
  private record Retention(Partitioning table, long micros) {}

  /// @param trustedMicros supplies the time at which retention periods end; see [ClockSteps]
  /// @param referenceMicros supplies the time from which scrub needs the history of every partition
  public ArchiveCleaner(
      ArchiveContext context, LongSupplier trustedMicros, LongSupplier referenceMicros) {
    this.trustedMicros = trustedMicros;
    this.referenceMicros = referenceMicros;
    this.context = context;

    this.task =
        BackgroundTask.every(
                "archive-cleaner", context.options().timing().cleanupInterval(), this::runOnce)
            .onSystemLeader();
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {

    try {
      context.backups().all().stream()
          .filter(this::isObsolete)
          .forEach(backup ->
              context.backups().change(backup.id(), now -> now.with(Backup.State.DELETED)));
      RegionArchive archive =
          new RegionArchive(context.objects(), context.records().timeline().id());
      if (isDue() && !WriterClaim.hasForeignClaim(archive, context.records())) {
        clean(archive);
        compactAbandonedJournals(archive);
      }
    } catch (IOException | RuntimeException e) {
      task.reportIfUnexpected("cannot clean up the archive", e);
      task.failed("cannot clean up the archive", e);
    }
  }

  private boolean isDue() {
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
    SortedMap<Integer, List<JournalObject>> journals =
        JournalObject.list(archive, archive.layout().journals()).stream()
            .collect(Collectors.groupingBy(JournalObject::node, TreeMap::new, Collectors.toList()));
    for (List<JournalObject> journal : journals.values()) {
      List<JournalObject> objects = JournalCompactor.withoutLatest(journal);
      if (journal.getLast().micros() < cutoff
          && !objects.isEmpty()
          && !new JournalCompactor(context, archive).compact(objects)) {
        context.records().requestAudit();
      }
    }
  }

  /// Whether the backup is a final or failed backup that has expired, or a temporary backup that no
  /// restore or transfer uses.
  private boolean isObsolete(Backup backup) {
    long now = context.time().wallMillis();
    boolean hasExpired =
        (backup.moment() == null || backup.hasFailed())
            ? (backup.isFinal() || backup.hasFailed())
                && TimeUnit.MICROSECONDS.toMillis(trustedMicros.getAsLong())
                    > backup.expiresMillis(context.retention())
            : Math.abs(now - backup.createdMillis()) > TARGET_TABLE_GRACE.toMillis();
    return hasExpired
        && context.catalogue().tables().stream()
            .map(Table::restoreState)
            .noneMatch(each -> each != null && each.backup().equals(backup.id()))
        && context.transfers().all().stream()
            .noneMatch(each -> each.isRunning() && backup.id().startsWith(each.id()));
  }

  private void clean(RegionArchive archive) throws IOException {
    // After a small step back of the clock, earlier times are promised again.
    long now = trustedMicros.getAsLong() - RecoveryWindow.CLOCK_STEP_MAX;
    long cutoff = now - TimeUnit.MICROSECONDS.convert(context.options().timing().retention());
    List<Gap> gaps = Gap.all(archive);
    SortedSet<Long> groups = groups(archive);
    gaps.stream().filter(gap -> !gap.isRegional()).forEach(gap -> groups.add(gap.group()));
    Map<Long, Retention> retentions =
        retentions(archive, now, Math.min(cutoff, referenceMicros.getAsLong()));
    SortedSet<Long> unmarked = new TreeSet<>(groups);
    unmarked.removeAll(retentions.keySet());
    Set<Long> gone = unneeded(archive, unmarked, cutoff);
    for (long group : groups) {
      if (task.isStopped()) {
        return;
      }
      @Nullable Retention retention = retentions.get(group);
      if (retention != null) {
        trim(archive, group, retention);
      } else if (gone.contains(group)) {
        archive.group(group).delete();
      }
    }
    for (Gap gap : gaps) {
      // The ledger is retained for as long as any table.
      @Nullable Retention retention =
          retentions.get(gap.isRegional() ? context.ledger().table() : gap.group());
      if (retention == null ? gone.contains(gap.group()) : gap.to() < retention.micros) {
        archive.objects().delete(List.of(gap.name(archive.layout())));
      }
    }
    // Write last, so that a full archive does not prevent the deletions.
    for (long group : unmarked) {
      archive
          .objects()
          .put(
              archive.layout().unneeded()
                  + ArchiveLayout.joined(group, context.time().wallMicros()),
              new byte[0]);
    }
  }

  /// Tracks groups whose table was deleted or is no longer archived. Their retention period starts
  /// when this is first detected, because their last change may be long ago.
  ///
  /// @param unmarked these groups; those that already have a marker are removed
  /// @return the groups whose retention period has ended
  private static Set<Long> unneeded(RegionArchive archive, Set<Long> unmarked, long cutoff)
      throws IOException {
    String directory = archive.layout().unneeded();
    Set<Long> expired = new HashSet<>();
    for (long[] mark : Listing.numbers(archive.objects(), directory, 2)) {
      if (!unmarked.remove(mark[0])) {
        archive.objects().delete(List.of(directory + ArchiveLayout.joined(mark)));
      } else if (mark[1] < cutoff) {
        expired.add(mark[0]);
      }
    }
    return expired;
  }

  private Map<Long, Retention> retentions(RegionArchive archive, long now, long cutoff) {
    List<Retention> tables = new ArrayList<>();
    context.archivedTables().forEach(table -> tables.add(retention(table, now, cutoff)));
    for (Backup backup : context.backups().all()) {
      Backup.@Nullable Moment moment = backup.moment();
      Retention retention = retention(backup.table(), now, cutoff);
      if (moment != null && moment.region().equals(archive.region())) {
        tables.add(new Retention(retention.table, moment.micros() - RecoveryWindow.CLOCK_STEP_MAX));
      } else if (backup.hasLog()
          && TimeUnit.MILLISECONDS.toMicros(backup.createdMillis()) > retention.micros) {
        tables.add(retention);
      }
    }
    if (context.options().archivesAll()) {
      tables.add(new Retention(ArchiveContext.SYSTEM, cutoff));
    }
    tables.stream()
        .mapToLong(Retention::micros)
        .min()
        .ifPresent(earliest -> tables.add(new Retention(context.ledger(), earliest)));
    Map<Long, Retention> retentions = new HashMap<>();
    for (Retention retention : tables) {
      for (long group : retention.table.numbers()) {
        retentions.merge(
            group, retention, (one, other) -> one.micros <= other.micros ? one : other);
      }
    }
    return retentions;
  }

  private Retention retention(Table table, long now, long cutoff) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since =
        recovery == null
            ? cutoff
            : now - TimeUnit.MICROSECONDS.convert(context.retention().window(recovery));
    return new Retention(table.schema().partitioning(), Math.min(cutoff, since));
  }

  /// Returns all groups that have objects in the archive.
  private static SortedSet<Long> groups(RegionArchive archive) throws IOException {
    SortedSet<Long> groups = new TreeSet<>();
    for (String root : List.of(archive.layout().logs(), archive.layout().pairs())) {
      groups.addAll(Listing.numberedDirectories(archive.objects(), root));
    }
    return groups;
  }

  /// Keeps the latest snapshot before the earliest restorable time and everything after it. Deletes
  /// the rest.
  private static void trim(RegionArchive archive, long group, Retention retention)
      throws IOException {
    ArchivedGroup archived = archive.group(group);
    @Nullable PartitionSnapshot first = archived.snapshot(retention.micros, Long.MAX_VALUE);
    if (archive.replacedFrom(retention.table, group) <= retention.micros) {
      archived.delete();
    } else if (first != null) {
      archived.deleteBefore(first);
    }
  }
}
