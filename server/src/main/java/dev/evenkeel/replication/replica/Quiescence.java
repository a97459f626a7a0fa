package dev.evenkeel.replication.replica;

/// Tracks whether a replica is idle. A replica needs ticks while it has pending timeouts, and
/// background maintenance while it has a schema, pending transactions or a split. Accessed only on
/// the serial executor, except for [#isBusy].
final class Quiescence {
  private final StorageReplica replica;
  private final ReplicaContext node;

  /// Whether the log and the store accepted writes at the last tick.
  private boolean writable = true;

  /// The value last reported to [ReplicaContext.ReplicaHost#setNeedsMaintenance].
  private boolean neededMaintenance;

  private volatile boolean busy;

  Quiescence(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
  }

  /// Updates the replica's idle state. Called after each step.
  void afterStep(long now) {
    ReplicaState state = replica.state();
    boolean needsMaintenance =
        replica.schema().generation() > 0 || replica.hasPendingTransactions() || state.isSplit();
    if (needsMaintenance != neededMaintenance) {
      neededMaintenance = needsMaintenance;
      node.requestTicks().setNeedsMaintenance(replica, needsMaintenance);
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
    node.requestTicks(replica);
  }

  private boolean needsTicks(long now) {
    return replica.participant().isBusy(now)
        || replica.snapshotInstaller().isInProgress()
        || !writable
        || !acceptsWrites()
        || replica.applier().hasAwaitedOrphans();
  }

  private boolean acceptsWrites() {
    return replica.log().hasSpace() && replica.problem() == null;
  }

  /// Rechecks whether the log and the store accept writes.
  void tick() {
    writable = acceptsWrites();
  }

  boolean isWritable() {
    return writable;
  }

  /// Whether the replica needed ticks after its last step. Thread-safe.
  boolean isBusy() {
    return busy;
  }
}
