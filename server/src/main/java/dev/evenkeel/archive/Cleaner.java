package dev.evenkeel.archive;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSettings;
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
public final class Cleaner implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Cleaner.class.getName());

  /// Grace period for a point-in-time backup, whose target table is created right after it.
  private static final Duration WANTED_WITHIN = Duration.ofMinutes(1);

  private final ArchiveParts parts;
  private final RegionArchive archive;
  private final Routine routine;

  /// A table and the earliest time to which it must remain restorable.
  ///
  /// @param micros µs since the epoch
  private record Need(Partitioning table, long micros) {}

  public Cleaner(ArchiveParts parts) {
    this.parts = parts;
    this.archive = parts.archive();
    this.routine =
        new Routine(
            parts.environment().tasks(),
            "archive-cleaner",
            parts.options().pace().cleaned(),
            this::look);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    if (!parts.isSeat().getAsBoolean()) {
      return;
    }
    try {
      parts.backups().all().stream()
          .filter(this::isOver)
          .forEach(
              backup -> parts.backups().change(backup.id(), now -> now.with(Backup.State.DELETED)));
      clean();
    } catch (IOException | RuntimeException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "archive cleanup failed, will retry: " + e.getMessage());
    }
  }

  /// Whether the backup is the expired final backup of a deleted table, or a point-in-time backup
  /// whose target table does not exist.
  private boolean isOver(Backup backup) {
    long now = parts.time().wallMillis();
    if (backup.moment() == null) {
      return backup.isLast() && now > backup.expiresMillis();
    }
    return now - backup.createdMillis() > WANTED_WITHIN.toMillis()
        && parts.catalogue().tables().stream()
            .map(Table::restoration)
            .noneMatch(each -> each != null && each.backup().equals(backup.id()));
  }

  private void clean() throws IOException {
    long now = parts.time().wallMicros();
    long kept = now - TimeUnit.MICROSECONDS.convert(parts.options().pace().kept());
    List<Gap> gaps = Gap.all(archive);
    SortedSet<Long> groups = groups();
    Map<Long, Need> needs = needs(now, kept);
    Set<Long> gone =
        unneeded(groups.stream().filter(group -> !needs.containsKey(group)).toList(), now, kept);
    for (long group : groups) {
      if (routine.isClosed()) {
        return;
      }
      @Nullable Need need = needs.get(group);
      if (need != null) {
        shorten(group, need);
      } else if (gone.contains(group)) {
        archive.group(group).delete();
      }
    }
    for (Gap gap : gaps) {
      @Nullable Need need = needs.get(gap.group());
      if (need == null ? !groups.contains(gap.group()) : gap.to() < need.micros) {
        archive.objects().delete(List.of(gap.name(archive.folder())));
      }
    }
  }

  /// Tracks groups whose table was deleted or is no longer archived. Their retention period starts
  /// when this is first detected, because their last change may be long ago.
  ///
  /// @return the groups whose retention period has ended
  private Set<Long> unneeded(List<Long> groups, long now, long kept) throws IOException {
    String folder = archive.folder().unneeded();
    Set<Long> unmarked = new TreeSet<>(groups);
    Set<Long> over = new HashSet<>();
    for (String name : Listing.names(archive.objects(), folder, "")) {
      long[] mark = RegionFolder.numbers(name, 2);
      if (!unmarked.remove(mark[0])) {
        archive.objects().delete(List.of(name));
      } else if (mark[1] < kept) {
        over.add(mark[0]);
      }
    }
    for (long group : unmarked) {
      archive.objects().put(folder + RegionFolder.joined(group, now), new byte[0]);
    }
    return over;
  }

  private Map<Long, Need> needs(long now, long kept) {
    List<Need> tables = new ArrayList<>();
    parts.archived().forEach(table -> tables.add(need(table, now, kept)));
    for (Backup backup : parts.backups().all()) {
      Backup.@Nullable Moment moment = backup.moment();
      Need need = need(backup.table(), now, kept);
      if (moment != null && moment.region().equals(archive.region())) {
        tables.add(new Need(need.table, moment.micros()));
      } else if (backup.hasLog()
          && TimeUnit.MILLISECONDS.toMicros(backup.createdMillis()) > need.micros) {
        tables.add(need);
      }
    }
    if (parts.options().isWhole()) {
      tables.add(new Need(ArchiveParts.SYSTEM, kept));
    }
    tables.stream()
        .mapToLong(Need::micros)
        .min()
        .ifPresent(earliest -> tables.add(new Need(parts.ledger(), earliest)));
    Map<Long, Need> needs = new HashMap<>();
    for (Need need : tables) {
      for (long group : need.table.numbers()) {
        needs.merge(group, need, (one, other) -> one.micros <= other.micros ? one : other);
      }
    }
    return needs;
  }

  private static Need need(Table table, long now, long kept) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since = recovery == null ? kept : now - TimeUnit.DAYS.toMicros(recovery.days());
    return new Need(table.schema().partitioning(), Math.min(kept, since));
  }

  /// Returns all groups that have objects in the archive.
  private SortedSet<Long> groups() throws IOException {
    SortedSet<Long> groups = new TreeSet<>();
    for (String root : List.of(archive.folder().logs(), archive.folder().pairs())) {
      for (String folder : Listing.folders(archive.objects(), root)) {
        groups.add(RegionFolder.numbers(folder, 1)[0]);
      }
    }
    return groups;
  }

  /// Keeps the latest snapshot before the earliest restorable time and everything after it. Deletes
  /// the rest.
  private void shorten(long group, Need need) throws IOException {
    ArchivedGroup archived = archive.group(group);
    @Nullable PartitionSnapshot first = archived.snapshot(need.micros);
    if (archive.replacedFrom(need.table, group) <= need.micros) {
      archived.delete();
    } else if (first != null) {
      archived.deleteBefore(first);
    }
  }
}
