package dev.evenkeel.cluster.message;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.PeerDisks;
import java.util.Map;
import java.util.SortedSet;

/// A point-in-time listing of the replicas on one node.
///
/// @param peers the nodes that it is connected to and receives heartbeats from
/// @param replicas by group; failed replicas are omitted
public record Inventory(PeerDisks.State disks, SortedSet<Long> peers, Map<Long, Replica> replicas) {
  /// The state of one replica.
  ///
  /// @param configuration the latest configuration that the replica knows to be chosen
  public record Replica(State state, long appliedSlot, Configuration configuration) {}

  /// The role of a replica and the data that it holds.
  public enum State {
    /// The replica is being rebuilt or copied, or its process is still starting.
    INCOMPLETE,
    /// The replica holds the partition up to its applied slot.
    FOLLOWER,
    /// The replica holds the partition and the lease.
    LEADER,
    /// The replica durably holds the change records of a partition that was split.
    SPLIT_PARENT
  }

  /// Whether the node has enough disk space to accept log entries.
  public boolean acceptsEntries() {
    return !disks.full();
  }

  /// Whether the node can both accept entries and apply them.
  public boolean isWritable() {
    return acceptsEntries() && !disks.stalled();
  }
}
