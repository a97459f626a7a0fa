package dev.evenkeel.engine.wal;

/// The result of an append.
public enum AppendOutcome {
  /// The record is queued and will become durable in append order, as reported by
  /// [LogListener#durable].
  ACCEPTED,

  /// Rejected because the disk is nearly full. Appends resume automatically when space is freed.
  DISK_FULL,

  /// Rejected because the queue of pending records is full.
  OVERLOADED,

  /// Rejected because a write or sync has failed. No further append will be accepted.
  FAILED,

  /// Rejected because the log is closing.
  CLOSED
}
