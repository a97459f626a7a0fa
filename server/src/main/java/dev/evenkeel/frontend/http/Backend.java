package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The services that the endpoint delegates to.
///
/// @param state the node's health and status
/// @param eventLoopRegistrar called on each event loop's thread to register it; see
///   `Tasks.registerEventLoop`
public record Backend(
    Dispatcher dispatcher,
    Gate gate,
    Telemetry telemetry,
    NodeState state,
    Clock clock,
    Consumer<Executor> eventLoopRegistrar,
    Regions regions) {
  /// Creates a backend that serves no peers.
  public Backend(
      Dispatcher dispatcher,
      Gate gate,
      Telemetry telemetry,
      NodeState state,
      Clock clock,
      Consumer<Executor> eventLoopRegistrar) {
    this(dispatcher, gate, telemetry, state, clock, eventLoopRegistrar, Regions.NONE);
  }

  public Backend with(Regions other) {
    return new Backend(dispatcher, gate, telemetry, state, clock, eventLoopRegistrar, other);
  }

  public Backend with(Dispatcher other) {
    return with(other, gate, state);
  }

  public Backend with(Dispatcher operations, Gate otherGate, NodeState otherState) {
    return new Backend(
        operations, otherGate, telemetry, otherState, clock, eventLoopRegistrar, regions);
  }
}
