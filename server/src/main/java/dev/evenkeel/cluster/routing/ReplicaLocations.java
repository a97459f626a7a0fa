package dev.evenkeel.cluster.routing;

import java.util.List;

/// The locations of a partition's replicas.
///
/// @param leader the leader's node number, or 0 if unknown
public record ReplicaLocations(int leader, List<Member> members) {
  /// @param kind `storage` or `log`
  public record Member(int node, String zone, String kind) {}
}
