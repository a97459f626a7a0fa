package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;

/// Detects a replica that is far behind its group, for example because its disk is full, and finds
/// a member that should serve eventually consistent reads in its place. Thread-safe.
public final class Lag {
  /// A replica that is missing chosen entries is far behind if its latest write is older than this.
  private static final long AGE_MICROS_MAX = 2_000_000;

  private final StorageReplica replica;
  private final ReplicaContext node;

  /// The highest slot that a leader has reported as chosen.
  private volatile long chosen;

  Lag(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
  }

  /// Called on the serial executor. A leader keeps sending its position to a member that lags.
  void onMessage(Message message) {
    if (message instanceof Message.Accept accept && accept.chosen() > chosen) {
      chosen = accept.chosen();
    }
  }

  public boolean isFarBehind() {
    ReplicaState state = replica.state();
    return state.appliedSlot() < chosen
        && !state.isSplit()
        && Math.abs(node.clocks().wallMicros() - state.newestCommit()) > AGE_MICROS_MAX;
  }

  /// Returns the node that should serve reads instead, or 0 if this replica must serve them.
  /// Without a leader, reads pass only from a failing disk to a working one, so they never go in a
  /// circle.
  long substitute() {
    if (!isFarBehind() || replica.leader() == node.self()) {
      return 0;
    }
    long leader = replica.leader();
    long now = node.environment().clock().monotonicNanos();
    if (leader != 0 && node.support().isGiven(leader, now)) {
      return leader;
    }
    if (node.log().hasSpace() && !node.host().isStalled()) {
      return 0;
    }
    return replica.configuration().members().stream()
        .filter(member -> member.kind() == Member.Kind.STORAGE)
        .mapToLong(Member::node)
        .filter(other -> other != node.self() && node.support().disks().acceptsWrites(other, now))
        .findFirst()
        .orElse(0);
  }
}
