package dev.evenkeel.engine.storage;

import java.io.IOException;

/// A store under test, with hooks to stall and crash it.
interface StoreUnderTest extends AutoCloseable {
  ItemStore store();

  /// Puts the store into a write stall.
  ///
  /// @return the key of a write that was rejected because of the stall
  byte[] stall() throws IOException;

  /// Simulates a crash and reopens the store.
  void crash() throws IOException;

  @Override
  void close();
}
