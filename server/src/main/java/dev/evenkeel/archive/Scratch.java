package dev.evenkeel.archive;

import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.MemoryItemStore;
import java.io.IOException;

/// A temporary item store. Its contents are deleted when it is closed.
public interface Scratch extends AutoCloseable {
  ItemStore store();

  @Override
  void close();

  /// Returns a scratch store that keeps all its data in memory.
  static Scratch inMemory() {
    ItemStore store = MemoryItemStore.create();
    return new Scratch() {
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
    Scratch open() throws IOException;
  }
}
