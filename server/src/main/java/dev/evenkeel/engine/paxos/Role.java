package dev.evenkeel.engine.paxos;

import java.util.Set;

/// A participant's current role. Each implementation holds only the state that is valid in that
/// role.
sealed interface Role permits Follower, Candidate, Leader {
  /// Runs the role's timeouts.
  void tick(long now);

  /// Handles a member's rejection of a ballot.
  void rejected(long from, Message.Reject reject, long now);

  /// Whether [#tick] has work to do, now or later.
  boolean isBusy(long now);

  /// Called when more of this node's records have become durable.
  default void durable(long now) {}

  /// Returns the nodes that have seen this node's ballot, which may include non-members.
  default Set<Long> contacts() {
    return Set.of();
  }

  /// Sends pending messages. Called at the end of every event.
  default void flush(long now) {}
}
