package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Resolves transaction locks in a partition that was rebuilt from the archive. No coordinator will
/// finish these transactions, so the caller supplies their outcomes.
public final class OrphanedLocks {
  private OrphanedLocks() {}

  /// Returns the transactions that hold locks in the partition. Blocks on disk I/O.
  public static Set<Transaction> transactions(ItemStore store, Partition partition)
      throws IOException {
    Set<Transaction> found = new LinkedHashSet<>();
    StoredKeys.Range locks = PartitionKeys.locks(partition);
    try (Cursor cursor = store.scan(locks.from(), locks.to(), false)) {
      while (cursor.next()) {
        found.add(LockRecord.decode(cursor.value()).transaction());
      }
    }
    return found;
  }

  /// Applies the locked writes of committed transactions and ignores the others. Only the items are
  /// updated, not the state derived from them. Blocks on disk I/O.
  public static void resolve(
      ItemStore store, Partition partition, Predicate<Transaction> isCommitted) throws IOException {
    StoredKeys.Range locks = PartitionKeys.locks(partition);
    try (Cursor cursor = store.scan(locks.from(), locks.to(), false);
        Batch batch = store.batch()) {
      while (cursor.next()) {
        LockRecord lock = LockRecord.decode(cursor.value());
        ItemWrite write = lock.write();
        if (write != null && isCommitted.test(lock.transaction())) {
          byte[] key = StoredKeys.locked(cursor.key());
          switch (write.change()) {
            case ItemWrite.Change.Put(var item) -> batch.put(key, item.bytes());
            case ItemWrite.Change.Delete _ -> batch.delete(key);
            case ItemWrite.Change.Check _ -> {}
            default -> throw new IllegalStateException("a lock must hold a put, delete or check");
          }
        }
      }
      store.writeBlocking(batch);
    }
  }

  /// Returns the transaction that holds a lock, given the lock's stored value.
  public static Transaction owner(byte[] lock) {
    return LockRecord.decode(lock).transaction();
  }
}
