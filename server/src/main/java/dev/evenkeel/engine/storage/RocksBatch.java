package dev.evenkeel.engine.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// A batch held in RocksDB's native memory.
final class RocksBatch implements Batch {
  private final WriteBatch changes = new WriteBatch();
  private final List<KeyRange> keys = new ArrayList<>();

  /// The new value of each changed key, or null if it is deleted, in the order of `keys`.
  private final List<byte @Nullable []> values = new ArrayList<>();

  private final List<KeyRange> deletedRanges = new ArrayList<>();

  /// Returns the keys that each change affects.
  List<KeyRange> keys() {
    return keys;
  }

  List<KeyRange> deletedRanges() {
    return deletedRanges;
  }

  /// Adds the changes to a map. The batch must not delete a range.
  void copyTo(Map<byte[], Lookup> target) {
    for (int i = 0; i < values.size(); i++) {
      byte @Nullable [] value = values.get(i);
      target.put(keys.get(i).from(), value == null ? Lookup.ABSENT : new Lookup.Found(value));
    }
  }

  WriteBatch changesForWrite() {
    return changes;
  }

  @Override
  public void put(byte[] key, byte[] value) {
    try {
      changes.put(key, value);
      values.add(value);
      keys.add(KeyRange.closed(key, key));
    } catch (RocksDBException e) {
      throw rejected(e);
    }
  }

  @Override
  public void delete(byte[] key) {
    try {
      changes.delete(key);
      values.add(null);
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
    values.clear();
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
