package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/// Builds the [Inventory] of a node. Thread-safe.
public final class Inventories {
  private Inventories() {}

  /// Lists the node's replicas. Takes time proportional to their number, so do not call it on an
  /// event loop.
  public static Inventory of(StorageNode node) {
    return of(node, node.peers().isWarmingUp());
  }

  /// @param isStarting whether to list followers as incomplete, so that a rolling restart waits
  ///   until the node serves clients
  static Inventory of(StorageNode node, boolean isStarting) {
    Map<Long, Inventory.Replica> replicas = new LinkedHashMap<>();
    for (StorageReplica replica : node.replicas()) {
      if (!replica.hasFailed()) {
        replicas.put(
            replica.group(),
            new Inventory.Replica(
                state(replica, node.self(), isStarting),
                replica.state().appliedSlot(),
                replica.configuration()));
      }
    }
    return new Inventory(
        node.peers().status(node.self()).disks(),
        new TreeSet<>(QuorumHealth.directlyReachable(node)),
        replicas);
  }

  private static Inventory.State state(StorageReplica replica, long self, boolean isStarting) {
    if (replica.state().isSplit()) {
      // A member can replay its log after a crash. A copy has no log, so its store must be flushed.
      boolean isDurable =
          replica.configuration().contains(self) || replica.lineage().isSplitDurable();
      return isDurable ? Inventory.State.SPLIT_PARENT : Inventory.State.INCOMPLETE;
    }
    if (!replica.state().isServing() || (isStarting && !replica.serves())) {
      return Inventory.State.INCOMPLETE;
    }
    return replica.serves() ? Inventory.State.LEADER : Inventory.State.FOLLOWER;
  }
}
