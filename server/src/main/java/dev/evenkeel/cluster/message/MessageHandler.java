package dev.evenkeel.cluster.message;

import java.util.function.Consumer;

/// Handles one family of messages from other nodes. Called on a transport thread; must not block.
/// The handler of [ReplicaMessage]s is called concurrently. Of all others, one runs at a time.
///
/// @param <F> the family
public interface MessageHandler<F extends NodeMessage> {
  /// Handles a one-way message.
  default void onMessage(long from, F message) {
    throw unexpected(message);
  }

  /// Handles a request.
  ///
  /// @param respond must be called at most once, at any time and on any thread
  default void onRequest(long from, F request, Consumer<NodeMessage> respond) {
    throw unexpected(request);
  }

  /// Returns the exception for a message that the protocol does not allow, such as a response that
  /// was sent as a request.
  default IllegalArgumentException unexpected(F message) {
    return new IllegalArgumentException("unexpected message: " + message);
  }
}
