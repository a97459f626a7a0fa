package dev.evenkeel.simulation.model;

import java.util.Set;

/// An action of `spec/GroupLog.tla`, with the same name. Nodes are represented by their identities
/// and entries by digests. Different entries must have different digests.
public sealed interface AbstractAction {
  /// The ballot's owner starts a campaign. Its own promise is durable.
  ///
  /// @param from the first slot that the owner does not know to be chosen
  record Prepare(AbstractBallot ballot, long from) implements AbstractAction {}

  /// A durable promise, which has been or could be reported to the candidate. A node that adopts a
  /// ballot on receiving its first Accept has also promised it. Feed this action first in that
  /// case, so that a joining member's earlier votes are seen.
  ///
  /// @param truncated slots up to this one are archived and removed from the node's log
  /// @param epoch the epoch in which the node supports the candidate, or 0 for none
  record Promise(long node, AbstractBallot ballot, long truncated, long epoch)
      implements AbstractAction {}

  /// The ballot's leader proposes an entry for a slot.
  record Propose(AbstractBallot ballot, long slot, long digest) implements AbstractAction {}

  /// The ballot's leader proposes an entry that changes the configuration.
  record Reconfigure(AbstractBallot ballot, long slot, long digest, AbstractConfiguration next)
      implements AbstractAction {}

  /// A durable vote, as reported to the leader.
  ///
  /// @param epoch the epoch in which the node supports the leader, or 0 for none
  record Accept(long node, AbstractBallot ballot, long slot, long digest, long epoch)
      implements AbstractAction {}

  /// The node confirms to the ballot's owner that it still follows the ballot, in its current
  /// support epoch. This accompanies a Promise or an Accepted and is repeated on request. It comes
  /// after the promise or vote became durable, possibly in a later incarnation.
  record Affirm(long node, AbstractBallot ballot, long epoch) implements AbstractAction {}

  /// The ballot's leader has counted a quorum, so it applies the entry and may respond.
  record Choose(AbstractBallot ballot, long slot) implements AbstractAction {}

  /// A node learns that a slot is chosen, and applies it if it has a storage replica.
  record Learn(long node, long slot, long digest) implements AbstractAction {}

  /// A node grants or renews its support for another node.
  record GrantSupport(long node, long to, long epoch) implements AbstractAction {}

  /// A node's support for another node has expired by its own clock.
  record SupportLapses(long node, long to) implements AbstractAction {}

  /// The ballot's leader holds a lease.
  ///
  /// @param counted the nodes whose support it counts, including itself
  record HoldLease(AbstractBallot ballot, Set<Long> counted) implements AbstractAction {
    public HoldLease {
      counted = Set.copyOf(counted);
    }
  }

  /// The lease has expired by the leader's clock, or the leader has released it.
  record ReleaseLease(long node) implements AbstractAction {}

  /// The leader serves a consistent read.
  ///
  /// @param applied the slot whose state the read saw
  /// @param atLeast the latest acknowledged slot when the read began; see
  ///   [AbstractState#acknowledged]
  record ConsistentRead(AbstractBallot ballot, long applied, long atLeast)
      implements AbstractAction {}

  /// The owner permanently gives up its ballot, so that another node can be elected immediately. It
  /// may do so as leader, as candidate, or after a crash ended its leadership.
  record Transfer(AbstractBallot ballot) implements AbstractAction {}

  /// A node steps down after learning of a higher ballot.
  record StandDown(long node) implements AbstractAction {}

  /// All slots up to this one are in the archive.
  ///
  /// @param digest the digest of the entry in this slot
  record Archive(long node, long slot, long digest) implements AbstractAction {}

  /// The node truncates its log up to this slot.
  record Truncate(long node, long slot) implements AbstractAction {}

  /// A removed member erases its data but keeps its promise.
  record Retire(long node) implements AbstractAction {}

  /// All slots up to this one are durable in the node's store, either applied or installed from a
  /// snapshot. The specification's `arch` covers both the archive and slots flushed on every
  /// storage replica, since a truncated entry can be recovered from either.
  record Flush(long node, long slot) implements AbstractAction {}

  /// The node has installed a snapshot at this slot. It knows all slots up to it to be chosen, and
  /// its log begins after it. In the specification, this is a Learn and a Truncate of each slot.
  record Install(long node, long slot) implements AbstractAction {}

  /// The process crashes.
  record Crash(long node) implements AbstractAction {}

  /// The process restarts. It must not adopt another node's ballot before [WaitedOut] (R1).
  ///
  /// @param known the slot up to which it still knows all entries to be chosen
  record Restart(long node, long known) implements AbstractAction {}

  /// A restarted node has waited until any support granted by its previous incarnation must have
  /// expired.
  record WaitedOut(long node) implements AbstractAction {}

  /// The node permanently loses its disk, and with it its identity.
  record DiskLoss(long node) implements AbstractAction {}
}
