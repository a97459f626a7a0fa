package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.Support;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.vector.ReplicaVectors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The services that all replicas on a node share.
///
/// @param isArchived whether the log retains entries until they are archived
/// @param streamRetention the age up to which a stream advertises a record
public record ReplicaContext(
    Environment environment,
    ItemStore store,
    PagePools pages,
    Log log,
    Messenger<NodeMessage> messenger,
    Support support,
    ClockOffsets clocks,
    TrustedTime trustedTime,
    Options protocol,
    Probes probes,
    Bugs bugs,
    Counter skippedTombstones,
    ReplicaJobs jobs,
    ReplicaVectors vectors,
    boolean isArchived,
    Duration streamRetention,
    NodeLimits limits,
    DiskReserve reserve,
    TimeCuts cuts,
    ReplicaHost host) {

  /// Callbacks from replicas to the node that hosts them.
  public interface ReplicaHost {
    /// Returns the node's status for heartbeats.
    NodeReport report();

    /// Whether the node's log is so slow that other nodes should lead.
    boolean isSlow();

    /// Whether other nodes should lead; see [NodeReport#lossy].
    boolean isLossy();

    /// Ticks the replica until it is idle.
    void onBusy(StorageReplica replica);

    /// Called when a peer reports its state, which may have ended this node's support for it.
    void onPeerReport(long peer);

    /// Called when the replica's leader, configuration or state changes.
    void onChanged(StorageReplica replica);

    /// Publishes the replica's route after it becomes leader or its configuration changes.
    void publishRoute(StorageReplica replica);

    /// Wakes the consumers of change records, after records were applied or a replica that may have
    /// some became leader.
    void onChangeRecords(StorageReplica replica);

    /// Called when a leader proposes changes to a partition that has TTL. Must not block.
    void onExpiringWrites(List<Command.Mutation> mutations);

    /// Reports whether the replica needs background maintenance.
    void setNeedsMaintenance(StorageReplica replica, boolean needsMaintenance);

    /// Records whether this node may inherit leadership of a split's children without an election.
    ///
    /// @param first the group ID of the first child
    void expectChildren(long first, boolean mayLead);

    /// Called when the replica's group has split and the store has the children's states, before
    /// the split becomes visible to other threads.
    ///
    /// @param inherits whether this node leads the children immediately (R9)
    void onSplit(List<ReplicaState> children, boolean inherits);

    /// Called when the replica cannot catch up, because its group has split and the other members
    /// no longer have the data. The node removes the replica and joins the children instead.
    void onMissedSplit(StorageReplica replica);

    /// Reports that the store has started or stopped rejecting the replica's writes.
    void setStalled(StorageReplica replica, boolean isStalled);

    /// Whether the store is rejecting the writes of any replica.
    boolean isStalled();

    /// Whether client writes must be rejected because too much of the log is waiting to be
    /// archived.
    boolean waitsForArchive();

    /// Whether the cluster was recovered twice, so that client writes would make the two diverge
    /// further.
    boolean hasRival();

    /// Called when the log contains corrupt data.
    void onCorruption(IOException cause);
  }

  /// Builds a heartbeat, which requests support from peers and reports this node's status.
  public LivenessMessage.Heartbeat heartbeat() {
    Clock clock = environment.clock();
    return new LivenessMessage.Heartbeat(
        support.heartbeat(clock.monotonicNanos()),
        clock.wallMicros(),
        trustedTime.reportedMicros(),
        new PeerDisks.State(!log.hasSpace(), host.isStalled(), host.isSlow()),
        host.report());
  }

  public long self() {
    return messenger.self();
  }

  void requestTicks(StorageReplica replica) {
    host.onBusy(replica);
  }

  void announce(StorageReplica replica) {
    host.publishRoute(replica);
  }
}
