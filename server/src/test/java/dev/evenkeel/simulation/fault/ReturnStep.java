package dev.evenkeel.simulation.fault;

import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import org.jspecify.annotations.Nullable;

/// The steps, in order, by which a restarted node takes its place back from a stand-in.
public enum ReturnStep {
  /// The node has recovered its log, but has not responded to the leader.
  STARTED,
  CATCHING_UP,
  SWAP_PROPOSED,
  LOG_REPLICA,
  PROMOTION_PROPOSED,
  PROMOTED;

  /// Whether the node has come at least this far in a group, in the view of the group's leader.
  public boolean isReached(ZonedRegion region, ZonedNode node, long group) {
    @Nullable StorageNode returning = node.storage();
    @Nullable ZonedNode leader = region.leader(group);
    @Nullable StorageNode leading = leader == null ? null : leader.storage();
    @Nullable StorageReplica replica = leading == null ? null : leading.replica(group);
    return returning != null
        && replica != null
        && of(replica.participant(), returning.self()).compareTo(this) >= 0;
  }

  private static ReturnStep of(Participant leader, long node) {
    if (leader.configuration().isStorage(node)) {
      return PROMOTED;
    }
    if (leader.configuration().contains(node)) {
      return leader.mayPropose() ? LOG_REPLICA : PROMOTION_PROPOSED;
    }
    if (leader.lag(node) < 0) {
      return STARTED;
    }
    return leader.mayPropose() ? CATCHING_UP : SWAP_PROPOSED;
  }
}
