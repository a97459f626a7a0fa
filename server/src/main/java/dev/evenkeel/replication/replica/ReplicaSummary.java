package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.Objects;

/// Describes a replica for debugging.
final class ReplicaSummary {
  private ReplicaSummary() {}

  static String of(StorageReplica replica, long node) {
    ReplicaState state = replica.state();
    Ballot promised = replica.participant().ballot();
    return String.join(
        ", ",
        "group " + replica.group() + " on node " + NodeIdentity.text(node) + ": " + state.phase(),
        "applied " + state.appliedSlot(),
        "delivered " + replica.delivered(),
        "leader " + NodeIdentity.text(replica.leader()),
        "promised " + promised.round() + " of " + NodeIdentity.text(promised.node()),
        replica.configuration()
            + (replica.snapshotInstaller().hasPendingState()
                ? ", waiting for space in the store"
                : ""),
        Objects.requireNonNullElse(replica.problem(), "healthy"));
  }
}
