package dev.evenkeel.partition;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.codec.StoredKeys.Kind;
import dev.evenkeel.message.Transaction;
import dev.evenkeel.message.TransactionId;
import dev.evenkeel.message.Unsettled;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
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
public final class Locks {
  /// The owner of each lock, by the lock's stored key.
  private final Map<Bytes, Transaction> locks = new HashMap<>(0);

  /// The locks that each transaction holds.
  private final Map<TransactionId, Held> held = new TreeMap<>();

  private final Map<TransactionId, Unsettled> marks = new TreeMap<>();

  /// The transaction epoch; see [Mark].
  private long epoch;

  /// The locks of one transaction, in the order in which they were acquired.
  private record Held(Unsettled since, Set<Bytes> keys) {}

  /// Loads a partition's transaction state from the store.
  public static Locks load(ItemStore store, Partition partition) throws IOException {
    Locks locks = new Locks();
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

  Locks copy() {
    Locks copy = new Locks();
    copy.locks.putAll(locks);
    held.forEach(
        (id, each) -> copy.held.put(id, new Held(each.since, new LinkedHashSet<>(each.keys))));
    copy.marks.putAll(marks);
    copy.epoch = epoch;
    return copy;
  }

  /// Whether the mutation leaves the transaction state unchanged.
  public static boolean isUntouchedBy(Command.Mutation mutation) {
    return switch (mutation) {
      case Command.Mutation.Put(var key, _) -> !isOurs(key);
      case Command.Mutation.Delete(var key) -> !isOurs(key);
      // Range deletions never cover transaction state.
      case Command.Mutation.DeleteRange _, Command.Mutation.Note _, Command.Mutation.Stamp _ ->
          true;
    };
  }

  private static boolean isOurs(byte[] key) {
    return StoredKeys.isOf(Kind.LOCK, key)
        || StoredKeys.isOf(Kind.TRANSACTION_MARK, key)
        || StoredKeys.isOf(Kind.TRANSACTION_EPOCH, key);
  }

  public void follow(List<Command.Mutation> mutations) {
    for (Command.Mutation mutation : mutations) {
      switch (mutation) {
        case Command.Mutation.Put(var key, var value) -> put(key, value);
        case Command.Mutation.Delete(var key) -> remove(key);
        case Command.Mutation.DeleteRange _, Command.Mutation.Note _, Command.Mutation.Stamp _ -> {}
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
              _ -> new Held(unsettled(lock, Unsettled.Kind.LOCKS), new LinkedHashSet<>()))
          .keys
          .add(bytes);
    } else if (StoredKeys.isOf(Kind.TRANSACTION_MARK, key)) {
      LockRecord mark = LockRecord.decode(value);
      marks.put(mark.transaction().id(), unsettled(mark, Unsettled.Kind.MARK));
    } else if (StoredKeys.isOf(Kind.TRANSACTION_EPOCH, key)) {
      epoch = ByteBuffer.wrap(value).getLong();
    }
  }

  private static Unsettled unsettled(LockRecord record, Unsettled.Kind kind) {
    return new Unsettled(record.transaction(), record.sinceMicros(), kind);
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
      marks.remove(TransactionId.read(ByteBuffer.wrap(key, Long.BYTES + 1, TransactionId.BYTES)));
    }
  }

  public boolean isEmpty() {
    return locks.isEmpty() && marks.isEmpty();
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

  boolean isMarked(TransactionId transaction) {
    return marks.containsKey(transaction);
  }

  long epoch() {
    return epoch;
  }

  /// Returns the transactions that have been pending since the given time or earlier.
  public List<Unsettled> before(long micros) {
    List<Unsettled> old = new ArrayList<>();
    for (Held each : held.values()) {
      if (each.since.sinceMicros() <= micros) {
        old.add(each.since);
      }
    }
    for (Unsettled mark : marks.values()) {
      if (mark.sinceMicros() <= micros) {
        old.add(mark);
      }
    }
    return old;
  }
}
