package dev.evenkeel.engine.wal;

import java.io.IOException;

/// Receives the log's notifications for one group. Called on one of the log's threads, one call at
/// a time. Must not block.
public interface LogListener {
  /// Reports that the group's appends up to and including `sequence` ([LogGroup#appended]) are
  /// durable. Called once for each batch that contains records of the group.
  void durable(long sequence);

  /// Reports that the log has failed. Unacknowledged records may or may not survive a restart.
  /// Called once.
  void failed(IOException cause);
}
