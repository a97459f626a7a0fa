package dev.evenkeel.engine.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// A batch held in RocksDB's native memory.
final class RocksBatch implements Batch {
  private final WriteBatch changes = new WriteBatch();
  private final List<KeyRange> keys = new ArrayList<>();
  private final List<KeyRange> deletedRanges = new ArrayList<>();

  /// Returns the keys that each change affects.
  List<KeyRange> keys() {
    return keys;
  }

  List<KeyRange> deletedRanges() {
    return deletedRanges;
  }

  WriteBatch changesForWrite() {
    return changes;
  }

  @Override
  public void put(byte[] key, byte[] value) {
    try {
      changes.put(key, value);
      keys.add(KeyRange.closed(key, key));
    } catch (RocksDBException e) {
      throw rejected(e);
    }
  }

  @Override
  public void delete(byte[] key) {
    try {
      changes.delete(key);
      keys.add(KeyRange.closed(key, key));
    } catch (RocksDBException e) {
      throw rejected(e);
    }
  }

  @Override
  public void deleteRange(byte[] from, byte[] to) {
    if (Arrays.compareUnsigned(from, to) >= 0) {
      return;
    }
    try {
      changes.deleteRange(from, to);
      keys.add(new KeyRange(from, to));
      deletedRanges.add(keys.getLast());
    } catch (RocksDBException e) {
      throw rejected(e);
    }
  }

  @Override
  public int changes() {
    return changes.count();
  }

  @Override
  public void clear() {
    changes.clear();
    keys.clear();
    deletedRanges.clear();
  }

  @Override
  public void close() {
    changes.close();
  }

  /// A batch is only a memory buffer, so it rejects a change only because of a bug, such as a batch
  /// over 4 GB.
  private static IllegalStateException rejected(RocksDBException cause) {
    return new IllegalStateException("cannot add a change to the batch", cause);
  }
}
