package dev.evenkeel.node.directory;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.runtime.GradualFiles;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/// Opens temporary on-disk stores, each in a directory that is deleted when the store closes.
/// Leftovers of a crashed process are deleted on the next start.
public final class ScratchDirectory implements ScratchStore.Opener {
  public static final String NAME = "restoring";

  private static final System.Logger LOGGER = System.getLogger(ScratchDirectory.class.getName());

  /// Memory budget per store. It can be small because a store is only used for one long scan.
  private static final long MEMORY_BYTES = 64L << 20;

  /// Kept small because a scratch store fills faster than it flushes, so all its memtables are
  /// full.
  private static final long MEMTABLE_BYTES = 8L << 20;

  /// More than the store's compactions replace.
  private static final long DELETED_BYTES_PER_SECOND = 200L << 20;

  private final Path root;
  private final AtomicInteger opened = new AtomicInteger();

  /// Deletes any leftover scratch stores.
  ///
  /// @param dataDirectory the process's data directory
  public ScratchDirectory(Path dataDirectory) throws IOException {
    this.root = dataDirectory.resolve(NAME);
    DirectoryTrees.delete(root);
  }

  @Override
  public ScratchStore open() throws IOException {
    Path directory = root.resolve(Integer.toString(opened.incrementAndGet()));
    Files.createDirectories(directory);
    StoreMemory memory = StoreMemory.of(MEMORY_BYTES);
    RocksItemStore store;
    try {
      store =
          RocksItemStore.open(
              RocksSettings.of(directory).withMemtableBytes(MEMTABLE_BYTES), memory, _ -> {});
    } catch (IOException e) {
      release(directory, memory);
      throw e;
    }
    store.limitDeletions(DELETED_BYTES_PER_SECOND);
    return new ScratchStore() {
      @Override
      public ItemStore store() {
        return store;
      }

      @Override
      public void close() {
        store.retire();
        store.close();
        release(directory, memory);
      }
    };
  }

  private static void release(Path directory, StoreMemory memory) {
    memory.close();
    try {
      DirectoryTrees.delete(directory, GradualFiles::truncateAndDelete);
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          directory + " cannot be deleted and remains until the next start: " + e);
    }
  }
}
