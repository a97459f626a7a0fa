package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import java.io.IOException;
import java.util.List;

/// A temporary item store. Its contents are deleted when it is closed.
public interface ScratchStore extends AutoCloseable {
  ItemStore store();

  @Override
  void close();

  /// Writes a list of alternating keys and values.
  static void put(ItemStore store, List<byte[]> pairs) throws IOException {
    try (Batch batch = store.batch()) {
      for (int i = 0; i < pairs.size(); i += 2) {
        batch.put(pairs.get(i), pairs.get(i + 1));
      }
      store.writeBlocking(batch);
    }
  }

  /// Returns a scratch store that keeps all its data in memory.
  static ScratchStore inMemory() {
    ItemStore store = MemoryItemStore.create();
    return new ScratchStore() {
      @Override
      public ItemStore store() {
        return store;
      }

      @Override
      public void close() {
        store.close();
      }
    };
  }

  /// Creates empty scratch stores.
  @FunctionalInterface
  interface Opener {
    ScratchStore open() throws IOException;
  }
}
