package dev.evenkeel.cluster.message;

import java.util.List;

/// Distributes the partition map and the catalogue (MemDS).
public sealed interface RoutingMessage extends NodeMessage {
  /// Announces a group's leader and members. Sent to the nodes that keep the partition map and to
  /// the group's members, on every change and periodically.
  record RouteUpdate(Route route) implements RoutingMessage {}

  /// Looks up the routes for keys. The response is [Routes].
  record GetRoutes(List<RouteQuery> queries) implements RoutingMessage {}

  /// Asks whether the node leads the group. The response is [Routes].
  record ConfirmLeader(long group) implements RoutingMessage {}

  /// The response to [GetRoutes], with the routes that differ from the requester's. Also the
  /// response to [ConfirmLeader], with the group's route if the node is its leader.
  record Routes(List<Route> routes) implements RoutingMessage {}

  /// Asks how the receiver's partition map differs from the sender's; see `Directory`. The response
  /// is [Compared].
  ///
  /// @param prefix the key prefix of the range to compare
  @SuppressWarnings("ArrayRecordComponent")
  record Compare(byte[] prefix, long hash) implements RoutingMessage {}

  /// The response to [Compare].
  record Compared(List<MerkleRange> ranges, List<Route> routes) implements RoutingMessage {
    public static final Compared SAME = new Compared(List.of(), List.of());
  }

  /// Asks how the groups are distributed over the nodes. The response is [Distribution].
  record GetDistribution() implements RoutingMessage {}

  /// The response to [GetDistribution].
  record Distribution(ReplicaDistribution distribution) implements RoutingMessage {}

  /// Reports the sender's catalogue position. A MemDS server responds with the changes since then,
  /// as a [ReplicaMessage.ReplicaResponse]. If it cannot, or if the sender gave no slot, it
  /// responds with only its own position.
  ///
  /// @param position a slot of the system partition; 0 for none, −1 if it cannot be determined
  record CatalogueAt(long position) implements RoutingMessage {}
}
