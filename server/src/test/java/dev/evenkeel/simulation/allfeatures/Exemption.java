package dev.evenkeel.simulation.allfeatures;

/// The counted reasons for which the checker demands less. Each use names a table and a period.
enum Exemption {
  // A job may fail if trouble overlaps it or the log that it reads.
  FAILED_BACKUP,
  FAILED_RESTORE,
  FAILED_RESTORE_ELSEWHERE,
  FAILED_EXPORT,
  FAILED_INCREMENTAL_EXPORT,
  FAILED_IMPORT,

  /// The times that the clocks have shown twice cannot be restored.
  CLOCK_GAP,

  /// After a step of the clocks, a reported time no longer says which later writes are lost.
  LOSS_AFTER_CLOCK_STEP,

  /// A restore has warned that its archive is missing a part of the ledger.
  DAMAGED_LEDGER,

  // The rest are faults of the product, which are listed until they are fixed.

  /// A power failure during an election can leave a gap in the archive.
  FAULT_ELECTION_GAP,

  /// A transaction that was in progress in a copy can replace later writes once that is put back.
  FAULT_REPEATED_TRANSACTION,

  /// After a wrong clock, a global replica that was put back or recovered needs a repair.
  FAULT_REPAIR_AFTER_WRONG_CLOCK
}
