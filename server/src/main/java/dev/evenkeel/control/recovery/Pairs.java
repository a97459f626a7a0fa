package dev.evenkeel.control.recovery;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/// Bulk operations on the keys and values of a store. Methods block.
final class Pairs {
  private static final int BATCH_BYTES = 1 << 20;

  private Pairs() {}

  interface Visitor {
    void visit(byte[] key, byte[] value) throws IOException;
  }

  static void forEach(ItemStore store, StoredKeys.Range range, Visitor visitor) throws IOException {
    try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
      while (cursor.next()) {
        visitor.visit(cursor.key(), cursor.value());
      }
    }
  }

  static void put(ItemStore store, byte[] key, byte[] value) throws IOException {
    ScratchStore.put(store, List.of(key, value));
  }

  static void delete(ItemStore store, byte[] key) throws IOException {
    try (Batch batch = store.batch()) {
      batch.delete(key);
      store.writeBlocking(batch);
    }
  }

  /// @param rename returns the key under which a value is stored in the target
  static void copy(
      ItemStore from, StoredKeys.Range range, ItemStore to, UnaryOperator<byte[]> rename)
      throws IOException {
    try (Cursor cursor = from.scanOnce(range.from(), range.to());
        Batch batch = to.batch()) {
      long bytes = 0;
      while (cursor.next()) {
        byte[] key = rename.apply(cursor.key());
        byte[] value = cursor.value();
        batch.put(key, value);
        bytes += (long) key.length + value.length;
        if (bytes >= BATCH_BYTES) {
          to.writeBlocking(batch);
          batch.clear();
          bytes = 0;
        }
      }
      to.writeBlocking(batch);
    }
  }

  /// Skips empty ranges, because each range deletion slows down later scans.
  static void clear(ItemStore store, List<StoredKeys.Range> ranges) throws IOException {
    try (Batch batch = store.batch()) {
      for (StoredKeys.Range range : ranges) {
        try (Cursor cursor = store.scan(range.from(), range.to(), false)) {
          if (cursor.next()) {
            batch.deleteRange(range.from(), range.to());
          }
        }
      }
      store.writeBlocking(batch);
    }
  }
}
