package dev.evenkeel.engine.storage;

import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// A batch held in RocksDB's native memory.
final class RocksBatch implements Batch {
  private final WriteBatch changes = new WriteBatch();

  WriteBatch changesForWrite() {
    return changes;
  }

  @Override
  public void put(byte[] key, byte[] value) {
    try {
      changes.put(key, value);
    } catch (RocksDBException e) {
      throw rejected(e);
    }
  }

  @Override
  public void delete(byte[] key) {
    try {
      changes.delete(key);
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
