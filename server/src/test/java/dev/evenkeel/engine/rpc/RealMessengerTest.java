package dev.evenkeel.engine.rpc;

/// Runs the messenger contract over real sockets.
class RealMessengerTest extends MessengerContract {
  @Override
  MessengerWorld open() {
    return new RealWorld(node -> null);
  }
}
