package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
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
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Deletes log batches and snapshots that no restorable time depends on, and expires system-created
/// backups. Runs on the system leader.
public final class ArchiveCleaner {

  /// Grace period for a point-in-time backup, whose target table is created right after it.
  private static final Duration TARGET_TABLE_GRACE = Duration.ofMinutes(1);

  private final ArchiveContext context;
  private final RegionArchive archive;
  private final BackgroundTask task;

  /// A table and the earliest time to which it must remain restorable.
  ///
  /// @param micros µs since the epoch
  private record Retention(Partitioning table, long micros) {}

  public ArchiveCleaner(ArchiveContext context) {
    this.context = context;
    this.archive = context.archive();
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
      clean();
    } catch (IOException | RuntimeException e) {
      task.failed("cannot clean up the archive", e);
    }
  }

  /// Whether the backup is the expired final backup of a deleted table, or a point-in-time backup
  /// whose target table does not exist.
  private boolean isObsolete(Backup backup) {
    long now = context.time().wallMillis();
    if (backup.moment() == null) {
      return backup.isFinal() && now > backup.expiresMillis();
    }
    return now - backup.createdMillis() > TARGET_TABLE_GRACE.toMillis()
        && context.catalogue().tables().stream()
            .map(Table::restoreState)
            .noneMatch(each -> each != null && each.backup().equals(backup.id()));
  }

  private void clean() throws IOException {
    long now = context.time().wallMicros();
    long cutoff = now - TimeUnit.MICROSECONDS.convert(context.options().timing().retention());
    List<Gap> gaps = Gap.all(archive);
    SortedSet<Long> groups = groups();
    Map<Long, Retention> retentions = retentions(now, cutoff);
    Set<Long> gone =
        unneeded(
            groups.stream().filter(group -> !retentions.containsKey(group)).toList(), now, cutoff);
    for (long group : groups) {
      if (task.isStopped()) {
        return;
      }
      @Nullable Retention retention = retentions.get(group);
      if (retention != null) {
        trim(group, retention);
      } else if (gone.contains(group)) {
        archive.group(group).delete();
      }
    }
    for (Gap gap : gaps) {
      @Nullable Retention retention = retentions.get(gap.group());
      if (retention == null ? !groups.contains(gap.group()) : gap.to() < retention.micros) {
        archive.objects().delete(List.of(gap.name(archive.layout())));
      }
    }
  }

  /// Tracks groups whose table was deleted or is no longer archived. Their retention period starts
  /// when this is first detected, because their last change may be long ago.
  ///
  /// @return the groups whose retention period has ended
  private Set<Long> unneeded(List<Long> groups, long now, long cutoff) throws IOException {
    String directory = archive.layout().unneeded();
    Set<Long> unmarked = new TreeSet<>(groups);
    Set<Long> expired = new HashSet<>();
    for (String name : Listing.names(archive.objects(), directory, "")) {
      long[] mark = ArchiveLayout.numbers(name, 2);
      if (!unmarked.remove(mark[0])) {
        archive.objects().delete(List.of(name));
      } else if (mark[1] < cutoff) {
        expired.add(mark[0]);
      }
    }
    for (long group : unmarked) {
      archive.objects().put(directory + ArchiveLayout.joined(group, now), new byte[0]);
    }
    return expired;
  }

  private Map<Long, Retention> retentions(long now, long cutoff) {
    List<Retention> tables = new ArrayList<>();
    context.archivedTables().forEach(table -> tables.add(retention(table, now, cutoff)));
    for (Backup backup : context.backups().all()) {
      Backup.@Nullable Moment moment = backup.moment();
      Retention retention = retention(backup.table(), now, cutoff);
      if (moment != null && moment.region().equals(archive.region())) {
        tables.add(new Retention(retention.table, moment.micros()));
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

  private static Retention retention(Table table, long now, long cutoff) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since = recovery == null ? cutoff : now - TimeUnit.DAYS.toMicros(recovery.days());
    return new Retention(table.schema().partitioning(), Math.min(cutoff, since));
  }

  /// Returns all groups that have objects in the archive.
  private SortedSet<Long> groups() throws IOException {
    SortedSet<Long> groups = new TreeSet<>();
    for (String root : List.of(archive.layout().logs(), archive.layout().pairs())) {
      for (String directory : Listing.directories(archive.objects(), root)) {
        groups.add(ArchiveLayout.numbers(directory, 1)[0]);
      }
    }
    return groups;
  }

  /// Keeps the latest snapshot before the earliest restorable time and everything after it. Deletes
  /// the rest.
  private void trim(long group, Retention retention) throws IOException {
    ArchivedGroup archived = archive.group(group);
    @Nullable PartitionSnapshot first = archived.snapshot(retention.micros);
    if (archive.replacedFrom(retention.table, group) <= retention.micros) {
      archived.delete();
    } else if (first != null) {
      archived.deleteBefore(first);
    }
  }
}
