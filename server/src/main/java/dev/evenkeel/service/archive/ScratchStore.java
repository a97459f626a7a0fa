package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import java.io.IOException;

/// A temporary item store. Its contents are deleted when it is closed.
public interface ScratchStore extends AutoCloseable {
  ItemStore store();

  @Override
  void close();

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
