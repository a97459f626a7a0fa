package dev.evenkeel.engine.rpc;

import java.util.function.Consumer;

/// Handles messages from other nodes. Called on a transport thread, concurrently for different
/// lanes; see [Messenger#send] for the order. Must not block.
///
/// @param <M> the message type
public interface Receiver<M> {
  /// @param from the sender's identity
  void message(long from, M message);

  /// @param from the caller's identity
  /// @param respond must be called at most once, at any time and on any thread; if it is never
  ///   called, the caller times out
  void request(long from, M request, Consumer<M> respond);
}
