package dev.evenkeel.engine.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Receives the records of a log that is being opened, in the order in which they were appended.
public interface LogReplay {
  /// Receives one record. Records of slots that were already released may be replayed too.
  ///
  /// @param payload read-only, and valid only during the call
  void record(long group, byte kind, long ballot, long slot, ByteBuffer payload) throws IOException;

  /// Whether the note that was replayed last makes all earlier records of its group obsolete. The
  /// log then never reads them back.
  default boolean discardedEarlierRecords() {
    return false;
  }
}
