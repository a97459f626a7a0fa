package dev.evenkeel.control.autoadmin.balance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Nodes 1, 4 and 7 are in zone a, nodes 2, 5 and 8 in zone b, and nodes 3, 6 and 9 in zone c.
class BalancePlannerTest {
  private static final long MEGABYTE = 1 << 20;

  /// Groups are assigned to the tables round-robin.
  private static final int TABLES = 2;

  private final SortedMap<Long, Route> routes = new TreeMap<>();
  private final Map<Long, Long> sizes = new HashMap<>();
  private final Map<Long, Long> usage = new HashMap<>();
  private final Map<Integer, Long> capacities = new HashMap<>();
  private final SortedMap<Integer, String> zones = new TreeMap<>();

  private static long node(int number) {
    return NodeIdentity.of(number, 5);
  }

  private void begin(int groups, long sizeMax) {
    for (int node = 1; node <= 9; node++) {
      zones.put(node, Character.toString('a' + (node - 1) % 3));
    }
    Random random = new Random(1);
    for (long group = 1; group <= groups; group++) {
      put(group, 1, 1, 2, 3);
      sizes.put(group, sizeMax == 0 ? 0 : random.nextLong(sizeMax));
    }
  }

  private void put(long group, long leader, Configuration configuration) {
    routes.put(group, new Route(Partition.whole(group), leader, 1, configuration));
  }

  private void put(long group, int leader, int... members) {
    List<Member> all = new ArrayList<>();
    for (int member : members) {
      all.add(new Member(node(member), Member.Kind.STORAGE));
    }
    put(group, node(leader), Configuration.first(all));
  }

  private Map<Integer, Long> bytes() {
    Map<Integer, Long> bytes = new HashMap<>();
    routes.forEach((group, route) ->
        route
            .configuration()
            .members()
            .forEach(each ->
                bytes.merge(
                    NodeIdentity.node(each.node()), sizes.getOrDefault(group, 0L), Long::sum)));
    return bytes;
  }

  private Map<Integer, Long> spare() {
    Map<Integer, Long> spare = new HashMap<>(capacities);
    spare.replaceAll((node, capacity) -> capacity - bytes().getOrDefault(node, 0L));
    return spare;
  }

  private Route route(long group) {
    return Objects.requireNonNull(routes.get(group));
  }

  private BalancePlanner planner() {
    return new BalancePlanner(
        routes,
        zones,
        bytes(),
        spare(),
        group -> group % TABLES,
        group -> sizes.getOrDefault(group, 0L),
        usage);
  }

  /// Applies planned moves until none remain and returns their number.
  private int rebalance() {
    int count = 0;
    for (List<BalancePlanner.Move> moves = planner().moves(List.of(), 8);
        !moves.isEmpty();
        moves = planner().moves(List.of(), 8)) {
      for (BalancePlanner.Move move : moves) {
        Route route = route(move.group());
        Configuration next =
            route
                .configuration()
                .replacing(node(move.from()), new Member(node(move.to()), Member.Kind.STORAGE));
        long leader = route.leader() == node(move.from()) ? node(move.to()) : route.leader();
        put(move.group(), leader, next);
        assertThat(zones.get(move.to())).isEqualTo(zones.get(move.from()));
      }
      count += moves.size();
      assertThat(count).isLessThan(10_000);
    }
    return count;
  }

  private static void assertWithin(double share, LongStream values) {
    var summary = values.summaryStatistics();
    assertThat((double) summary.getMax()).isLessThanOrEqualTo(summary.getAverage() * (1 + share));
    assertThat((double) summary.getMin())
        .isGreaterThanOrEqualTo(summary.getAverage() * (1 - share));
  }

  private LongStream replicas() {
    return zones.keySet().stream()
        .mapToLong(node ->
            routes.values().stream()
                .filter(route -> route.configuration().contains(node(node)))
                .count());
  }

  @Test
  void relievesASmallDiskAndDoesNotFillAnother() {
    begin(30, 100 * MEGABYTE);
    capacities.put(1, 100 * MEGABYTE);
    capacities.put(4, 100 * MEGABYTE);
    rebalance();
    assertThat(spare().values()).allMatch(bytes -> bytes >= 0);
  }

