package dev.evenkeel.archive;

import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Saves the partitions that are led in this process into backups that are being made.
public final class BackupWriter implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(BackupWriter.class.getName());

  /// While a backup is being made, another node may come to lead what is missing.
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final List<StorageNode> here;
  private final Backups backups;
  private final Supplier<Outlet> archive;
  private final RandomGenerator random;
  private final Routine routine;

  /// A partition's items at a moment.
  private record Snapshot(StorageReplica replica, Cursor cursor) {}

  public BackupWriter(ArchiveParts parts) {
    Environment environment = parts.environment();
    this.here = parts.here();
    this.backups = parts.backups();
    this.archive = parts::outlet;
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
          save(backup);
        }
      }
    } catch (ApiException _) {
      // The catalogue cannot be read now.
      isDone = false;
    } catch (IOException e) {
      isDone = false;
      LOGGER.log(System.Logger.Level.WARNING, "a backup waits: " + e.getMessage());
    }
    if (!isDone && !routine.isClosed()) {
      routine.wakeAfter(AGAIN_AFTER);
    }
  }

  /// First takes all snapshots, so that they are of the same moment, as far as that goes.
  private void save(Backup backup) throws IOException {
    Deque<Snapshot> snapshots = new ArrayDeque<>();
    try {
      for (StorageNode node : here) {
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
          Backup.Part part =
              Pieces.save(
                  archive.get(),
                  backup,
                  snapshots.removeFirst().replica.partition(),
                  cursor,
                  random.nextInt(),
                  routine::isClosed);
          backups.change(backup.id(), now -> now.plus(part));
        }
      }
    } finally {
      snapshots.forEach(snapshot -> snapshot.cursor.close());
    }
  }

  /// A lease that holds before and after vouches that nothing is missing which was acknowledged.
  private static void take(StorageNode node, StorageReplica replica, Deque<Snapshot> snapshots)
      throws IOException {
    if (!replica.serves()) {
      return;
    }
    StoredKeys.Range items = PartitionKeys.items(replica.partition());
    Cursor cursor = node.store().scanOnce(items.from(), items.to());
    if (replica.serves()) {
      snapshots.add(new Snapshot(replica, cursor));
    } else {
      cursor.close();
    }
  }
}
