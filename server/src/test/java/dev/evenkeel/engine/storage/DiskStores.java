package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.nio.file.Path;

/// Opens on-disk stores for tests.
public final class DiskStores {
  /// Shared by all stores opened through this class, and released when the test process exits.
  private static final StoreMemory MEMORY = StoreMemory.of(64 << 20);

  private DiskStores() {}

  public static ItemStore open(Path directory) throws IOException {
    return open(RocksSettings.of(directory));
  }

  static RocksItemStore open(RocksSettings settings) throws IOException {
    return RocksItemStore.open(settings, MEMORY, _ -> {});
  }
}
