package dev.evenkeel.engine.storage;

import java.io.IOException;

/// Loads many key-value pairs into a store at once, bypassing its memtables. The data is written to
/// disk only once and does not compete with other writes for memory. Not thread-safe; methods may
/// block on the disk. After a failure, the writer can only be closed.
public interface BulkWriter extends AutoCloseable {
  /// @param key must be greater than all keys added before
  void put(byte[] key, byte[] value) throws IOException;

  /// Finishes the input, which must contain at least one pair, and performs all the slow work.
  void seal() throws IOException;

  /// Makes all pairs visible. They are durable after the next [ItemStore#flush], and may become
  /// durable before earlier writes to other keys.
  void commit() throws IOException;

  /// Discards any uncommitted data.
  @Override
  void close();
}
