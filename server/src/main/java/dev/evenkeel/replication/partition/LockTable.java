package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.StoredKeys.Kind;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// An in-memory copy of a partition's transaction state: locks, commit markers and the epoch. It is
/// updated from the partition's commands, in step with the store. Accessed only on the serial
/// executor.
public final class LockTable {
  /// The owner of each lock, by the lock's stored key.
  private final Map<Bytes, Transaction> locks = new HashMap<>(0);

  /// The locks that each transaction holds.
  private final Map<TransactionId, Held> held = new TreeMap<>();

  private final Map<TransactionId, PendingTransaction> markers = new TreeMap<>();

  /// The transaction epoch; see [CommitMarker].
  private long epoch;

  /// The locks of one transaction, in the order in which they were acquired.
  private record Held(PendingTransaction since, Set<Bytes> keys) {}

  /// Loads a partition's transaction state from the store.
  public static LockTable load(ItemStore store, Partition partition) throws IOException {
    LockTable locks = new LockTable();
    List<StoredKeys.Range> ranges =
        List.of(
            PartitionKeys.locks(partition),
            StoredKeys.all(partition.group(), Kind.TRANSACTION_MARK),
            StoredKeys.all(partition.group(), Kind.TRANSACTION_EPOCH));
    for (StoredKeys.Range all : ranges) {
      try (Cursor cursor = store.scan(all.from(), all.to(), false)) {
        while (cursor.next()) {
          locks.put(cursor.key(), cursor.value());
        }
      }
    }
    return locks;
  }

  /// Loads the state of a partition that has applied nothing since the split that created it. A
  /// split waits until no transaction is pending, so a scan would find only the tombstones of the
  /// parent's locks, which may be very many.
  public static LockTable ofNewChild(ItemStore store, long group) throws IOException {
    LockTable locks = new LockTable();
    byte[] key = StoredKeys.transactionEpoch(group);
    byte[] epoch = store.get(key);
    if (epoch != null) {
      locks.put(key, epoch);
    }
    return locks;
  }

  LockTable copy() {
    LockTable copy = new LockTable();
    copy.locks.putAll(locks);
    held.forEach(
        (id, each) -> copy.held.put(id, new Held(each.since, new LinkedHashSet<>(each.keys))));
    copy.markers.putAll(markers);
    copy.epoch = epoch;
    return copy;
  }

  /// Whether the mutation leaves the transaction state unchanged.
  public static boolean isUntouchedBy(Command.Mutation mutation) {
    return switch (mutation) {
      case Command.Mutation.Put(var key, _) -> !isTransactionKey(key);
      case Command.Mutation.Delete(var key) -> !isTransactionKey(key);
      // Range deletions never cover transaction state.
      case Command.Mutation.DeleteRange _,
          Command.Mutation.RecordChange _,
          Command.Mutation.Stamp _,
          Command.Mutation.Digest _ ->
          true;
    };
  }

  private static boolean isTransactionKey(byte[] key) {
    return StoredKeys.isOf(Kind.LOCK, key)
        || StoredKeys.isOf(Kind.TRANSACTION_MARK, key)
        || StoredKeys.isOf(Kind.TRANSACTION_EPOCH, key);
  }

  public void apply(List<Command.Mutation> mutations) {
    for (Command.Mutation mutation : mutations) {
      switch (mutation) {
        case Command.Mutation.Put(var key, var value) -> put(key, value);
        case Command.Mutation.Delete(var key) -> remove(key);
        case Command.Mutation.DeleteRange _,
            Command.Mutation.RecordChange _,
            Command.Mutation.Stamp _,
            Command.Mutation.Digest _ -> {}
      }
    }
  }

  private void put(byte[] key, byte[] value) {
    if (StoredKeys.isOf(Kind.LOCK, key)) {
      LockRecord lock = LockRecord.decode(value);
      Bytes bytes = new Bytes(key);
      locks.put(bytes, lock.transaction());
      held.computeIfAbsent(
              lock.transaction().id(),
              _ -> new Held(toPending(lock, PendingTransaction.Kind.LOCKS), new LinkedHashSet<>()))
          .keys
          .add(bytes);
    } else if (StoredKeys.isOf(Kind.TRANSACTION_MARK, key)) {
      LockRecord marker = LockRecord.decode(value);
      markers.put(
          marker.transaction().id(), toPending(marker, PendingTransaction.Kind.COMMIT_MARKER));
    } else if (StoredKeys.isOf(Kind.TRANSACTION_EPOCH, key)) {
      epoch = ByteBuffer.wrap(value).getLong();
    }
  }

  private static PendingTransaction toPending(LockRecord record, PendingTransaction.Kind kind) {
    return new PendingTransaction(record.transaction(), record.sinceMicros(), kind);
  }

  private void remove(byte[] key) {
    if (StoredKeys.isOf(Kind.LOCK, key)) {
      Bytes bytes = new Bytes(key);
      Transaction owner = locks.remove(bytes);
      Held all = owner == null ? null : held.get(owner.id());
      if (owner != null && all != null) {
        all.keys.remove(bytes);
        if (all.keys.isEmpty()) {
          held.remove(owner.id());
        }
      }
    } else if (StoredKeys.isOf(Kind.TRANSACTION_MARK, key)) {
      markers.remove(TransactionId.read(ByteBuffer.wrap(key, Long.BYTES + 1, TransactionId.BYTES)));
    }
  }

  public boolean isEmpty() {
    return locks.isEmpty() && markers.isEmpty();
  }

  /// Whether a transaction has locked the item with this stored key.
  public boolean isLocked(byte[] item) {
    return !locks.isEmpty() && locks.containsKey(new Bytes(StoredKeys.lock(item)));
  }

  /// Returns the stored keys of a transaction's locks.
  Collection<byte[]> of(TransactionId transaction) {
    Held all = held.get(transaction);
    return all == null ? List.of() : all.keys.stream().map(Bytes::array).toList();
  }

  boolean hasMarker(TransactionId transaction) {
    return markers.containsKey(transaction);
  }

  long epoch() {
    return epoch;
  }

  /// Returns the transactions that have been pending since the given time or earlier.
  public List<PendingTransaction> before(long micros) {
    List<PendingTransaction> old = new ArrayList<>();
    for (Held each : held.values()) {
      if (each.since.sinceMicros() <= micros) {
        old.add(each.since);
      }
    }
    for (PendingTransaction marker : markers.values()) {
      if (marker.sinceMicros() <= micros) {
        old.add(marker);
      }
    }
    return old;
  }
}
