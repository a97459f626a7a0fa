package dev.evenkeel.cluster.routing;

import dev.evenkeel.cluster.message.ReplicaDistribution;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The routes of all partitions in the cluster, on a node that holds the full map. Thread-safe and
/// non-blocking.
public interface Directory {
  /// Records a route published by a leader.
  ///
  /// @return whether the route was new
  boolean learn(Route received);

  /// Returns the group's route, or null if it is unknown.
  @Nullable Route find(long group);

  /// Returns the route of the partition that contains a key. Returns null if the route is unknown
  /// or the caller already has it. The parameters are those of
  /// [dev.evenkeel.cluster.message.RouteQuery].
  @Nullable Route lookUp(long group, byte[] key, long stamp);

  /// Removes the route of a dropped group.
  void forget(long group);

  /// Returns a live, unordered view of the known groups.
  Collection<Long> groups();

  /// Returns all routes.
  List<Route> all();

  ReplicaDistribution spread();

  /// Compares part of the map with another server's copy, so that the other server can locate
  /// differences.
  ///
  /// @param prefix the key prefix of the part to compare
  /// @param hash the other server's hash of that part
  /// @return sub-ranges to compare next and routes to compare directly; empty if the hashes match
  RoutingMessage.Compared compare(byte[] prefix, long hash);
}
