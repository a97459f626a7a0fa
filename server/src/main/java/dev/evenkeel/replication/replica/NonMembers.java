package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Participant;

/// Notifies former members of a group that still send messages to it.
final class NonMembers {
  private NonMembers() {}

  /// Notifies a sender if it is no longer a member. The recipient deletes its replica, so only a
  /// leader with a lease and a settled configuration may send this. A node that is catching up in
  /// order to join, or that may take its place back, is not notified.
  static void notify(StorageReplica replica, ReplicaContext node, long from) {
    Participant participant = replica.participant();
    Configuration configuration = participant.configuration();
    boolean isNonMember =
        !configuration.contains(from)
            && !configuration.absent().contains(from)
            && participant.lag(from) < 0;
    // In a split group, every replica knows the final members.
    boolean knowsMembers =
        replica.state().isSplit() || (replica.serves() && participant.isSettled());
    if (isNonMember && knowsMembers) {
      node.messenger().send(from, new PlacementMessage.NotMember(replica.group(), configuration));
    }
  }
}
