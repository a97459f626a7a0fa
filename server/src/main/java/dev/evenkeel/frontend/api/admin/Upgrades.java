package dev.evenkeel.frontend.api.admin;

import java.util.List;

/// Operator actions on the cluster version. All methods block.
public interface Upgrades {
  Status status();

  /// Raises the cluster version to the highest that this process supports.
  ///
  /// @return a description of what was done, or of what a dry run would do
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if a process is older or a
  ///   node is unreachable
  String finalizeUpgrade(boolean isDryRun);

  /// @param newestVersion the highest version that any process supports
  /// @param mayRollBack whether releases that support only `clusterVersion` can still run
  /// @param message a summary that names the next step
  record Status(
      String clusterId,
      int clusterVersion,
      int newestVersion,
      boolean mayRollBack,
      List<Node> nodes,
      String message) {}

  /// @param version the highest cluster version that the process supports, or 0 if unknown
  /// @param isReachable false also if the node is still starting
  record Node(int number, String zone, boolean isRouter, boolean isReachable, int version) {}
}
