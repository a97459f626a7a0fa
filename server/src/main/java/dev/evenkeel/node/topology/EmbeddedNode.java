package dev.evenkeel.node.topology;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.rpc.LocalMessenger;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.directory.Quarantine;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One storage node of a single-process region. Each time it is opened it gets a new environment,
/// whose threads end when it is closed.
public final class EmbeddedNode implements AutoCloseable {
  private final Shared shared;
  private final int number;
  private final Quarantine quarantine;
  private @Nullable RealEnvironment environment;

  /// Dependencies shared by all nodes in the process.
  ///
  /// @param region the region name
  /// @param memory the memory budget of the stores; null if the items are kept on the heap
  /// @param fatal called with the first unexpected exception
  public record Shared(
      String region,
      Affiliation affiliation,
      Zones zones,
      LogOptions log,
      StorageOptions storage,
      @Nullable StoreMemory memory,
      LocalExchange<NodeMessage> exchange,
      Telemetry telemetry,
      Consumer<Throwable> fatal) {}

  /// The current item store of an in-memory node.
  private @Nullable MemoryItemStore items;

  public EmbeddedNode(Shared shared, int number, Quarantine quarantine) {
    this.shared = shared;
    this.number = number;
    this.quarantine = quarantine;
  }

  Quarantine quarantine() {
    return quarantine;
  }

  /// Opens the node at process start, when no other node of the region can be running.
  ///
  /// @param stopped called when the store or the log stops accepting writes, on any thread and
  ///   possibly more than once
  public StorageNode open(Consumer<StoppedStoreException> stopped) throws IOException {
    return open(UnaryOperator.identity(), stopped);
  }

  /// Reopens the node while its peers kept running, so leases that it granted earlier may still be
  /// valid. Repairs any damage first.
  public StorageNode reopen(Consumer<StoppedStoreException> stopped) throws IOException {
    try {
      return open(NodeFile::forReopen, stopped);
    } catch (Quarantine.IdentityLostException _) {
      quarantine.quarantineIfMarked();
      return open(NodeFile::forReopen, stopped);
    }
  }

  /// Salvages the store if necessary, but leaves it to the caller to give the node a new identity.
  private StorageNode open(UnaryOperator<NodeFile> adapt, Consumer<StoppedStoreException> stopped)
      throws IOException {
    Quarantine.Opener<StorageNode> opener =
        () -> {
          RealEnvironment current = newEnvironment();
          return open(
              current, adapt.apply(NodeFile.open(current, shared.region, number, true)), stopped);
        };
    StoreMemory memory = shared.memory;
    return memory == null ? opener.open() : quarantine.openSalvaging(memory, opener);
  }

  private RealEnvironment newEnvironment() throws IOException {
    close();
    RealEnvironment current =
        shared.memory == null ? inMemory() : RealEnvironment.open(quarantine.path(), shared.fatal);
    environment = current;
    return current;
  }

  private RealEnvironment inMemory() {
    MemoryItemStore store = MemoryItemStore.create();
    items = store;
    return RealEnvironment.onHeap(store::heldBytes, shared.fatal);
  }

  private StorageNode open(
      RealEnvironment current, NodeFile file, Consumer<StoppedStoreException> stopped)
      throws IOException {
    StoreMemory memory = shared.memory;
    ItemStore store =
        memory == null
            ? Objects.requireNonNull(items, "the in-memory store is not initialized")
            : StoreDirectory.open(file, shared.affiliation, quarantine, memory, stopped);
    Telemetry telemetry = shared.telemetry.ofNode(number);
    StorageNode node =
        StorageNode.open(
            new StorageNode.Setup(
                current,
                telemetry,
                store,
                new LocalMessenger<>(
                    shared.exchange, current, telemetry, RpcLimits.DEFAULT, file.identity()),
                file,
                shared.zones,
                shared.log,
                shared.storage));
    if (memory != null) {
      return quarantine.watch(node, stopped);
    }
    node.peers().trustedTime().disable();
    return node;
  }

  /// Stops the threads of the current environment. The storage node must already be closed.
  @Override
  public void close() {
    if (environment != null) {
      environment.close();
    }
  }
}
