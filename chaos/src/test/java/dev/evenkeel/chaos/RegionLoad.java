package dev.evenkeel.chaos;

/// A client workload for a cluster, with the checks that must hold afterwards.
interface RegionLoad {
  /// Creates the tables and their initial items.
  void prepare(RegionProcesses region) throws Exception;

  /// Starts the clients.
  void start(RegionProcesses region);

  RegionCounts counts();

  /// Stops the clients and rethrows any failure that they encountered.
  void stop() throws Exception;

  /// Compares the cluster's data with what the clients observed. All nodes must be running.
  void verify(RegionProcesses region) throws Exception;
}
