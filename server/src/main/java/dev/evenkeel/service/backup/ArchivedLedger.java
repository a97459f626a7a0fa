package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.LedgerRecord;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.service.archive.ArchiveReader;
import dev.evenkeel.service.archive.Coverage;
import dev.evenkeel.service.archive.PartitionRebuilder;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.service.transaction.LedgerOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The transaction ledger at a restore's cut, or slightly after its time. Its partitions are
/// rebuilt from the archive on demand. Blocks. Thread-safe.
final class ArchivedLedger implements AutoCloseable {
  private static final int ENTRIES_PER_BATCH = 1_000;

  private final long micros;
  private final @Nullable LogCut cut;
  private final ScratchStore.Opener stores;
  private final Partitioning ledger;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  /// The partitions whose entries have been copied to `entries`.
  private final List<Partition> rebuilt = new ArrayList<>();

  private @Nullable ScratchStore entries;

  ArchivedLedger(Backup.Moment moment, ScratchStore.Opener stores) {
    this.ledger = LedgerRecord.after(moment.ledger(), moment.ledgerSplits());
    this.micros = moment.micros();
    this.cut = moment.cut();
    this.stores = stores;
  }

  /// Whether the transaction had committed by the target time.
  boolean hasCommitted(ArchiveReader reader, Transaction transaction) throws IOException {
    lock.lock();
    try {
      return lookUp(reader, transaction);
    } finally {
      lock.unlock();
    }
  }

  private boolean lookUp(ArchiveReader reader, Transaction transaction) throws IOException {
    if (entries == null) {
      entries = stores.open();
    }
    ItemStore all = entries.store();
    byte[] key = StoredKeys.item(ReservedGroups.LEDGER, new S(transaction.ledgerKey()), null);
    if (rebuilt.stream().noneMatch(partition -> PartitionKeys.isIn(partition, key))) {
      rebuilder(reader)
          .rebuild(
              partition -> PartitionKeys.isIn(partition, key),
              (store, partition) -> copy(store, partition, all));
    }
    byte @Nullable [] entry = all.get(key);
    return LedgerOutcome.isCommittedBy(
        cut == null ? micros : cut.commitMicros(),
        transaction,
        entry == null ? null : BinaryItem.parse(entry));
  }

  /// The cut of a deleted table has no positions in the ledger.
  private PartitionRebuilder rebuilder(ArchiveReader reader) {
    return cut != null && cut.slots().keySet().stream().anyMatch(ReservedGroups::has)
        ? new PartitionRebuilder(reader, ledger, LogCut.at(cut.slots()), stores)
        : new PartitionRebuilder(reader, ledger, micros + Coverage.LEDGER_LOOKAHEAD, stores);
  }

  private void copy(ItemStore from, Partition partition, ItemStore to) throws IOException {
    StoredKeys.Range items = PartitionKeys.items(partition);
    try (Cursor cursor = from.scanOnce(items.from(), items.to());
        Batch batch = to.batch()) {
      while (cursor.next()) {
        batch.put(cursor.key(), cursor.value());
        if (batch.changes() == ENTRIES_PER_BATCH) {
          to.writeBlocking(batch);
          batch.clear();
        }
      }
      to.writeBlocking(batch);
    }
    rebuilt.add(partition);
  }

  @Override
  public void close() {
    if (entries != null) {
      entries.close();
    }
  }
}
