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
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Resolves transaction locks in a partition that was rebuilt from the archive. No coordinator will
/// finish these transactions, so the caller supplies their outcomes.
public final class OrphanedLocks {
  private OrphanedLocks() {}

  /// Returns the transactions that hold locks in the partition. Blocks on disk I/O.
  public static Set<Transaction> transactions(ItemStore store, Partition partition)
      throws IOException {
    StoredKeys.Range range = PartitionKeys.locks(partition);
    try (Cursor locks = store.scan(range.from(), range.to(), false)) {
      return transactions(locks);
    }
  }

  /// Returns the transactions that hold the locks, and rewinds the cursor. Blocks on disk I/O.
  public static Set<Transaction> transactions(Cursor locks) throws IOException {
    Set<Transaction> found = new LinkedHashSet<>();
    while (locks.next()) {
      found.add(LockRecord.decode(locks.value()).transaction());
    }
    locks.rewind();
    return found;
  }

  /// Applies the locked writes of committed transactions and ignores the others. Only the items are
  /// updated, not the state derived from them. Blocks on disk I/O.
  public static void resolve(
      ItemStore store, Partition partition, Predicate<Transaction> isCommitted) throws IOException {
    StoredKeys.Range range = PartitionKeys.locks(partition);
    try (Cursor locks = store.scan(range.from(), range.to(), false);
        Batch batch = store.batch()) {
      writes(locks, isCommitted)
          .forEach((key, item) ->
              item.ifPresentOrElse(value -> batch.put(key, value), () -> batch.delete(key)));
      store.writeBlocking(batch);
    }
  }

  /// Returns the items that committed transactions will write, by stored key. An item that they
  /// delete is empty. Blocks on disk I/O.
  public static NavigableMap<byte[], Optional<byte[]>> writes(
      Cursor locks, Predicate<Transaction> isCommitted) throws IOException {
    NavigableMap<byte[], Optional<byte[]>> writes = new TreeMap<>(Arrays::compareUnsigned);
    while (locks.next()) {
      LockRecord lock = LockRecord.decode(locks.value());
      ItemWrite write = lock.write();
      if (write != null && isCommitted.test(lock.transaction())) {
        byte[] key = StoredKeys.locked(locks.key());
        switch (write.change()) {
          case ItemWrite.Change.Put(var item) -> writes.put(key, Optional.of(item.bytes()));
          case ItemWrite.Change.Delete _ -> writes.put(key, Optional.empty());
          case ItemWrite.Change.Check _ -> {}
          default -> throw new IllegalStateException("a lock must hold a put, delete or check");
        }
      }
    }
    return writes;
  }

  /// Returns the transaction that holds a lock, given the lock's stored value.
  public static Transaction owner(byte[] lock) {
    return LockRecord.decode(lock).transaction();
  }
}
