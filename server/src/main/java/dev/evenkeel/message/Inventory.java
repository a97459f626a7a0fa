package dev.evenkeel.message;

import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Disks;
import java.util.Map;
import java.util.SortedSet;

/// The replicas of one node, as of the moment when it was asked.
///
/// @param peers the nodes that it is connected to and receives heartbeats from
/// @param replicas by group; replicas that have failed are left out
public record Inventory(Disks.State disks, SortedSet<Long> peers, Map<Long, Replica> replicas) {
  /// The applied slot of a replica whose node runs a release that does not report it.
  public static final long SLOT_UNKNOWN = -1;

  /// One replica.
  ///
  /// @param configuration the newest that the replica knows to be chosen
  public record Replica(State state, long appliedSlot, Configuration configuration) {}

  /// What a replica holds.
  public enum State {
    /// It is being rebuilt or copied.
    INCOMPLETE,
    /// It holds the partition up to its applied slot.
    FOLLOWER,
    /// It holds the partition and the lease.
    LEADER,
    /// It durably holds the change records of a partition that was split.
    SPLIT_PARENT
  }

  /// Whether the node has room to accept log entries.
  public boolean acceptsEntries() {
    return !disks.full();
  }

  /// Whether the node can both accept entries and apply them.
  public boolean isWritable() {
    return acceptsEntries() && !disks.stalled();
  }
}
