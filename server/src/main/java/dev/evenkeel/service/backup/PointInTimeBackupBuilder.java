package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.Coverage;
import dev.evenkeel.service.archive.PartitionRebuilder;
import dev.evenkeel.service.archive.RegionArchive;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Builds a backup of a table as of a point in time from the archived log. Blocks.
final class PointInTimeBackupBuilder implements AutoCloseable {
  private final ArchiveContext context;
  private final Backup backup;
  private final long micros;
  private final Coverage coverage;
  private final ArchivedLedger ledger;
  private final Predicate<Partition> covered;
  private final BackupParts parts;

  /// See [BackupParts] for `nonce` and `isClosed`.
  PointInTimeBackupBuilder(
      ArchiveContext context, Backup backup, int nonce, BooleanSupplier isClosed)
      throws IOException {
    Backup.Moment moment = Objects.requireNonNull(backup.moment());
    this.context = context;
    this.backup = backup;
    this.micros = moment.micros();
    this.coverage = new Coverage(new RegionArchive(context.archive().objects(), moment.region()));
    this.ledger = new ArchivedLedger(coverage, moment, context.stores());
    this.covered = backup.covered();
    this.parts = new BackupParts(context, backup, nonce, isClosed);
  }

  /// Rebuilds and saves the partitions that the backup does not contain yet.
  ///
  /// @throws IOException if required data is missing from the archive, possibly only temporarily
  void run() throws IOException {
    new PartitionRebuilder(
            coverage, backup.table().schema().partitioning(), micros, context.stores())
        .rebuildAll(this::save);
    parts.flush();
  }

  private void save(ItemStore store, Partition partition) throws IOException {
    if (covered.test(partition)) {
      return;
    }
    Map<Transaction, Boolean> outcomes = outcomes(store, partition);
    OrphanedLocks.resolve(store, partition, outcomes::get);
    StoredKeys.Range items = PartitionKeys.items(partition);
    try (Cursor cursor = store.scanOnce(items.from(), items.to())) {
      parts.write(partition, cursor);
    }
  }

  private Map<Transaction, Boolean> outcomes(ItemStore store, Partition partition)
      throws IOException {
    Map<Transaction, Boolean> outcomes = new HashMap<>();
    for (Transaction transaction : OrphanedLocks.transactions(store, partition)) {
      outcomes.put(transaction, ledger.hasCommitted(transaction));
    }
    return outcomes;
  }

  @Override
  public void close() {
    ledger.close();
  }
}
