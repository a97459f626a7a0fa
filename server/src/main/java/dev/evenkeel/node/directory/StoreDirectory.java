package dev.evenkeel.node.directory;

import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.ExpectedContents;
import dev.evenkeel.platform.runtime.DurableDirectories;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Opens a node's store directory. Never creates a new store in place of one that existed before.
public final class StoreDirectory {
  public static final String NAME = "store";

  private StoreDirectory() {}

  /// Returns the memory budget shared by all stores in this process. It equals the maximum heap
  /// size, so that one setting determines the size of the process.
  public static StoreMemory memory() {
    return StoreMemory.of(Runtime.getRuntime().maxMemory());
  }

  /// Opens the node's store.
  ///
  /// @param quarantine the node's directory, which contains the store
  /// @param stopped see [Quarantine#open]
  /// @throws IOException if a previously initialized store is missing, or the store cannot be
  ///   opened or belongs to another cluster
  public static ItemStore open(
      NodeFile node,
      Affiliation affiliation,
      Quarantine quarantine,
      StoreMemory memory,
      Consumer<StoppedStoreException> stopped)
      throws IOException {
    ItemStore store = open(node, quarantine, memory, stopped);
    try {
      // This identifies data of an earlier release before the node meets any peer.
      byte @Nullable [] region = store.get(RegionId.storedKey());
      if (region != null) {
        affiliation.confirm(RegionId.decode(region));
      }
      return store;
    } catch (IOException e) {
      store.close();
      throw e;
    }
  }

  private static ItemStore open(
      NodeFile node,
      Quarantine quarantine,
      StoreMemory memory,
      Consumer<StoppedStoreException> stopped)
      throws IOException {
    Path directory = quarantine.path().resolve(NAME);
    RocksSettings settings = RocksSettings.of(directory);
    if (node.expected() == ExpectedContents.NOTHING) {
      ItemStore store = quarantine.open(settings, memory, stopped);
      DurableDirectories.sync(directory);
      return store;
    }
    if (!Files.exists(directory.resolve(RocksItemStore.ROOT))) {
      throw new IOException(
          "the ordered store is missing: "
              + directory
              + " has no store, but this node had one; put the missing files back or, in a"
              + " multi-node cluster, move the whole data directory away so that the node starts"
              + " under a new identity and is healed by its peers; restore a backup only if the"
              + " region has no other node (no new store was created)");
    }
    return quarantine.open(settings, memory, stopped);
  }
}
