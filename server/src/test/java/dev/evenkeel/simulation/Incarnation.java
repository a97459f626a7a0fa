package dev.evenkeel.simulation;

import java.util.random.RandomGenerator;

/// One incarnation of a simulated node's process, from start to crash. Once it has ended, its
/// events are dropped, and its threads stay parked until they are garbage collected.
final class Incarnation {
  /// See [SimulatedNode#delayReads].
  long readDelayNanos;

  private final Simulator simulator;
  private final String name;
  private final Runnable afterEvent;
  private boolean over;
  private long pausedUntilNanos;

  /// @param afterEvent runs after each event of this incarnation
  Incarnation(Simulator simulator, String name, Runnable afterEvent) {
    this.simulator = simulator;
    this.name = name;
    this.afterEvent = afterEvent;
  }

  /// Returns the node name and incarnation number, such as `node-1/7`.
  String name() {
    return name;
  }

  Simulator simulator() {
    return simulator;
  }

  RandomGenerator stream(String purpose) {
    return simulator.stream(name + "/" + purpose);
  }

  Simulator.Event after(long delayNanos, String kind, Runnable task) {
    return simulator.after(delayNanos, this, kind, task);
  }

  /// Suspends all events of this incarnation for the given time.
  void pause(long nanos) {
    pausedUntilNanos = Math.max(pausedUntilNanos, simulator.nowNanos() + nanos);
  }

  /// Returns when the pause ends, which is in the past if the process is not paused.
  long pausedUntilNanos() {
    return pausedUntilNanos;
  }

  boolean isOver() {
    return over;
  }

  void end() {
    over = true;
    simulator.cancelAll(this);
  }

  void afterEvent() {
    afterEvent.run();
  }
}
