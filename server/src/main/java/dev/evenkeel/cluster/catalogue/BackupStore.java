package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores the region's backup records in the system table. Each record holds the table's
/// description at backup time and the location of its items. The key is `backup/<id>`, or
/// `recovery/<id>` for a backup built from the archived log; see [BackupItem]. All methods block.
///
/// The item `last-backup/<table ID>` holds the `created` time of a deleted table's final backup.
///
/// A cleaner can pause between deciding that a backup has expired and deleting it. The version of
/// the backup's record is therefore its fencing token. The cleaner reads the record, claims the
/// backup's mark, checks its reasons, and then calls [#expire]. Whatever could invalidate those
/// reasons calls [#touch] afterwards: a restore, the end of the claim, and [#interruptExpiry].
public final class BackupStore implements JobSource {
  private static final String PREFIX = "backup/";
  private static final String RECOVERY_PREFIX = "recovery/";
  private static final String FINAL_BACKUP_PREFIX = "last-backup/";

  private static final Codec<Long> FINAL_BACKUP_TIME = Codec.number("created");

  private final SystemTable items;
  private final PagedRecords<Backup> records;
  private final PrefixCache<Backup> cache;
  private final BackupPositionStore positions;
  private final DeletionMarks marks;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  public BackupStore(SystemTable items) {
    this.items = items;
    this.marks = new DeletionMarks(items);
    this.records = new PagedRecords<>(items, BackupItem.CODEC);
    this.cache =
        new PrefixCache<>(
            items, List.of(PREFIX, RECOVERY_PREFIX), records::decode, records::forget);
    this.positions = new BackupPositionStore(items, () -> listeners.forEach(Runnable::run));
  }

  public BackupPositionStore positions() {
    return positions;
  }

  /// Registers a listener that is called after a backup may have changed, in this process or in
  /// another. It must not block.
  public void onChange(Catalogue catalogue, Runnable listener) {
    listeners.add(listener);
    catalogue.onItemChange(
        key ->
            Stream.of(PREFIX, RECOVERY_PREFIX, BackupPositionStore.PREFIX)
                .anyMatch(key::startsWith),
        listener);
  }

  /// Returns an upper bound of the bytes that a partition's part takes in a backup's record.
  public static long partBytes(Partition partition) {
    return (long) BackupItem.PART_BYTES + partition.from().length() + partition.to().length();
  }

  public void add(Backup backup) {
    records.replace(key(backup), null, backup);
    listeners.forEach(Runnable::run);
  }

  /// Adds the final backup of a table being deleted, unless it exists. All nodes call this at about
  /// the same time. The first caller's timestamp wins, so they all add the same backup.
  public void addFinalBackup(Table table, long nowMillis) {
    SystemRecord<Long> time = finalBackupTime(table);
    if (time.get() == null) {
      time.create(nowMillis);
    }
    long created = Objects.requireNonNull(time.get());
    String id = Backup.newId(created, table.id());
    if (read(id) == null) {
      add(
          Backup.started(
              id, table.name() + "$DeletedTableBackup", table, created, Backup.Type.SYSTEM));
    }
  }

  /// Returns the backup with the given ID, or null. A DELETED backup remains until its objects have
  /// been removed.
  public @Nullable Backup find(String id) {
    @Nullable Stored<Backup> stored = read(id);
    return stored == null ? null : stored.value();
  }

  /// Returns all backups, oldest first.
  public List<Backup> all() {
    return matching(_ -> true);
  }

  /// Returns the records of all backups, for [#expire].
  public List<Stored<Backup>> records() {
    return cache.all();
  }

  /// Returns the backups in a state, oldest first.
  public List<Backup> inState(Backup.State state) {
    return matching(backup -> backup.state() == state);
  }

  private List<Backup> matching(Predicate<Backup> filter) {
    return cache.all().stream()
        .map(Stored::value)
        .filter(filter)
        .sorted(Comparator.comparing(Backup::id))
        .toList();
  }

  /// Returns nothing, because listing backups blocks.
  @Override
  public List<JobStatus> cachedJobs() {
    return List.of();
  }

  /// Returns the failed backups and restores, and the backups in progress, except those that a
  /// point-in-time restore builds for itself.
  @Override
  public List<JobStatus> jobs() {
    return matching(backup -> backup.state() == Backup.State.CREATING || backup.hasFailed())
        .stream()
        .filter(backup -> backup.moment() == null || backup.hasFailed())
        .map(this::status)
        .toList();
  }

