package dev.evenkeel.node;

import dev.evenkeel.runtime.DurableFolders;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.RocksItemStore;
import dev.evenkeel.storage.RocksSettings;
import dev.evenkeel.storage.StoppedStoreException;
import dev.evenkeel.storage.StoreMemory;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.wal.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Opens a node's store directory. Never creates a new store in place of one that existed before.
final class StoreFolder {
  static final String NAME = "store";

  private StoreFolder() {}

  /// Returns the memory budget shared by all stores in this process. It equals the maximum heap
  /// size, so that one setting determines the size of the process.
  static StoreMemory memory() {
    return StoreMemory.of(Runtime.getRuntime().maxMemory());
  }

  /// Opens the node's store.
  ///
  /// @param home the node's directory, which contains the store
  /// @param stopped see [DamagedDirectory#open]
  /// @throws IOException if a previously initialized store is missing or the store cannot be opened
  static ItemStore open(
      NodeFile node,
      DamagedDirectory home,
      StoreMemory memory,
      Consumer<StoppedStoreException> stopped)
      throws IOException {
    Path folder = home.path().resolve(NAME);
    RocksSettings settings = RocksSettings.of(folder);
    if (node.expected() == Expected.NOTHING) {
      ItemStore store = home.open(settings, memory, stopped);
      DurableFolders.sync(folder);
      return store;
    }
    if (!Files.exists(folder.resolve(RocksItemStore.ROOT))) {
      throw new IOException(
          "the ordered store is missing: "
              + folder
              + " has no store, but this node had one; put the missing files back or, in a" + " multi-node cluster, move the whole data directory away so that the node starts" + " under a new identity and is healed by its peers; restore a backup only if the" + " region has no other node (no new store was created)");
    }
    return home.open(settings, memory, stopped);
  }
}
