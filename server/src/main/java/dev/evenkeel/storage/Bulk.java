package dev.evenkeel.storage;

import java.io.IOException;

/// Many pairs that go into a store at once, past its tables in memory: they are written to the disk
/// only once, and take nothing from other writes. One thread at a time, which may wait for the
/// disk. After a failure it can only be closed.
public interface Bulk extends AutoCloseable {
  /// @param key above all that were put before
  void put(byte[] key, byte[] value) throws IOException;

  /// Nothing is put any more; there is a pair at least. Does all that takes long.
  void seal() throws IOException;

  /// Makes all pairs visible. They are durable after the next [ItemStore#flush], and may be so
  /// before earlier writes of other keys are.
  void commit() throws IOException;

  /// What is not committed is dropped.
  @Override
  void close();
}
