package dev.evenkeel.simulation.workload;

/// A group of simulated clients and the checks on their results.
public interface Workload {
  /// Starts the clients, which run until the session is stopped.
  void start();

  /// Runs the checks that require all clients to have stopped and the region to be healthy.
  /// Requests sent from here are still served and can fail the run.
  default void finish() {}
}