  private JobStatus status(Backup backup) {
    Table table = backup.table();
    Job.Subject subject = Job.Subject.table(table.name());
    if (backup.hasFailed()) {
      boolean isRestore = backup.moment() != null;
      return new JobStatus(
          table.id(),
          isRestore ? "restore" : "backup",
          subject,
          Job.State.FAILED,
          0,
          0,
          backup.createdMillis(),
          isRestore ? backup.problem() : backup.name() + ": " + backup.problem());
    }
    long bytes =
        positions.of(backup.id()).positions().stream()
            .mapToLong(BackupPositions.Position::bytes)
            .sum();
    double stored =
        bytes > 0
            ? (double) backup.bytes() / bytes
            : (double) backup.parts().size() / table.schema().partitioning().count();
    return JobStatus.running(table.id(), "backup", subject, backup.createdMillis(), backup.name())
        .with(new JobStatus.Amount(backup.id(), stored, bytes, table.id()))
        .withProgress(backup.parts().size(), table.schema().partitioning().count())
        .withProblem(backup.problem());
  }

  /// Updates a backup, retrying on concurrent changes.
  ///
  /// @return the updated backup, or null if it does not exist
  public @Nullable Backup change(String id, UnaryOperator<Backup> change) {
    while (true) {
      @Nullable Stored<Backup> seen = read(id);
      if (seen == null) {
        return null;
      }
      Backup next = change.apply(seen.value());
      if (next.equals(seen.value()) || records.replace(key(next), seen, next) != null) {
        listeners.forEach(Runnable::run);
        if (isGood(seen.value()) && !isGood(next)) {
          // An expired backup may now be the table's newest good one, which must stay.
          interruptExpiry(other -> other.table().id() == next.table().id());
        }
        return next;
      }
    }
  }

  private static boolean isGood(Backup backup) {
    return backup.state() == Backup.State.AVAILABLE
        && backup.moment() == null
        && !backup.isDamaged();
  }

  /// Deletes a backup unless its record has been written since it was read.
  ///
  /// @return whether the backup is deleted, by this call or another
  public boolean expire(Stored<Backup> seen) {
    Backup deleted = seen.value().with(Backup.State.DELETED);
    if (deleted.equals(seen.value()) || records.replace(key(deleted), seen, deleted) != null) {
      listeners.forEach(Runnable::run);
      return true;
    }
    @Nullable Backup current = find(deleted.id());
    return current == null || (current.state() == Backup.State.DELETED && !current.hasFailed());
  }

  /// Makes [#expire] fail for the selected backups that a cleaner is about to delete. Call it after
  /// a change that may make an expired backup needed again.
  public void interruptExpiry(Predicate<Backup> isAffected) {
    for (String id : marks.claimedBackups()) {
      @Nullable Backup backup = find(id);
      if (backup != null && isAffected.test(backup)) {
        var _ = touch(id);
      }
    }
  }

  /// Rewrites a backup's record unchanged, so that a concurrent [#change] has to start again and a
  /// concurrent [#expire] fails.
  ///
  /// @return false if the backup has been deleted
  public boolean touch(String id) {
    while (true) {
      @Nullable Stored<Backup> seen = read(id);
      if (seen == null || seen.value().state() == Backup.State.DELETED) {
        return false;
      }
      if (records.replace(key(seen.value()), seen, seen.value()) != null) {
        return true;
      }
    }
  }

  /// Removes a backup's record after its objects have been deleted.
  public void remove(String id) {
    @Nullable Stored<Backup> seen = read(id);
    if (seen == null) {
      return;
    }
    Backup backup = seen.value();
    SystemRecord<Long> time = finalBackupTime(backup.table());
    @Nullable Stored<Long> created = time.read();
    if (created != null && backup.isFinal() && created.value() == backup.createdMillis()) {
      time.delete(created);
    }
    new RestoreReceipts(items).beforeRemoval(RestoreReceipts.key(backup));
    records.delete(seen);
  }

  private @Nullable Stored<Backup> read(String id) {
    @Nullable Stored<Backup> stored = records.read(PREFIX + id);
    return stored == null ? records.read(RECOVERY_PREFIX + id) : stored;
  }

  private static String key(Backup backup) {
    return (backup.moment() == null ? PREFIX : RECOVERY_PREFIX) + backup.id();
  }

  private SystemRecord<Long> finalBackupTime(Table table) {
    return new SystemRecord<>(items, FINAL_BACKUP_PREFIX + table.id(), FINAL_BACKUP_TIME);
  }
}
