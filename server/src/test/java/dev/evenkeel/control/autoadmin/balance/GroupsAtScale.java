package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.autoadmin.table.Placement;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.replication.storagenode.ZonePlacement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Models the groups and nodes of a large region. The stub nodes lead groups, fail and accept
/// replicas. The real [Placement] and [ZonePlacement] choose initial members and replacements.
final class GroupsAtScale {
  static final int NODES = 999;
  private static final int ZONES = 3;
  private static final int TABLES = 1_000;
  private static final int PARTITIONS = 1_000;

  /// A failed leader is replaced within half a second after its lease expires.
  private static final long LEASE = Duration.ofSeconds(2).toNanos();

  private static final long ELECTION = Duration.ofMillis(500).toNanos();

  /// Interval at which a leader checks its groups.
  private static final long POLL_INTERVAL = Duration.ofMillis(200).toNanos();

  /// Time to open one replica. A node opens them one at a time.
  private static final long OPENING = Duration.ofMillis(1).toNanos();

  private final VirtualTime time;
  private final SplittableRandom random;

  /// Receives every route change.
  private final Consumer<Route> listener;

  private final Route[] routes = new Route[TABLES * PARTITIONS];
  private final List<Long> nodes = new ArrayList<>();
  private final ZonePlacement placement;

  /// When each node will have opened all replicas requested from it.
  private final Map<Long, Long> busyUntil = new HashMap<>();

  /// Number of replacement replicas placed on each node.
  private final Map<Long, Integer> taken = new TreeMap<>();

  private boolean isZoneLost;
  private int underReplicated;

  GroupsAtScale(VirtualTime time, SplittableRandom random, Consumer<Route> listener) {
    this.time = time;
    this.random = random;
    this.listener = listener;
    Map<Integer, String> zones = new TreeMap<>();
    List<List<Long>> byZone = new ArrayList<>();
    for (int zone = 0; zone < ZONES; zone++) {
      byZone.add(new ArrayList<>());
    }
    for (int node = 0; node < NODES; node++) {
      nodes.add(NodeIdentity.of(node, node + 1L));
      byZone.get(node % ZONES).add(nodes.getLast());
      zones.put(node, Character.toString('a' + node % ZONES));
    }
    placement = new ZonePlacement(new Zones(zones));
    long number = 2;
    for (int table = 0; table < TABLES; table++) {
      Partitioning partitioning = new Partitioning(number, PARTITIONS);
      number += Partitioning.numbers(PARTITIONS);
      for (int i = 0; i < PARTITIONS; i++) {
        long group = partitioning.partition(i).group();
        List<Member> members =
            Placement.chooseNodes(byZone, group).stream()
                .map(node -> new Member(node, Member.Kind.STORAGE))
                .toList();
        long leader = members.get(random.nextInt(members.size())).node();
        routes[table * PARTITIONS + i] =
            new Route(partitioning.partition(i), leader, 1, Configuration.first(members));
      }
    }
  }

  int size() {
    return routes.length;
  }

  /// Returns the current route of the group at the given index.
  Route route(int index) {
    return routes[index];
  }

  boolean isUp(long node) {
    return !isZoneLost || NodeIdentity.node(node) % ZONES != 0;
  }

  /// Returns the number of groups whose lost member has not been replaced yet.
  int underReplicated() {
    return underReplicated;
  }

  /// Returns the number of replacement replicas on each node that received any.
  Map<Long, Integer> taken() {
    return taken;
  }

  void loseZone() {
    isZoneLost = true;
    nodes.removeIf(node -> !isUp(node));
    long failed = StorageOptions.DEFAULT.failedAfter().toNanos();
    for (int i = 0; i < routes.length; i++) {
      int index = i;
      if (!isUp(routes[i].leader())) {
        time.after(LEASE + random.nextLong(ELECTION), () -> elect(index));
      }
      underReplicated++;
      time.after(failed + random.nextLong(POLL_INTERVAL), () -> replace(index));
    }
  }

  private void elect(int index) {
    Route route = routes[index];
    long next =
        route.configuration().members().stream()
            .map(Member::node)
            .filter(this::isUp)
            .findFirst()
            .orElseThrow();
    publish(index, new Route(route.partition(), next, 2, route.configuration()));
  }

  /// Models the leader opening a replacement replica and adding it to the group on a later poll.
  private void replace(int index) {
    Route route = routes[index];
    long gone =
        route.configuration().members().stream()
            .map(Member::node)
            .filter(node -> !isUp(node))
            .findFirst()
            .orElseThrow();
    long spare =
        placement.spare(route.group(), route.configuration(), gone, nodes, 0).orElseThrow();
    taken.merge(spare, 1, Integer::sum);
    long opened = Math.max(time.now(), busyUntil.getOrDefault(spare, 0L)) + OPENING;
    busyUntil.put(spare, opened);
    long polls = (opened - time.now()) / POLL_INTERVAL + 1;
    time.after(polls * POLL_INTERVAL, () -> addMember(index, gone, spare));
  }

  private void addMember(int index, long gone, long spare) {
    Route route = routes[index];
    Configuration next = route.configuration().replacing(gone, new Member(spare, Member.Kind.LOG));
    underReplicated--;
    publish(index, new Route(route.partition(), route.leader(), route.generation(), next));
  }

  private void publish(int index, Route route) {
    routes[index] = route;
    listener.accept(route);
  }
}
