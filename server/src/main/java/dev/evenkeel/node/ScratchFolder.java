package dev.evenkeel.node;

import dev.evenkeel.archive.Scratch;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.RocksItemStore;
import dev.evenkeel.storage.RocksSettings;
import dev.evenkeel.storage.StoreMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Opens temporary on-disk stores, each in a directory that is deleted when the store closes.
/// Leftovers of a crashed process are deleted on the next start.
final class ScratchFolder implements Scratch.Opener {
  static final String NAME = "restoring";

  /// Memory budget per store. It can be small because a store is only used for one long scan.
  private static final long MEMORY_BYTES = 64L << 20;

  /// Kept small because a scratch store fills faster than it flushes, so all its memtables are
  /// full.
  private static final long MEMTABLE_BYTES = 8L << 20;

  private final Path root;
  private final AtomicInteger opened = new AtomicInteger();

  /// Deletes any leftover scratch stores.
  ///
  /// @param home the process's data directory
  ScratchFolder(Path home) throws IOException {
    this.root = home.resolve(NAME);
    delete(root);
  }

  @Override
  public Scratch open() throws IOException {
    Path folder = root.resolve(Integer.toString(opened.incrementAndGet()));
    Files.createDirectories(folder);
    StoreMemory memory = StoreMemory.of(MEMORY_BYTES);
    RocksItemStore store =
        RocksItemStore.open(
            RocksSettings.of(folder).withMemtableBytes(MEMTABLE_BYTES), memory, _ -> {});
    return new Scratch() {
      @Override
      public ItemStore store() {
        return store;
      }

      @Override
      public void close() {
        store.retire();
        store.close();
        memory.close();
        try {
          delete(folder);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