  @Test
  void addedNodesEachGetAThirdOfTheirZone() {
    begin(90, 0);
    assertThat(rebalance()).isEqualTo(3 * 60);
    assertWithin(0, replicas());
  }

  @Test
  void spreadsEveryTableEvenly() {
    begin(90, 0);
    rebalance();
    for (int table = 0; table < TABLES; table++) {
      int number = table;
      assertWithin(
          0,
          zones.keySet().stream()
              .mapToLong(node ->
                  routes.entrySet().stream()
                      .filter(each -> each.getKey() % TABLES == number)
                      .filter(each -> each.getValue().configuration().contains(node(node)))
                      .count()));
    }
  }

  @Test
  void balancesBytesAboveThreshold() {
    begin(300, 100 * MEGABYTE);
    rebalance();
    assertWithin(0.1, replicas());
    assertWithin(0.1, bytes().values().stream().mapToLong(Long::longValue));
  }

  @Test
  void movesInProgressCountAsDone() {
    begin(6, 0);
    List<BalancePlanner.Move> first = planner().moves(List.of(), 4);
    assertThat(first).hasSize(4);
    assertThat(planner().moves(first, 4)).isEmpty();
    List<Long> moving = first.stream().map(BalancePlanner.Move::group).toList();
    assertThat(planner().moves(first, 8))
        .isNotEmpty()
        .noneMatch(move -> moving.contains(move.group()));
  }

  private void transferLeadership() {
    for (List<BalancePlanner.Handover> next = planner().handovers(zones.keySet(), Set.of(), 16);
        !next.isEmpty();
        next = planner().handovers(zones.keySet(), Set.of(), 16)) {
      for (BalancePlanner.Handover each : next) {
        Configuration members = route(each.group()).configuration();
        assertThat(members.contains(node(each.to()))).isTrue();
        put(each.group(), node(each.to()), members);
      }
    }
  }

  @Test
  void balancesLeadership() {
    begin(90, 0);
    rebalance();
    transferLeadership();
    Map<Integer, Long> leads = new TreeMap<>();
    zones.keySet().forEach(node -> leads.put(node, 0L));
    routes.values().forEach(each -> leads.merge(NodeIdentity.node(each.leader()), 1L, Long::sum));
    assertWithin(0.1, leads.values().stream().mapToLong(Long::longValue));
  }

  /// Sixteen partitions split from one parent all start on the parent's nodes.
  @Test
  void movesHotPartitionsToIdleNodes() {
    begin(90, 0);
    rebalance();
    transferLeadership();
    Configuration members = route(1).configuration();
    long leader = route(1).leader();
    for (long group = 101; group <= 116; group++) {
      put(group, leader, members);
      usage.put(group, 1_000 + 50 * (group % 5));
    }
    rebalance();
    transferLeadership();
    assertWithin(0.25, used(Configuration::contains));
    assertWithin(0.4, led());
    assertWithin(0.2, replicas());
  }

  private LongStream used(BiPredicate<Configuration, Long> isOnNode) {
    return zones.keySet().stream()
        .mapToLong(node ->
            usage.entrySet().stream()
                .filter(each -> isOnNode.test(route(each.getKey()).configuration(), node(node)))
                .mapToLong(Map.Entry::getValue)
                .sum());
  }

  private LongStream led() {
    return zones.keySet().stream()
        .mapToLong(node ->
            usage.entrySet().stream()
                .filter(each -> route(each.getKey()).leader() == node(node))
                .mapToLong(Map.Entry::getValue)
                .sum());
  }

  @Test
  void keepsLeaderWhileReplicaMoves() {
    begin(4, 0);
    assertThat(planner().handovers(zones.keySet(), Set.of(1L, 2L, 3L), 16))
        .extracting(BalancePlanner.Handover::group)
        .containsExactly(4L);
    assertThat(planner().handovers(zones.keySet(), Set.of(1L, 2L, 3L, 4L), 16)).isEmpty();
  }
}
