package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Publishes the routes of the groups that this node leads, to the nodes that keep the partition
/// map and to each group's current and former members. Routes are sent when they change and when a
/// node connects. They are also republished continuously at a constant rate, so that lost messages
/// are eventually repaired.
final class RoutePublisher {
  /// Every route is republished once per round.
  static final Duration ROUND = Duration.ofMinutes(1);

  private final ReplicaContext node;
  private final ReplicaRegistry replicas;
  private final RouteMap routes;
  private final FailureDetector failureDetector;

  /// The peers that have received all routes, with their map role at that time.
  private final SortedMap<Long, NodeReport.MapRole> syncedPeers = new ConcurrentSkipListMap<>();

  /// The peers that keep the partition map. Updated together with `syncedPeers`.
  private volatile List<Long> mapServers = List.of();

  /// Accessed only by the ticker.
  private final ReplicaRound round;

  RoutePublisher(
      ReplicaContext node,
      ReplicaRegistry replicas,
      RouteMap routes,
      FailureDetector failureDetector) {
    this.node = node;
    this.replicas = replicas;
    this.routes = routes;
    this.failureDetector = failureDetector;
    this.round =
        new ReplicaRound(
            replicas, ROUND, Integer.MAX_VALUE, node.environment().clock().monotonicNanos());
  }

  /// Publishes a replica's route after it becomes leader or its members change.
  void publish(StorageReplica replica) {
    Route route = replica.route();
    Set<Long> members = members(route);
    @Nullable Route before = routes.find(route.group());
    if (before != null) {
      // Removed members must be notified too.
      members.addAll(members(before));
    }
    routes.learn(route);
    for (long peer : node.messenger().connected()) {
      if (receivesAllRoutes(peer) || members.contains(peer)) {
        node.messenger().send(peer, new RoutingMessage.RouteUpdate(route));
      }
    }
  }

  private static Set<Long> members(Route route) {
    Set<Long> members = new TreeSet<>();
    route.configuration().members().stream().map(Member::node).forEach(members::add);
    return members;
  }

  private boolean receivesAllRoutes(long peer) {
    return failureDetector.report(peer).map() != NodeReport.MapRole.CLIENT;
  }

  /// Handles a peer's heartbeat. A peer that is new or has changed its map role receives all routes
  /// that concern it.
  void onHeartbeat(long peer, NodeReport report) {
    if (syncedPeers.put(peer, report.map()) == report.map()) {
      return;
    }
    updateMapServers();
    for (StorageReplica replica : replicas.all()) {
      if (replica.serves() && (receivesAllRoutes(peer) || replica.configuration().contains(peer))) {
        node.messenger().send(peer, new RoutingMessage.RouteUpdate(replica.route()));
      }
    }
  }

  void onDisconnected(long peer) {
    syncedPeers.remove(peer);
    updateMapServers();
  }

  private void updateMapServers() {
    mapServers =
        syncedPeers.entrySet().stream()
            .filter(peer -> peer.getValue() == NodeReport.MapRole.SERVER)
            .map(Map.Entry::getKey)
            .toList();
  }

  /// Returns the IDs of the peers that keep the partition map.
  List<Long> mapServers() {
    return mapServers;
  }

  /// Republishes the routes that are due in the current round. Called by the ticker.
  void republish(long now) {
    for (StorageReplica replica : round.next(now)) {
      if (replica.serves()) {
        NodeMessage update = new RoutingMessage.RouteUpdate(replica.route());
        node.messenger().connected().stream()
            .filter(this::receivesAllRoutes)
            .forEach(peer -> node.messenger().send(peer, update));
      }
    }
  }
}
