package dev.evenkeel.archive;

import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.Transaction;
import dev.evenkeel.model.AttributeValue.S;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.partition.Leavings;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.transaction.Happened;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Builds a backup of a table as of a point in time from the archived log. Blocks.
final class Recovery implements AutoCloseable {
  private final ArchiveParts parts;
  private final Backup backup;
  private final long micros;
  private final Coverage coverage;
  private final Partitioning ledgers;
  private final int chance;
  private final BooleanSupplier isClosed;

  /// Ledger partitions, rebuilt on demand as of slightly after the target time.
  private final Map<Long, Scratch> ledger = new HashMap<>();

  /// See [Pieces#save] for `nonce` and `isClosed`.
  Recovery(ArchiveParts parts, Backup backup, int chance, BooleanSupplier isClosed)
      throws IOException {
    Backup.Moment moment = Objects.requireNonNull(backup.moment());
    this.parts = parts;
    this.backup = backup;
    this.micros = moment.micros();
    this.ledgers = new Partitioning(ReservedGroups.LEDGER, moment.ledger());
    this.coverage = new Coverage(new RegionArchive(parts.archive().objects(), moment.region()));
    this.chance = chance;
    this.isClosed = isClosed;
  }

  /// Rebuilds and saves the partitions that the backup does not contain yet.
  ///
  /// @throws IOException if required data is missing from the archive, possibly only temporarily
  void run() throws IOException {
    new Rebuild(coverage, backup.table().schema().partitioning(), micros, parts.stores())
        .all(this::save);
  }

  private void save(ItemStore store, Partition partition) throws IOException {
    if (backup.covers(partition)) {
      return;
    }
    Map<Transaction, Boolean> outcomes = outcomes(store, partition);
    Leavings.settle(store, partition, outcomes::get);
    StoredKeys.Range items = PartitionKeys.items(partition);
    try (Cursor cursor = store.scanOnce(items.from(), items.to())) {
      Pieces.save(parts, backup, partition, cursor, chance, isClosed);
    }
  }

  private Map<Transaction, Boolean> outcomes(ItemStore store, Partition partition)
      throws IOException {
    Map<Transaction, Boolean> outcomes = new HashMap<>();
    for (Transaction transaction : Leavings.transactions(store, partition)) {
      outcomes.put(transaction, hasHappened(transaction));
    }
    return outcomes;
  }

  /// Whether the transaction committed according to the ledger, which is authoritative for all
  /// partitions.
  private boolean hasHappened(Transaction transaction) throws IOException {
    byte[] key = StoredKeys.item(ledgers.table(), new S(transaction.ledgerKey()), null);
    long group = PartitionKeys.group(ledgers, key);
    @Nullable Scratch known = ledger.get(group);
    if (known == null) {
      known = parts.stores().open();
      ledger.put(group, known);
      Partition partition = Objects.requireNonNull(ledgers.find(group));
      new Rebuild(coverage, ledgers, micros + Coverage.DECIDED_WITHIN, parts.stores())
          .fill(partition, known.store());
    }
    byte @Nullable [] entry = known.store().get(key);
    return Happened.by(micros, transaction, entry == null ? null : BinaryItem.parse(entry));
  }

  @Override
  public void close() {
    ledger.values().forEach(Scratch::close);
  }
}
