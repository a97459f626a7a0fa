package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A scratch store that starts in memory, and moves to disk before it grows large.
///
/// Opening a store on disk costs more than rebuilding a small partition. But nothing tells a
/// partition's size in advance, because its stream records and index entries can be far larger than
/// its items. Only the bytes that are really loaded therefore decide. Not thread-safe.
final class SpillingStore implements ScratchStore {
  private static final long MEMORY_BYTES_MAX = 2L << 20;

  /// Sorts after every stored key.
  private static final byte[] END = {(byte) 0xff};

  private final Opener disk;
  private ScratchStore current = ScratchStore.inMemory();
  private boolean isSpilled;

  SpillingStore(Opener disk) {
    this.disk = disk;
  }

  /// Returns the store that has the data now. [#withRoomFor] may replace it.
  @Override
  public ItemStore store() {
    return current.store();
  }

  /// Returns the store to which that many more bytes may be written. May block.
  ItemStore withRoomFor(long bytes) throws IOException {
    if (!isSpilled && store().gauges().memtableBytes() + bytes > MEMORY_BYTES_MAX) {
      ScratchStore next = disk.open();
      try (ScratchStore memory = current) {
        current = next;
        isSpilled = true;
        copy(memory.store(), next.store());
      }
    }
    return store();
  }

  private static void copy(ItemStore from, ItemStore to) throws IOException {
    List<byte[]> pairs = new ArrayList<>();
    try (Cursor cursor = from.scanOnce(new byte[0], END)) {
      while (cursor.next()) {
        pairs.addAll(List.of(cursor.key(), cursor.value()));
      }
    }
    ScratchStore.put(to, pairs);
  }

  @Override
  public void close() {
    current.close();
  }
}
