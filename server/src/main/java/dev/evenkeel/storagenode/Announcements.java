package dev.evenkeel.storagenode;

import dev.evenkeel.message.About;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Route;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.RouteMap;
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
final class Announcements {
  /// Every route is republished once per round.
  static final Duration ROUND = Duration.ofMinutes(1);

  private final NodeParts node;
  private final ReplicaRegister replicas;
  private final RouteMap routes;
  private final Presence presence;

  /// The peers that have received all routes, with their map role at that time.
  private final SortedMap<Long, About.Map> greeted = new ConcurrentSkipListMap<>();

  /// The peers that keep the partition map. Updated together with `syncedPeers`.
  private volatile List<Long> keepers = List.of();

  /// The last group republished in this round. This and the next two fields are accessed only by
  /// the ticker.
  private long reached;

  private long told;
  private long roundBegan;

  Announcements(NodeParts node, ReplicaRegister replicas, RouteMap routes, Presence presence) {
    this.node = node;
    this.replicas = replicas;
    this.routes = routes;
    this.presence = presence;
    this.roundBegan = node.environment().clock().monotonicNanos();
  }

  /// Publishes a replica's route after it becomes leader or its members change.
  void tell(StorageReplica replica) {
    Route route = replica.route();
    Set<Long> members = members(route);
    @Nullable Route before = routes.find(route.group());
    if (before != null) {
      // Removed members must be notified too.
      members.addAll(members(before));
    }
    routes.learn(route);
    for (long peer : node.messenger().connected()) {
      if (isTold(peer) || members.contains(peer)) {
        node.messenger().send(peer, new NodeMessage.Leads(route));
      }
    }
  }

  private static Set<Long> members(Route route) {
    Set<Long> members = new TreeSet<>();
    route.configuration().members().stream().map(Member::node).forEach(members::add);
    return members;
  }

  private boolean isTold(long peer) {
    return presence.about(peer).map() != About.Map.ASKS;
  }

  /// Handles a peer's heartbeat. A peer that is new or has changed its map role receives all routes
  /// that concern it.
  void heard(long peer, About about) {
    if (greeted.put(peer, about.map()) == about.map()) {
      return;
    }
    look();
    for (StorageReplica replica : replicas.all()) {
      if (replica.serves() && (isTold(peer) || replica.configuration().contains(peer))) {
        node.messenger().send(peer, new NodeMessage.Leads(replica.route()));
      }
    }
  }

  void gone(long peer) {
    greeted.remove(peer);
    look();
  }

  private void look() {
    keepers =
        greeted.entrySet().stream()
            .filter(peer -> peer.getValue() == About.Map.KEEPS)
            .map(Map.Entry::getKey)
            .toList();
  }

  /// Returns the IDs of the peers that keep the partition map.
  List<Long> keepers() {
    return keepers;
  }

  /// Republishes the routes that are due in the current round. Called by the ticker.
  void repeat(long now) {
    long passed = now - roundBegan;
    long due = Math.min(replicas.size(), replicas.size() * passed / ROUND.toNanos());
    for (StorageReplica replica : replicas.behind(reached)) {
      if (told >= due) {
        return;
      }
      told++;
      reached = replica.group();
      if (replica.serves()) {
        NodeMessage news = new NodeMessage.Leads(replica.route());
        node.messenger().connected().stream()
            .filter(this::isTold)
            .forEach(peer -> node.messenger().send(peer, news));
      }
    }
    if (passed >= ROUND.toNanos()) {
      reached = 0;
      told = 0;
      roundBegan = now;
    }
  }
}
