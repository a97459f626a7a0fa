package dev.evenkeel.simulation.allfeatures;

/// The reasons for which the checker demands less. Each use names a table and a period, and is
/// counted.
enum Exemption {
  // A job may fail if trouble overlaps it or the log that it reads.
  FAILED_BACKUP,
  FAILED_RESTORE,
  FAILED_RESTORE_ELSEWHERE,
  FAILED_REGION_RESTORE,
  FAILED_EXPORT,
  FAILED_INCREMENTAL_EXPORT,
  FAILED_IMPORT,

  /// A restore from a damaged copy of an archive has failed, and has named the reason.
  FAILED_DAMAGED_RESTORE,

  /// A change of a table is rejected amid trouble, or while another is under way.
  REJECTED_CHANGE,

  /// A rollout does not start or complete amid trouble.
  UNFINISHED_ROLLOUT,

  /// An encryption key cannot be retired while another timeline or a kept file needs it.
  KEY_IN_USE,

  /// A region has lost data since a change of an index, which may be part of that loss.
  LOST_INDEX_CHANGE,

  /// The times that the clocks have shown twice cannot be restored.
  CLOCK_GAP,

  /// After a step of the clocks, a reported time no longer says which later writes are lost.
  LOSS_AFTER_CLOCK_STEP,

  /// After trouble, a restore or a recovery may report a time that is not recent.
  ARCHIVE_BEHIND,

  /// A restore or a recovery has reported that transactions may be incomplete.
  PARTIAL_TRANSACTIONS
}
