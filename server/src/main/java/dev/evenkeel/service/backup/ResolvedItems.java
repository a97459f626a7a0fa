package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.replication.replica.ArchivedLog;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A partition's items at a position, with the locked writes of the transactions that had committed
/// by then. Other partitions may already have applied their parts of those transactions.
final class ResolvedItems implements Cursor {
  private final Cursor items;
  private final NavigableMap<byte[], Optional<byte[]>> writes;

  /// Whether `items` is at an item that has not been passed on or replaced yet.
  private boolean hasItem;

  private boolean needsItem = true;
  private Map.@Nullable Entry<byte[], Optional<byte[]>> nextWrite;
  private byte[] key = new byte[0];
  private byte[] value = new byte[0];

  private ResolvedItems(Cursor items, NavigableMap<byte[], Optional<byte[]>> writes) {
    this.items = items;
    this.writes = writes;
    this.nextWrite = writes.firstEntry();
  }

  /// Takes ownership of the snapshot. Blocks.
  static Cursor of(ArchivedLog.Snapshot snapshot, Position position) throws IOException {
    try {
      NavigableMap<byte[], Optional<byte[]>> writes =
          position.committed().isEmpty()
              ? Collections.emptyNavigableMap()
              : OrphanedLocks.writes(snapshot.locks(), committedIn(position));
      Cursor items = snapshot.onlyItems();
      return writes.isEmpty() ? items : new ResolvedItems(items, writes);
    } catch (IOException | RuntimeException e) {
      snapshot.close();
      throw e;
    }
  }

  static Predicate<Transaction> committedIn(Position position) {
    Set<String> ids = new HashSet<>(position.committed());
    return transaction -> ids.contains(transaction.id().text());
  }

  @Override
  public boolean next() throws IOException {
    while (true) {
      hasItem = needsItem ? items.next() : hasItem;
      Map.@Nullable Entry<byte[], Optional<byte[]>> write = nextWrite;
      if (write == null && !hasItem) {
        needsItem = false;
        return false;
      }
      int order =
          write == null ? -1 : hasItem ? Arrays.compareUnsigned(items.key(), write.getKey()) : 1;
      needsItem = order <= 0;
      if (write == null || order < 0) {
        key = items.key();
        value = items.value();
        return true;
      }
      nextWrite = writes.higherEntry(write.getKey());
      if (write.getValue().isPresent()) {
        key = write.getKey();
        value = write.getValue().get();
        return true;
      }
    }
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public boolean isCutShort() {
    return false;
  }

  @Override
  public Lookup lookup(byte[] other) {
    throw new UnsupportedOperationException("a backup reads its items in order");
  }

  @Override
  public void rewind() {
    items.rewind();
    needsItem = true;
    nextWrite = writes.firstEntry();
  }

  @Override
  public void close() {
    items.close();
  }
}
