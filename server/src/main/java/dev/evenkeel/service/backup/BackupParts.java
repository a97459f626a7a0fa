package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.Progress;
import dev.evenkeel.service.archive.RegionArchive;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Writes partitions to a backup. Adds them to its record in batches, because each change of the
/// record takes time proportional to the number of parts. Blocks. Not thread-safe.
final class BackupParts {
  private static final Duration BATCH_TIME = Duration.ofSeconds(1);

  /// The record's item holds a batch until its next change moves the parts into pages.
  private static final int BATCH_BYTES_MAX = 50_000;

  private final ArchiveContext context;
  private final Backup backup;
  private final int nonce;
  private final BooleanSupplier isClosed;
  private final Progress progress;
  private final List<Backup.Part> batch = new ArrayList<>();
  private long batchBytes;
  private long flushedAt;

  /// @param nonce a random number that distinguishes this attempt from those of crashed nodes
  /// @param isClosed whether the write should be aborted
  BackupParts(
      ArchiveContext context,
      Backup backup,
      int nonce,
      BooleanSupplier isClosed,
      Progress progress) {
    this.context = context;
    this.backup = backup;
    this.nonce = nonce;
    this.isClosed = isClosed;
    this.progress = progress;
    this.flushedAt = context.environment().clock().monotonicNanos();
  }

  /// @param items a cursor over the items of a partition that was rebuilt from the archive
  void write(Partition partition, Cursor items) throws IOException {
    write(partition, 0, items, () -> true);
  }

  /// @param items a cursor over the leader's stored items
  void write(StorageReplica leader, Partition partition, Cursor items) throws IOException {
    write(partition, leader.route().leader(), items, () -> true);
  }

  /// Writes a partition, but waits while the jobs are paused.
  ///
  /// @param node the node whose replica has the items, or 0
  /// @param mustContinue whether the cursor must be closed soon
  void write(Partition partition, long node, Cursor items, BooleanSupplier mustContinue)
      throws IOException {
    String directory =
        RegionArchive.backupDirectory(backup)
            + Backup.Part.name(partition, NodeIdentity.node(node), nonce);
    try (JobMeters.Meter meter = context.scheduler().meters().open(backup.id())) {
      Progress paced =
          bytes -> {
            context.backupPace().awaitResume(mustContinue);
            meter.add(bytes);
            onRead(bytes);
          };
      batch.add(
          BackupChunks.write(context.archive().objects(), directory, partition, items, paced));
    }
    batchBytes += BackupStore.partBytes(partition);
    if (batchBytes >= BATCH_BYTES_MAX
        || context.environment().clock().monotonicNanos() - flushedAt >= BATCH_TIME.toNanos()) {
      flush();
    }
  }

  private void onRead(long bytes) throws IOException {
    if (isClosed.getAsBoolean()) {
      throw new IOException("the node is shutting down");
    }
    progress.onRead(bytes);
  }

  /// Adds the written parts to the record. Discards a part if the backup was deleted or another
  /// node added the partition first.
  void flush() throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    @Nullable Backup after = context.backups().change(backup.id(), now -> now.plus(batch));
    Set<String> kept = new HashSet<>();
    if (after != null) {
      after.parts().forEach(part -> kept.add(part.prefix()));
    }
    for (Backup.Part part : batch) {
      if (!kept.contains(part.prefix())) {
        context.objects().deleteAll(part.prefix() + "/");
      }
    }
    batch.clear();
    batchBytes = 0;
    flushedAt = context.environment().clock().monotonicNanos();
  }
}
