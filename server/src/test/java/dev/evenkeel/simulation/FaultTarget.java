package dev.evenkeel.simulation;

import dev.evenkeel.node.wiring.Database;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The interface through which faults are injected into a region's nodes until the region heals.
public interface FaultTarget extends Service {
  /// Chooses the node for the next fault.
  SimulatedNode<Database> victim(RandomGenerator random);

  /// Returns all nodes.
  List<SimulatedNode<Database>> machines();

  /// Restarts a node gracefully, as an operator would.
  void restartGracefully(SimulatedNode<Database> node);

  /// Runs the action repeatedly at random times until the region heals.
  ///
  /// @param meanNanos the mean interval between runs
  void injectRepeatedly(String name, long meanNanos, Runnable action);

  /// Registers an action to run before each node start, as long as faults are being injected.
  void beforeStart(Consumer<SimulatedNode<Database>> action);
}
