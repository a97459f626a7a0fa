package dev.evenkeel.cluster.message;

import java.util.List;

/// Queries about the versions that the cluster's processes support.
public sealed interface UpgradeMessage extends NodeMessage {
  /// Requests [Versions]. The receiver first reads the cluster version and prepares for a
  /// finalization that is in progress.
  record GetVersions() implements UpgradeMessage {}

  /// The response to [GetVersions].
  ///
  /// @param required the version that the sender's data directory durably requires
  /// @param peers the processes that are connected to the sender
  record Versions(int required, List<Peer> peers) implements UpgradeMessage {}

  /// @param zone empty if the process has not reported it yet
  /// @param versionMax the highest cluster version that the process supports
  record Peer(int node, String zone, int versionMax) {}
}
