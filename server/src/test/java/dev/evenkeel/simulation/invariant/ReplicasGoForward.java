package dev.evenkeel.simulation.invariant;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.Map;
import java.util.WeakHashMap;

/// Checks that a replica's readable state never goes back in time while its process runs, so
/// eventually consistent reads from one replica are monotonic.
public final class ReplicasGoForward implements Invariant {
  private final ZonedRegion region;

  /// The latest slot served by each replica instance. An instance lasts for one incarnation of its
  /// process.
  private final Map<StorageReplica, Long> shown = new WeakHashMap<>();

  public ReplicasGoForward(ZonedRegion region) {
    this.region = region;
  }

  @Override
  public void check() {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage != null) {
        storage.replicas().forEach(replica -> check(node, replica));
      }
    }
  }

  private void check(ZonedNode node, StorageReplica replica) {
    if (!replica.state().isServing()) {
      return;
    }
    long slot = replica.state().appliedSlot();
    Long before = shown.put(replica, slot);
    if (before != null && slot < before) {
      throw new AssertionError(
          "node %d showed group %d as of slot %d, and then as of %d"
              .formatted(node.number(), replica.group(), before, slot));
    }
  }
}
