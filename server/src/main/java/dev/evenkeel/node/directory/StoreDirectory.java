package dev.evenkeel.node.directory;

import com.sun.management.OperatingSystemMXBean;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.storage.ClosedStore;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.storage.StoreSalvage;
import dev.evenkeel.engine.wal.ExpectedContents;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.replication.replica.LostRanges;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.service.scrub.Evidence;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Opens a node's store directory. Never creates a new store in place of one that existed before.
public final class StoreDirectory {
  public static final String NAME = "store";

  private static final String SALVAGED = ".salvaged";
  private static final String REPLACED = ".replaced";

  private StoreDirectory() {}

  /// Returns the memory budget shared by all stores in this process.
  public static StoreMemory memory() {
    return memory(0);
  }

  /// Like [#memory()], for a node that has its machine to itself.
  public static StoreMemory memoryOfClusterNode() {
    return memory(
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  private static StoreMemory memory(long machineBytes) {
    MemoryBudget budget =
        MemoryBudget.of(
            System.getProperty(ServerSettings.MEMORY_PROPERTY),
            Runtime.getRuntime().maxMemory(),
            machineBytes);
    return budget.isStrict()
        ? StoreMemory.strict(budget.storeBytes())
        : StoreMemory.of(budget.storeBytes());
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

  /// Replaces a closed store with a copy that has no damaged files; see [StoreSalvage]. Resumes an
  /// interrupted attempt.
  ///
  /// @param home the node's directory
  /// @param message the error that reported the damage
  /// @return a description of the result
  static String salvage(Path home, StoreMemory memory, String message) throws IOException {
    Path link = home.resolve(NAME);
    Path store = Files.isSymbolicLink(link) ? home.resolve(Files.readSymbolicLink(link)) : link;
    Path salvaged = store.resolveSibling(store.getFileName() + SALVAGED);
    Path replaced = store.resolveSibling(store.getFileName() + REPLACED);
    if (!Files.exists(store) && Files.exists(replaced)) {
      DurableFiles.move(replaced, store);
    }
    delete(replaced);
    delete(salvaged);
    // RocksDB builds the links under this name.
    delete(salvaged.resolveSibling(salvaged.getFileName() + ".tmp"));
    StoreSalvage.Result result;
    try {
      result = StoreSalvage.run(store, salvaged, memory, message, LostRanges.LOSS);
    } catch (IOException e) {
      delete(salvaged);
      throw e;
    }
    if (result.files().isEmpty()) {
      return "the files of "
          + store
          + " are intact when read again; check the device and the memory";
    }
    Path evidence = home.resolve(Evidence.DIRECTORY);
    DurableDirectories.create(evidence.toAbsolutePath());
    for (Path file : result.files()) {
      DurableFiles.replace(
          evidence.resolve(file.getFileName()),
          null,
          next -> Files.copy(file, next, StandardCopyOption.REPLACE_EXISTING));
    }
    for (Path file : new ClosedStore(store).unlisted()) {
      Path kept = salvaged.resolve(file.getFileName());
      Files.deleteIfExists(kept);
      Files.createLink(kept, file);
    }
    DurableDirectories.sync(salvaged);
    DurableFiles.move(store, replaced);
    DurableFiles.move(salvaged, store);
    delete(replaced);
    return "moved "
        + result.files().stream()
            .map(file -> String.valueOf(file.getFileName()))
            .collect(Collectors.joining(" and "))
        + " to "
        + evidence
        + (result.lost().isEmpty()
            ? "; no key was lost"
            : " and began rebuilding the replicas that had keys in the damaged blocks");
  }

  /// Deletes a store's directory, which has no subdirectories, if it exists.
  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          Files.delete(file);
        }
      }
      Files.delete(directory);
    }
  }

  private static ItemStore open(
      NodeFile node,
      Quarantine quarantine,
      StoreMemory memory,
      Consumer<StoppedStoreException> stopped)
      throws IOException {
    Path directory = quarantine.path().resolve(NAME);
    RocksSettings settings =
        RocksSettings.of(directory).withProcessors(Runtime.getRuntime().availableProcessors());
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
