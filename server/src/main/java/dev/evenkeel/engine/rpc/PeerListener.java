package dev.evenkeel.engine.rpc;

/// Receives peer connection events. Events for one node are delivered one at a time and in order,
/// and `connected` precedes the node's first message. The methods must not block or wait for a lock
/// that is held while a messenger is opened or closed.
public interface PeerListener {
  /// Called when messages can be sent to the node.
  void connected(long identity);

  /// Called when the node disconnects. Messages in flight in either direction may be lost.
  void disconnected(long identity);

  /// Called on every connection attempt that either side rejects.
  default void rejected(HandshakeRejection rejection) {}
}
