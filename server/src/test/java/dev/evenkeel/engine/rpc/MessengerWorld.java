package dev.evenkeel.engine.rpc;

import java.util.function.BooleanSupplier;

/// A test environment that creates messengers and waits for conditions in real or virtual time.
interface MessengerWorld extends AutoCloseable {
  /// Creates a messenger that has not been started and can resolve the other nodes' addresses.
  Messenger<Note> messenger(long identity, RpcLimits limits);

  /// Connects a newly started messenger to the other nodes.
  default void started(Messenger<Note> messenger) {}

  /// Waits until the condition holds.
  ///
  /// @throws AssertionError if the wait times out
  void await(BooleanSupplier condition) throws InterruptedException;

  @Override
  void close();
}
