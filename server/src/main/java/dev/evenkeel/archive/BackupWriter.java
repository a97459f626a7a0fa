package dev.evenkeel.archive;

import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partition;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// Writes locally led partitions to the backups that are being created.
public final class BackupWriter implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(BackupWriter.class.getName());

  /// Poll interval while a backup is in progress, because leadership of a missing partition may
  /// move.
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final ArchiveParts parts;
  private final Backups backups;
  private final RandomGenerator random;
  private final Routine routine;

  /// Retry cooldowns by backup ID. Accessed only by the background task.
  private final Rests<String> rests;

  /// A point-in-time view of a partition's items.
  private record Snapshot(StorageReplica replica, Cursor cursor) {}

  public BackupWriter(ArchiveParts parts) {
    Environment environment = parts.environment();
    this.parts = parts;
    this.backups = parts.backups();
    this.rests = new Rests<>(parts.time());
    this.random = environment.entropy().stream("backups");
    this.routine = Routine.onCall(environment.tasks(), "backups", this::look);
    parts.catalogue().onChange(routine::wake);
    backups.onChange(routine::wake);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    boolean isDone = true;
    try {
      for (Backup backup : backups.all()) {
        if (backup.moment() == null
            && backup.state() == Backup.State.CREATING
            && !routine.isClosed()) {
          isDone = false;
          if (isOrphaned(backup)) {
            backups.change(backup.id(), BackupWriter::abandoned);
          } else {
            attempt(backup);
          }
        }
      }
    } catch (ApiException _) {
      // The catalogue is temporarily unavailable.
      isDone = false;
    }
    if (!isDone && !routine.isClosed()) {
      routine.wakeAfter(AGAIN_AFTER);
    }
  }

  /// Whether the backup's table is gone, so that it can never finish. That happens when a process
  /// with a stale view adds a backup after the deletion has stopped waiting for backups.
  private boolean isOrphaned(Backup backup) {
    if (parts.catalogue().owner(backup.table().id()) == null) {
      parts.catalogue().refresh();
    }
    return parts.catalogue().owner(backup.table().id()) == null;
  }

  private static Backup abandoned(Backup backup) {
    return backup.state() == Backup.State.CREATING ? backup.with(Backup.State.DELETED) : backup;
  }

  /// Tries to write the backup. A failure is logged and recorded in the backup's catalogue entry.
  private void attempt(Backup backup) {
    long begun = parts.time().monotonicNanos();
    try {
      if (rests.isOver(backup.id())) {
        save(backup);
      }
    } catch (IOException e) {
      rests.failed(backup.id(), begun);
      String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (!backup.waits() && !routine.isClosed()) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "backup of table " + backup.table().name() + " is stalled: " + why);
        backups.change(backup.id(), now -> now.waiting(why));
      }
    }
  }

  /// Takes all snapshots before writing any, so that they are as close together in time as
  /// possible.
  private void save(Backup backup) throws IOException {
    Deque<Snapshot> snapshots = new ArrayDeque<>();
    try {
      for (StorageNode node : parts.here()) {
        for (StorageReplica replica : node.replicas()) {
          if (replica.partition().table() == backup.table().id()
              && replica.state().keepsItems()
              && !backup.covers(replica.partition())) {
            take(node, replica, snapshots);
          }
        }
      }
      while (!snapshots.isEmpty()) {
        try (Cursor cursor = snapshots.getFirst().cursor) {
          Partition partition = snapshots.removeFirst().replica.partition();
          Pieces.save(parts, backup, partition, cursor, random.nextInt(), routine::isClosed);
        }
      }
    } finally {
      snapshots.forEach(snapshot -> snapshot.cursor.close());
    }
  }

  /// Takes a snapshot. Holding the lease both before and after guarantees that it contains every
  /// acknowledged write.
  private static void take(StorageNode node, StorageReplica replica, Deque<Snapshot> snapshots)
      throws IOException {
    if (!replica.serves()) {
      return;
    }
    StoredKeys.Range items = PartitionKeys.items(replica.partition());
    Cursor cursor = node.store().scanOnce(items.from(), items.to());
    // The partition of a deleted table keeps its stream, but no longer has the items.
    if (replica.serves() && !replica.schema().isRetired()) {
      snapshots.add(new Snapshot(replica, cursor));
    } else {
      cursor.close();
    }
  }
}
