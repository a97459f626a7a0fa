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

/// Stores that are used for a while, each in a folder that goes with it. What a process left that
/// died is deleted by the next.
final class ScratchFolder implements Scratch.Opener {
  static final String NAME = "restoring";

  /// Of each store: what it is used for is one long scan.
  private static final long MEMORY_BYTES = 64L << 20;

  /// It is filled faster than it is written out, so all its tables in memory are full.
  private static final long MEMTABLE_BYTES = 8L << 20;

  private final Path root;
  private final AtomicInteger opened = new AtomicInteger();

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
