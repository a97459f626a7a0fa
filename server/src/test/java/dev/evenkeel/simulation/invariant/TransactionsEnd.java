package dev.evenkeel.simulation.invariant;

import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.storagenode.StorageNode;

/// Checks that in a quiescent cluster no partition has transaction locks or commit markers left.
public final class TransactionsEnd {
  /// The polling interval. Each poll may schedule an event on the replica.
  private static final long LOOK_NANOS = 5_000_000;

  private final ZonedRegion region;
  private long nextLook;

  public TransactionsEnd(ZonedRegion region) {
    this.region = region;
  }

  /// Whether no leader has pending transactions. Checks at most every few milliseconds and returns
  /// false in between.
  ///
  /// @param groups the groups that must have a leader
  public boolean isSettled(long... groups) {
    if (region.simulator().nowNanos() < nextLook) {
      return false;
    }
    nextLook = region.simulator().nowNanos() + LOOK_NANOS;
    for (long group : groups) {
      if (region.leader(group) == null) {
        return false;
      }
    }
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage == null || !storage.replicas().stream().allMatch(TransactionsEnd::hasNothing)) {
        return false;
      }
    }
    return true;
  }

  /// Whether the replica has no pending transactions. One that has some may respond asynchronously,
  /// which yields false.
  private static boolean hasNothing(StorageReplica replica) {
    boolean[] nothing = {!replica.serves()};
    if (replica.serves()) {
      replica.unsettled(Long.MAX_VALUE, left -> nothing[0] = left.isEmpty());
    }
    return nothing[0];
  }
}
