package dev.evenkeel.simulation.allfeatures;

import java.util.function.Consumer;

/// The procedures of `docs/operate`.
public enum Procedure {
  BACK_UP(cluster -> new Copies(cluster).backUp()),
  RESTORE_TABLE(cluster -> new Copies(cluster).restore()),
  EXPORT_AND_IMPORT(cluster -> new Copies(cluster).export()),
  EXPORT_CHANGES(cluster -> new Copies(cluster).exportChanges()),
  BULK_PUT(cluster -> new BulkLoad(cluster).run()),
  RESTORE_REGION(cluster -> new RegionRestore(cluster).run()),
  CLONE(cluster -> new DirectoryCopies(cluster).runClone()),
  PUT_BACK(cluster -> new DirectoryCopies(cluster).putBack()),
  FAIL_OVER(cluster -> new ReplicaChanges(cluster).failOver()),
  REMOVE_REPLICA(cluster -> new ReplicaChanges(cluster).remove()),
  LOSE_REGION(cluster -> new ReplicaChanges(cluster).lose()),
  LOSE_REGION_DURING_FILL(cluster -> new ReplicaChanges(cluster).loseDuringFill()),
  PAIR_AND_REPAIR(cluster -> new ReplicaChanges(cluster).pairAndRepair()),
  RECREATE_TABLE(Cluster::recreateTable),
  CHANGE_INDEX(cluster -> cluster.deployment.extraIndex.change(cluster)),
  CHANGE_ACCESS(cluster -> cluster.resources.change()),
  CHANGE_CAPACITY(cluster -> new CapacityChanges(cluster).run()),
  CREATE_OVERSIZED_TABLE(OversizedTable::run),
  ROLL_OUT(cluster -> new NodeChanges(cluster).rollOut()),
  ROTATE_SECRET(cluster -> new SecretRotation(cluster).run()),
  ROLLING_RESTART(cluster -> new NodeChanges(cluster).restartAll()),
  COMPETING_RESTARTS(cluster -> new CompetingRestarts(cluster).run()),
  BE_ABSENT(cluster -> new NodeChanges(cluster).beAbsent()),
  DRAIN(cluster -> new NodeChanges(cluster).drain()),
  REPLACE_NODE(cluster -> new NodeChanges(cluster).replace()),
  FREE_DISK_SPACE(FullDisks::run),
  RECOVER(cluster -> new QuorumLoss(cluster).run()),
  RECOVER_BY_MISTAKE(MistakenRecovery::run),
  SCRUB_REPAIR(cluster -> new ScrubRepair(cluster).run()),
  CHANGE_PACE(cluster -> new Copies(cluster).atAnotherPace()),
  ROTATE_KEY(KeyRotation::run),
  SCHEDULE_BACKUPS(cluster -> new Copies(cluster).schedule()),
  RESTORE_ELSEWHERE(cluster -> new ForeignRestore(cluster).run()),
  KEEP_BACKUPS(cluster -> cluster.housekeeping.protect()),
  MISTYPE_RETENTION(cluster -> cluster.housekeeping.mistypeRetention()),
  PRUNE_UNDER_WRONG_CLOCKS(cluster -> new WrongClocks(cluster).run()),
  RETIRE_KEY(cluster -> new KeyRetirement(cluster).run()),
  MISTYPE_ARCHIVE(cluster -> new ArchiveChanges(cluster).mistype()),
  MOVE_ARCHIVE(cluster -> new ArchiveChanges(cluster).move()),
  RESTORE_DAMAGED(cluster -> new DamagedArchive(cluster).run()),
  CHANGE_SETTINGS(cluster -> cluster.settings.run()),
  DELETE_RUNNING_TIMELINE(MistakenTimelineDeletion::run),
  PROMOTE_REPLICA(DirectoryCopies::putBackAll);

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Consumer<Cluster> action;

  Procedure(Consumer<Cluster> action) {
    this.action = action;
  }

  /// Whether the procedure involves the global table, or another region's cluster or archive.
  boolean needsPeers() {
    return switch (this) {
      case RESTORE_REGION,
          PUT_BACK,
          PROMOTE_REPLICA,
          FAIL_OVER,
          REMOVE_REPLICA,
          LOSE_REGION,
          LOSE_REGION_DURING_FILL,
          PAIR_AND_REPAIR,
          CHANGE_INDEX,
          ROTATE_SECRET,
          RECOVER,
          RECOVER_BY_MISTAKE,
          RESTORE_ELSEWHERE,
          MISTYPE_ARCHIVE,
          RESTORE_DAMAGED ->
          true;
      default -> false;
    };
  }

  /// Whether the procedure stops nodes or takes the archive away, so that running jobs can fail.
  boolean interruptsJobs() {
    return switch (this) {
      case FAIL_OVER,
          CLONE,
          PUT_BACK,
          PROMOTE_REPLICA,
          RECOVER,
          RECOVER_BY_MISTAKE,
          ROLL_OUT,
          ROLLING_RESTART,
          COMPETING_RESTARTS,
          BE_ABSENT,
          REPLACE_NODE,
          MISTYPE_ARCHIVE,
          MOVE_ARCHIVE,
          FREE_DISK_SPACE ->
          true;
      default -> false;
    };
  }

  /// Whether the operator accepts that a region loses its recent changes.
  boolean losesWrites() {
    return switch (this) {
      case RESTORE_REGION,
          PUT_BACK,
          PROMOTE_REPLICA,
          LOSE_REGION,
          LOSE_REGION_DURING_FILL,
          RECOVER,
          RECOVER_BY_MISTAKE ->
          true;
      default -> false;
    };
  }

  void run(Cluster cluster) {
    action.accept(cluster);
  }
}
