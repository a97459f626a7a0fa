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

/// What the replicas of a node share.
///
/// @param isArchived whether the log keeps what the archive does not have yet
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

  /// Who looks after replicas.
  public interface Watch {
    /// What the node says of itself.
    About about();

    /// Whether its log takes so long that others had better lead.
    boolean isSlow();

    /// Whether its network loses packets, so that other nodes should lead.
    boolean isLossy();

    /// Ticks the replica until it is not busy any more.
    void busy(StorageReplica replica);

    /// Another node said how it is: what it had of this one's support may have ended.
    void heard();

    /// The replica's leader, configuration or state is another.
    void changed(StorageReplica replica);

    /// The replica leads, or its configuration changed: others are told.
    void leads(StorageReplica replica);

    /// Change records were applied, or a replica that may have some leads: who follows them looks.
    void recorded(StorageReplica replica);

    /// The replica has more to do than requests, or no more.
    void tended(StorageReplica replica, boolean isTended);

    /// Whether this node may come to lead the children of a split without having been elected.
    ///
    /// @param first group of the first of them
    void expect(long first, boolean mayLead);

    /// The replica's group has ended, and the store has the states of its children; called before
    /// anybody sees the end.
    ///
    /// @param inherits whether this node leads them at once (R9)
    void divided(List<ReplicaState> children, boolean inherits);

    /// The replica lacks what the others had forgotten when their group ended: it goes, and its
    /// node joins the children anew.
    void outlived(StorageReplica replica);

    /// The store refuses what the replica applies, or takes it again.
    void stalled(StorageReplica replica, boolean isStalled);

    /// Whether that is so for any replica.
    boolean isStalled();

    /// Whether the log is so long, because the archive lacks it, that no client may add to it.
    boolean waitsForArchive();

    /// The log holds something that does not verify.
    void damaged(IOException damage);
  }

  /// Asks other nodes for support, and says how this one is.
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
