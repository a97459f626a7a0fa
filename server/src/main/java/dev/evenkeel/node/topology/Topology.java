package dev.evenkeel.node.topology;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.scrub.NodeRepair;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The part of a region that runs in this process.
public interface Topology extends AutoCloseable {
  /// The reason with which a node stops when it must be opened again within the same process.
  String RESTART = "the node is restarting";

  /// Returns the assignment of nodes to zones.
  Zones zones();

  /// Opens this process's storage nodes. If one fails, those already opened are closed.
  Opened open(AffiliationSource affiliations) throws IOException, CommandException;

  /// Callbacks that stop this process's nodes early.
  ///
  /// @param fatal called with the first unexpected exception
  /// @param stop called once with the reason if the region rejects the node or its disk fails, or
  ///   with [#RESTART]
  record StopHandlers(Consumer<Throwable> fatal, Consumer<String> stop) {}

  /// Loads the cluster identity of a process.
  @FunctionalInterface
  interface AffiliationSource {
    /// @param hasData whether a node of this process has files from an earlier run
    Affiliation load(boolean hasData) throws IOException, CommandException;
  }

  /// Starts synchronizing the access keys with the region's other nodes. Blocks.
  default void shareKeys(AccessKeys keys, Tasks tasks, TaskRunner runner) throws IOException {}

  /// Notifies the other nodes that the access keys changed locally. Blocks.
  default void keysChanged() throws IOException {}

  /// Describes which other processes startup is waiting for. Empty while the local data is being
  /// opened, and after [#ready]. Thread-safe, and does not block.
  default Optional<String> waitingFor() {
    return Optional.empty();
  }

  /// Signals that the system partition has responded.
  default void ready() {}

  /// Makes the next start join another cluster instead of this one. The nodes must be closed.
  default void abandonCluster() throws IOException {}

  /// Stops reopening storage nodes. Call this before closing them.
  @Override
  default void close() {}

  /// The open storage nodes and an environment for the components that use them.
  ///
  /// @param nodes a live view, in which a reopened node replaces its predecessor
  /// @param repairs one for each node, in the same order; empty for a router
  record Opened(
      RealEnvironment environment,
      List<StorageNode> nodes,
      Affiliation affiliation,
      List<NodeRepair> repairs) {}
}
