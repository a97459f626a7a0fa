package dev.evenkeel.replica;

import dev.evenkeel.admission.NodeLimits;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.About;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Disks;
import dev.evenkeel.paxos.Options;
import dev.evenkeel.paxos.Support;
import dev.evenkeel.rpc.Messenger;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.telemetry.Probes;
import dev.evenkeel.wal.Log;
import java.io.IOException;
import java.util.List;

/// The services that all replicas on a node share.
///
/// @param isArchived whether the log retains entries until they are archived
public record NodeParts(
    Environment environment,
    ItemStore store,
    Log log,
    Messenger<NodeMessage> messenger,
    Support support,
    WallClocks clocks,
    Options protocol,
    Probes probes,
    CopyPace copying,
    boolean isArchived,
    NodeLimits limits,
    Watch watch) {

  /// Callbacks from replicas to the node that hosts them.
  public interface Watch {
    /// Returns the node's status for heartbeats.
    About about();

    /// Whether the node's log is so slow that other nodes should lead.
    boolean isSlow();

    /// Whether the node's network is losing packets, so that other nodes should lead.
    boolean isLossy();

    /// Ticks the replica until it is idle.
    void busy(StorageReplica replica);

    /// Called when a peer reports its state, which may have ended this node's support for it.
    void heard();

    /// Called when the replica's leader, configuration or state changes.
    void changed(StorageReplica replica);

    /// Publishes the replica's route after it becomes leader or its configuration changes.
    void leads(StorageReplica replica);

    /// Wakes the consumers of change records, after records were applied or a replica that may have
    /// some became leader.
    void recorded(StorageReplica replica);

    /// Reports whether the replica needs background maintenance.
    void tended(StorageReplica replica, boolean isTended);

    /// Records whether this node may inherit leadership of a split's children without an election.
    ///
    /// @param first the group ID of the first child
    void expect(long first, boolean mayLead);

    /// Called when the replica's group has split and the store has the children's states, before
    /// the split becomes visible to other threads.
    ///
    /// @param inherits whether this node leads the children immediately (R9)
    void divided(List<ReplicaState> children, boolean inherits);

    /// Called when the replica cannot catch up, because its group has split and the other members
    /// no longer have the data. The node removes the replica and joins the children instead.
    void outlived(StorageReplica replica);

    /// Reports that the store has started or stopped rejecting the replica's writes.
    void stalled(StorageReplica replica, boolean isStalled);

    /// Whether the store is rejecting the writes of any replica.
    boolean isStalled();

    /// Whether client writes must be rejected because too much of the log is waiting to be
    /// archived.
    boolean waitsForArchive();

    /// Called when the log contains corrupt data.
    void damaged(IOException damage);
  }

  /// Builds a heartbeat, which requests support from peers and reports this node's status.
  public NodeMessage.Beat beat() {
    Clock clock = environment.clock();
    return new NodeMessage.Beat(
        support.heartbeat(clock.monotonicNanos()),
        clock.wallMicros(),
        new Disks.State(!log.hasRoom(), watch.isStalled(), watch.isSlow()),
        watch.about());
  }

  public long self() {
    return messenger.self();
  }

  void watch(StorageReplica replica) {
    watch.busy(replica);
  }

  void announce(StorageReplica replica) {
    watch.leads(replica);
  }
}
