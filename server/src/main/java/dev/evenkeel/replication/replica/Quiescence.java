package dev.evenkeel.replication.replica;

/// Tracks whether a replica is idle. A replica needs ticks while it has pending timeouts, and
/// background maintenance while it has a schema, pending transactions or a split. Accessed only on
/// the serial executor, except for [#activity].
final class Quiescence {
  private final StorageReplica replica;
  private final ReplicaContext node;

  /// Whether the log and the store accepted writes at the last tick.
  private boolean writable = true;

  /// The value last reported to [ReplicaContext.ReplicaHost#setNeedsMaintenance].
  private boolean neededMaintenance;

  private volatile Activity activity = Activity.IDLE;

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
      node.host().setNeedsMaintenance(replica, needsMaintenance);
    }
    boolean isPaxosBusy = replica.participant().isBusy(now);
    if (isPaxosBusy && !replica.participant().leads() && mayLead()) {
      activity = Activity.ELECTING;
      node.requestTicks(replica);
    } else if (isPaxosBusy || needsTicks()) {
      wake();
    } else {
      activity = Activity.IDLE;
    }
  }

  /// Requests ticks until a later step finds the replica idle.
  void wake() {
    activity = Activity.BUSY;
    node.requestTicks(replica);
  }

  private boolean mayLead() {
    return writable && replica.state().isServing();
  }

  private boolean needsTicks() {
    return replica.snapshotInstaller().isInProgress()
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

  Activity activity() {
    return activity;
  }
}
