package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Locates a group's replicas, in this process or on other nodes, and sends requests to them.
/// Thread-safe.
public interface ReplicaLocator {
  /// Returns the replica in this process that currently leads the group, or null.
  @Nullable LocalReplica localLeader(long group);

  /// Whether a replica in this process currently leads the group.
  default boolean isLedLocally(long group) {
    return localLeader(group) != null;
  }

  /// Returns the known children of the group's partition, or an empty list if it is not known to
  /// have been split.
  List<Partition> children(long group);

  /// Records that a partition reported being split into `children`.
  void onSplit(long group, List<Partition> children);

  /// Returns the nodes to try for the group, best candidate first: the leader, or the nearest
  /// replica for an eventually consistent read.
  List<Long> nodes(long group, boolean consistent);

  /// Returns the first of the [#nodes] for a consistent request, or 0 if the caller must list them.
  /// Most requests need no other, and the list grows with the cluster.
  default long knownLeader(long group) {
    return 0;
  }

  /// Returns this process's view of which node leads each group.
  RouteMap routes();

  /// Returns the MemDS servers that can be queried for routes.
  default List<Long> mapServers() {
    return List.of();
  }

  /// Returns how much longer a response from another zone normally takes.
  default Duration zoneRoundTrip() {
    return Duration.ZERO;
  }

  /// Returns the group's replica on the given node, or null if there is none in this process.
  @Nullable LocalReplica local(long node, long group);

  /// Sends a request to another node.
  void call(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done);
}
