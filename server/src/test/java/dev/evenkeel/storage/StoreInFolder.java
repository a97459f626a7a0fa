package dev.evenkeel.storage;

import java.io.IOException;
import java.nio.file.Path;

/// Opens on-disk stores for tests.
public final class StoreInFolder {
  /// Shared by all stores opened through this class, and released when the test process exits.
  private static final StoreMemory MEMORY = StoreMemory.of(64 << 20);

  private StoreInFolder() {}

  public static ItemStore open(Path folder) throws IOException {
    return open(RocksSettings.of(folder));
  }

  static RocksItemStore open(RocksSettings settings) throws IOException {
    return RocksItemStore.open(settings, MEMORY, _ -> {});
  }
}
