package dev.evenkeel.data.model;

/// The source and progress of a table restore. The table stays CREATING until the restore
/// completes.
///
/// @param backup the ID of the backup being restored
/// @param backupArn the backup's ARN; empty for a point-in-time restore
/// @param sourceArn the ARN of the table that was backed up; empty for an import
/// @param restoreMillis the time of the request, or the target time of a point-in-time restore, in
///   epoch milliseconds
/// @param phase the current phase
/// @param done the number of backup chunks loaded so far
/// @param total the total number of backup chunks
/// @param problem a human-readable reason why the restore is stalled; empty if it is not
public record RestoreState(
    String backup,
    String backupArn,
    String sourceArn,
    long restoreMillis,
    Phase phase,
    int done,
    int total,
    String problem) {
  /// The phases of a restore, in order.
  public enum Phase {
    /// Items are being written.
    LOADING,
    /// The global indexes are being configured on the table's partitions.
    LOADED,
    /// The global indexes are being backfilled.
    INDEXING
  }

  /// Returns the state of a restore that has not made any progress yet.
  ///
  /// @param arn the backup's ARN, if the caller knows it
  /// @param millis the time shown in the restore summary
  public static RestoreState started(Backup backup, String arn, String sourceArn, long millis) {
    return new RestoreState(
        backup.id(), arn, sourceArn, millis, Phase.LOADING, 0, backup.chunks(), "");
  }

  public RestoreState with(Phase next) {
    return new RestoreState(
        backup, backupArn, sourceArn, restoreMillis, next, done, total, problem);
  }

  public RestoreState progress(int chunks, int all) {
    return new RestoreState(backup, backupArn, sourceArn, restoreMillis, phase, chunks, all, "");
  }

  public RestoreState stalled(String reason) {
    return new RestoreState(
        backup, backupArn, sourceArn, restoreMillis, phase, done, total, reason);
  }

  /// Returns the state of a table that an import loads. Its items are first sorted into a backup
  /// with the import's ID.
  public static RestoreState ofImport(String id, long millis) {
    return new RestoreState(id, "", "", millis, Phase.LOADING, 0, 0, "");
  }

  public boolean isImport() {
    return sourceArn.isEmpty();
  }

  public boolean isStalled() {
    return !problem.isEmpty();
  }
}
