package dev.evenkeel.tools.workload;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.OwnTables;

/// Clients of a cluster, with the checks that must hold for what they observe.
public interface Workload {
  /// Creates the tables and their initial items.
  void prepare(OwnTables tables) throws ClientException, InterruptedException;

  /// Starts the clients.
  void start();

  /// Returns the clients, to check and stop them.
  ClientThreads clients();

  /// Compares the cluster's data with what the clients observed. The clients must have stopped, and
  /// the cluster must be available.
  ///
  /// @return a description of what was checked
  /// @throws Violation if a check fails
  String verify() throws InterruptedException;
}
