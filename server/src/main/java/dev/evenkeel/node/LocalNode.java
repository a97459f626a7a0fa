package dev.evenkeel.node;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.LocalExchange;
import dev.evenkeel.rpc.LocalMessenger;
import dev.evenkeel.rpc.RpcLimits;
import dev.evenkeel.runtime.RealEnvironment;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.MemoryItemStore;
import dev.evenkeel.storage.StoppedStoreException;
import dev.evenkeel.storage.StoreMemory;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One storage node of a single-process region. Each time it is opened it gets a new environment,
/// whose threads end when it is closed.
final class LocalNode implements AutoCloseable {
  /// The fraction of the heap that all in-memory nodes together may fill with data. Beyond it,
  /// writes are rejected as if the disk were full. The remainder is left for requests and
  /// uncollected garbage.
  private static final double KEPT_OF_HEAP = 0.6;

  private final Shared shared;
  private final int number;
  private final DamagedDirectory directory;
  private @Nullable RealEnvironment environment;

  /// Dependencies shared by all nodes in the process.
  ///
  /// @param region the region name
  /// @param memory the memory budget of the stores; null if the items are kept on the heap
  /// @param fatal called with the first unexpected exception
  record Shared(
      String region,
      Zones zones,
      StorageOptions storage,
      @Nullable StoreMemory memory,
      LocalExchange<NodeMessage> exchange,
      Telemetry telemetry,
      Consumer<Throwable> fatal) {}

  /// The current item store of an in-memory node.
  private @Nullable MemoryItemStore items;

  LocalNode(Shared shared, int number, DamagedDirectory directory) {
    this.shared = shared;
    this.number = number;
    this.directory = directory;
  }

  DamagedDirectory directory() {
    return directory;
  }

  /// Opens the node at process start, when no other node of the region can be running.
  ///
  /// @param stopped called when the store stops accepting writes, on any thread and possibly more
  ///     than once
  StorageNode open(Consumer<StoppedStoreException> stopped) throws IOException {
    RealEnvironment now = begin();
    return open(now, NodeFile.open(now, shared.region, number, true), stopped);
  }

  /// Reopens the node while its peers kept running, so leases that it granted earlier may still be
  /// valid.
  StorageNode reopen(Consumer<StoppedStoreException> stopped) throws IOException {
    RealEnvironment now = begin();
    NodeFile file = NodeFile.open(now, shared.region, number, true).amongOthers();
    return open(now, file, stopped);
  }

  private RealEnvironment begin() throws IOException {
    close();
    RealEnvironment now =
        shared.memory == null ? inMemory() : RealEnvironment.open(directory.path(), shared.fatal);
    environment = now;
    return now;
  }

  private RealEnvironment inMemory() {
    MemoryItemStore kept = MemoryItemStore.create();
    items = kept;
    double heap = Runtime.getRuntime().maxMemory();
    long capacity = (long) (KEPT_OF_HEAP * heap / shared.zones.zones().size());
    return RealEnvironment.inMemory(capacity, kept::heldBytes, shared.fatal);
  }

  private StorageNode open(
      RealEnvironment now, NodeFile file, Consumer<StoppedStoreException> stopped)
      throws IOException {
    StoreMemory memory = shared.memory;
    ItemStore store =
        memory == null
            ? Objects.requireNonNull(items, "the in-memory store is not initialized")
            : StoreFolder.open(file, directory, memory, stopped);
    Telemetry telemetry = shared.telemetry.ofNode(number);
    StorageNode node =
        StorageNode.open(
            new StorageNode.Setup(
                now,
                telemetry,
                store,
                new LocalMessenger<>(
                    shared.exchange, now, telemetry, RpcLimits.DEFAULT, file.identity()),
                file,
                shared.zones,
                memory == null ? LogOptions.DEFAULT.inMemory() : LogOptions.DEFAULT,
                shared.storage));
    return memory == null ? node : directory.watch(node);
  }

  /// Stops the threads of the current environment. The storage node must already be closed.
  @Override
  public void close() {
    if (environment != null) {
      environment.close();
    }
  }
}
