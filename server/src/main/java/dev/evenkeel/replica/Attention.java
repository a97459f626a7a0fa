package dev.evenkeel.replica;

/// Tracks whether a replica is idle. A replica needs ticks while it has pending timeouts, and
/// background maintenance while it has a schema, pending transactions or a split. Accessed only on
/// the serial executor, except for [#isBusy].
final class Attention {
  private final StorageReplica replica;
  private final NodeParts node;

  /// Whether the log and the store accepted writes at the last tick.
  private boolean able = true;

  /// The value last reported to [NodeParts.Watch#tended].
  private boolean tended;

  private volatile boolean busy;

  Attention(StorageReplica replica, NodeParts node) {
    this.replica = replica;
    this.node = node;
  }

  /// Updates the replica's idle state. Called after each step.
  void settle(long now) {
    ReplicaState state = replica.state();
    boolean isTended =
        replica.schema().generation() > 0 || replica.hasUnsettled() || state.hasEnded();
    if (isTended != tended) {
      tended = isTended;
      node.watch().tended(replica, isTended);
    }
    if (needsTicks(now)) {
      wake();
    } else {
      busy = false;
    }
  }

  /// Requests ticks until a later step finds the replica idle.
  void wake() {
    busy = true;
    node.watch(replica);
  }

  private boolean needsTicks(long now) {
    return replica.participant().isBusy(now)
        || replica.restore().isUnderWay()
        || !able
        || !takesWrites()
        || replica.applier().hasAwaitedOrphans();
  }

  private boolean takesWrites() {
    return replica.log().hasRoom() && replica.problem() == null;
  }

  /// Rechecks whether the log and the store accept writes.
  void tick() {
    able = takesWrites();
  }

  boolean isAble() {
    return able;
  }

  /// Whether the replica needed ticks after its last step. Thread-safe.
  boolean isBusy() {
    return busy;
  }
}
