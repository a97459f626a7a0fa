package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.RetryCooldown;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.ArchiveContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Writes locally led partitions to the backups that are being created.
public final class BackupWriter {

  /// Poll interval while a backup is in progress, because leadership of a missing partition may
  /// move.
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final ArchiveContext context;
  private final BackupStore backups;
  private final RandomGenerator random;
  private final BackgroundTask task;

  /// Retry cooldowns by backup ID. Accessed only by the background task.
  private final RetryCooldown<String> cooldown;

  private final AtomicBoolean hasChanged = new AtomicBoolean(true);

  /// Whether several backups were in progress at the last check. Accessed only by the background
  /// task.
  private boolean hasSeveral;

  /// A point-in-time view of a partition's items.
  private record Snapshot(StorageReplica replica, Cursor cursor) {}

  public BackupWriter(ArchiveContext context) {
    Environment environment = context.environment();
    this.context = context;
    this.backups = context.backups();
    this.cooldown = new RetryCooldown<>(context.time());
    this.random = environment.entropy().stream("backups");
    this.task = BackgroundTask.onDemand("backup-writer", this::runOnce);
    backups.onChange(
        context.catalogue(),
        () -> {
          hasChanged.set(true);
          task.wake();
        });
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    boolean isDone = true;
    for (Backup backup : inProgress()) {
      if (!task.isStopped()) {
        isDone = false;
        if (isOrphaned(backup)) {
          backups.change(backup.id(), BackupWriter::abandoned);
        } else {
          attempt(backup);
        }
      }
    }

    if (!isDone) {
      task.wakeAfter(RETRY_DELAY);
    }
  }

  private List<Backup> inProgress() {
    return backups.inState(Backup.State.CREATING).stream()
        .filter(backup -> backup.moment() == null)
        .toList();
  }

  /// Whether the backup's table is gone, so that it can never finish. That happens when a process
  /// with a stale view adds a backup after the deletion has stopped waiting for backups.
  private boolean isOrphaned(Backup backup) {
    if (context.catalogue().owner(backup.table().id()) == null) {
      context.catalogue().refresh();
    }
    return context.catalogue().owner(backup.table().id()) == null;
  }

  private static Backup abandoned(Backup backup) {
    return backup.state() == Backup.State.CREATING ? backup.with(Backup.State.DELETED) : backup;
  }

  /// Tries to write the backup. A failure is logged and recorded in the backup's catalogue entry.
  private void attempt(Backup backup) {
    long startedAt = context.time().monotonicNanos();
    try {
      if (cooldown.isOver(backup.id())) {
        save(backup);
      }
    } catch (ApiException e) {
      cooldown.failed(backup.id(), startedAt, e);
    } catch (IOException e) {
      cooldown.failed(backup.id(), startedAt, e);
      String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (!backup.isStalled() && !task.isStopped()) {

        backups.change(backup.id(), now -> now.stalled(reason));
      }
    }
    cooldown
        .failure(backup.id())
        .ifPresent(
            e -> task.deferred("backup of table " + backup.table().name() + " is stalled", e));
  }

  /// Takes all snapshots before writing any, so that they are as close together in time as
  /// possible.
  private void save(Backup backup) throws IOException {
    Deque<Snapshot> snapshots = new ArrayDeque<>();
    Predicate<Partition> covered = backup.covered();
    try {
      for (StorageNode node : context.localNodes()) {
        for (StorageReplica replica : node.replicas()) {
          if (replica.partition().table() == backup.table().id()
              && replica.state().hasItems()
              && !covered.test(replica.partition())) {
            takeSnapshot(node, replica, snapshots);
          }
        }
      }
      BackupParts parts =
          new BackupParts(context, backup, random.nextInt(), task::isStopped, this::pace);
      while (!snapshots.isEmpty()) {
        try (Cursor cursor = snapshots.getFirst().cursor) {
          parts.write(snapshots.removeFirst().replica.partition(), cursor);
        }
      }
      parts.flush();
    } finally {
      snapshots.forEach(snapshot -> snapshot.cursor.close());
    }
  }

  /// Does not pause while another backup may be waiting, because that would delay its snapshots.
  private void pace(long bytes) throws IOException {
    if (hasChanged.getAndSet(false)) {
      try {
        hasSeveral = inProgress().size() > 1;
      } catch (ApiException _) {
        // The catalogue is unavailable, which is no reason to give up the partition.
        hasSeveral = true;
      }
    }
    if (!hasSeveral) {
      context.pace().onRead(bytes);
    }
  }

  /// Takes a snapshot. Holding the lease both before and after guarantees that it contains every
  /// acknowledged write.
  private static void takeSnapshot(
      StorageNode node, StorageReplica replica, Deque<Snapshot> snapshots) throws IOException {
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
