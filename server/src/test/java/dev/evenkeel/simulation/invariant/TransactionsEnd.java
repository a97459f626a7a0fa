package dev.evenkeel.simulation.invariant;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;

/// Checks that in a quiescent cluster no partition has transaction locks or commit markers left.
public final class TransactionsEnd {
  /// The polling interval. Each poll may schedule an event on the replica.
  private static final long POLL_NANOS = 5_000_000;

  private final ZonedRegion region;
  private long nextPollNanos;

  public TransactionsEnd(ZonedRegion region) {
    this.region = region;
  }

  /// Whether no leader has pending transactions. Checks at most every few milliseconds and returns
  /// false in between.
  ///
  /// @param groups the groups that must have a leader
  public boolean isSettled(long... groups) {
    if (region.simulator().nowNanos() < nextPollNanos) {
      return false;
    }
    nextPollNanos = region.simulator().nowNanos() + POLL_NANOS;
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
      replica.pendingTransactions(Long.MAX_VALUE, left -> nothing[0] = left.isEmpty());
    }
    return nothing[0];
  }
}
