package dev.evenkeel.engine.rpc;

/// Runs the messenger contract over the simulated network.
class SimulatedMessengerTest extends MessengerContract {
  @Override
  MessengerWorld open() {
    return new SimulatedWorld(1);
  }
}
