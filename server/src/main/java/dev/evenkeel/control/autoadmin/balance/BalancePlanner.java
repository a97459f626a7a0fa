package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans replica moves and leadership transfers that balance load across nodes. Replicas move
/// within their zone, from the most loaded node to the least loaded. Leadership moves to the member
/// whose node has the least leader load. Each step reduces a sum of squares, so the process
/// terminates.
///
/// A node's load is its replica count and, above a threshold, its stored bytes and client usage,
/// each relative to the zone's mean. As a result, the children of a hot partition move to nodes
/// with spare capacity.
///
/// A replica moves only to a disk that has room for it. A node that has reached its disk reserve
/// gives up replicas even if the load is balanced, because disks may differ in size.
final class BalancePlanner {
  /// Stored bytes are ignored while the mean per node is below this.
  private static final long BYTES_MIN = 64L << 20;

  /// Usage is ignored while the mean per node is below this many half capacity units per second.
  private static final long USAGE_MIN = 1_000;

  /// Minimum gain that justifies a move: 1% of the mean, squared.
  private static final double GAIN_MIN = 1e-4;

  /// Maximum number of a node's partitions whose size is requested when choosing one to move.
  private static final int CANDIDATES_MAX = 32;

  private final SortedMap<Long, Route> routes;

  /// The zone of each node that can store replicas, by node number.
  private final SortedMap<Integer, String> zones;

  private final Map<Integer, Long> bytes;
  private final Map<Integer, Long> spare;

  /// The table ID of each group.
  private final Map<Long, Long> tables = new HashMap<>();

  private final LongUnaryOperator sizes;
  private final Map<Long, Long> usageByGroup;
  private final Map<Long, Long> sizeCache = new HashMap<>();

  /// A move of one replica to another node.
  record Move(long group, int from, int to) {}

  /// A transfer of a group's leadership to another node.
  record Handover(long group, int to) {}

  /// Creates a planner for the current state of the region.
  ///
  /// @param routes the routes of the existing groups
  /// @param bytes bytes stored by each node
  /// @param spare the free disk space beyond the reserve, for each node that reports it
  /// @param tables maps a group to the ID of its table or index
  /// @param sizes returns the size of a group's partition; may block
  /// @param usageByGroup client usage of busy groups, in half capacity units per second
  BalancePlanner(
      SortedMap<Long, Route> routes,
      SortedMap<Integer, String> zones,
      Map<Integer, Long> bytes,
      Map<Integer, Long> spare,
      LongUnaryOperator tables,
      LongUnaryOperator sizes,
      Map<Long, Long> usageByGroup) {
    this.routes = routes;
    this.zones = zones;
    this.bytes = new HashMap<>(bytes);
    this.spare = spare;
    this.sizes = sizes;
    this.usageByGroup = usageByGroup;
    routes.keySet().forEach(group -> this.tables.put(group, tables.applyAsLong(group)));
  }

  private long usage(long group) {
    return usageByGroup.getOrDefault(group, 0L);
  }

  private long table(long group) {
    return tables.getOrDefault(group, 0L);
  }

  /// The replicas that one node stores or leads.
  private final class Load {
    private final int node;
    private final Set<Long> groups = new TreeSet<>();
    private final Map<Long, Integer> byTable = new HashMap<>();

    /// The groups that are moving to the node.
    private final List<Long> incoming = new ArrayList<>(0);

    private long bytes;
    private long usage;

    Load(int node) {
      this.node = node;
    }

    void add(long group) {
      if (groups.add(group)) {
        byTable.merge(table(group), 1, Integer::sum);
        usage += usage(group);
      }
    }

    void remove(long group) {
      if (groups.remove(group)) {
        byTable.merge(table(group), -1, Integer::sum);
        usage -= usage(group);
      }
    }

    int of(long table) {
      return byTable.getOrDefault(table, 0);
    }
  }

  private static Set<Integer> nodes(Route route) {
    Set<Integer> nodes = new HashSet<>();
    route.configuration().members().forEach(each -> nodes.add(NodeIdentity.node(each.node())));
    return nodes;
  }

  /// Returns the next replica moves.
  ///
  /// @param inProgress moves in progress; they count as complete, and their groups are not moved
  ///   again
  List<Move> moves(Collection<Move> inProgress, int limit) {
    SortedMap<String, List<Load>> byZone = loads();
    Set<Long> busy = new HashSet<>();
    for (Move move : inProgress) {
      busy.add(move.group);
      byZone.values().forEach(loads -> shift(move, 0, loads));
    }
    List<Move> moves = new ArrayList<>();
    for (List<Load> loads : byZone.values()) {
      for (Move next = next(loads, busy); next != null; next = next(loads, busy)) {
        if (moves.size() + inProgress.size() >= limit) {
          return moves;
        }
        moves.add(next);
        busy.add(next.group);
      }
    }
    return moves;
  }

  private SortedMap<String, List<Load>> loads() {
    Map<Integer, Load> byNode = new TreeMap<>();
    zones.keySet().forEach(node -> byNode.put(node, new Load(node)));
    routes.forEach((group, route) -> {
      for (int node : nodes(route)) {
        Load load = byNode.get(node);
        if (load != null) {
          load.add(group);
        }
      }
    });
    SortedMap<String, List<Load>> byZone = new TreeMap<>();
    byNode.forEach((node, load) -> {
      load.bytes = bytes.getOrDefault(node, 0L);
      byZone.computeIfAbsent(zones.getOrDefault(node, ""), _ -> new ArrayList<>()).add(load);
    });
    return byZone;
  }

  private static void shift(Move move, long size, List<Load> loads) {
    for (Load load : loads) {
      if (load.node == move.from) {
        load.remove(move.group);
        load.bytes -= size;
      } else if (load.node == move.to) {
        load.add(move.group);
        load.incoming.add(move.group);
        load.bytes += size;
      }
    }
  }

  /// The mean load of a set of nodes.
  private record Mean(double groups, Map<Long, Double> byTable, double bytes, double usage) {
    static Mean of(Collection<Load> loads) {
      Map<Long, Double> byTable = new TreeMap<>();
      for (Load load : loads) {
        load.byTable.forEach(
            (table, count) -> byTable.merge(table, (double) count / loads.size(), Double::sum));
      }
      double bytes = loads.stream().mapToLong(load -> load.bytes).average().orElse(0);
      double usage = loads.stream().mapToLong(load -> load.usage).average().orElse(0);
      return new Mean(
          loads.stream().mapToInt(load -> load.groups.size()).average().orElse(0),
          byTable,
          bytes < BYTES_MIN ? Double.POSITIVE_INFINITY : bytes,
          usage < USAGE_MIN ? Double.POSITIVE_INFINITY : usage);
    }

    /// Returns how much the sum of squared load shares decreases if a partition with the given
    /// table, size and usage moves between two nodes.
    double gain(Load from, Load to, long table, long size, long used) {
      return gain(from.groups.size() - to.groups.size(), 1, groups)
          + gain(from.of(table) - to.of(table), 1, byTable.getOrDefault(table, 1.0))
          + gain((double) from.bytes - to.bytes, (double) size, bytes)
          + gain((double) from.usage - to.usage, (double) used, usage);
    }

    private static double gain(double difference, double part, double mean) {
      return part / mean * (difference - part) / mean;
    }
  }

  /// Picks the best move and applies it to `loads`. Returns null if the nodes are balanced.
  private @Nullable Move next(List<Load> loads, Set<Long> busy) {
    Mean mean = Mean.of(loads);
    Move best = null;
    double gain = GAIN_MIN;
    // There is an order for each table, but most of them select the same few pairs of nodes.
    Set<List<Integer>> tried = new HashSet<>();
    for (Comparator<Load> order : orders(mean)) {
      Load from = loads.stream().max(order).orElseThrow();
      Load to = loads.stream().min(order).orElseThrow();
      if (from.node == to.node || !tried.add(List.of(from.node, to.node))) {
        continue;
      }
      for (long group : candidates(from, to, busy)) {
        double gained = mean.gain(from, to, table(group), size(group, mean), usage(group));
        if (gained > gain && fits(group, to, loads)) {
          best = new Move(group, from.node, to.node);
          gain = gained;
        }
      }
    }
    if (best == null) {
      best = relief(loads, busy);
    }
    if (best != null) {
      shift(best, size(best.group, mean), loads);
    }
    return best;
  }

  /// Returns a move off the fullest disk of a zone, if that disk has reached its reserve. Such
  /// moves happen one at a time, because their effect is known only afterwards.
  private @Nullable Move relief(List<Load> loads, Set<Long> busy) {
    Load from = Collections.min(loads, Comparator.comparingLong(this::spare));
    Load to = Collections.max(loads, Comparator.comparingLong(this::spare));
    if (spare(from) >= 0
        || spare(to) < 0
        || loads.stream().anyMatch(load -> !load.incoming.isEmpty())) {
      return null;
    }
    return candidates(from, to, busy).stream()
        .filter(group -> fits(group, to, loads))
        .max(Comparator.comparingLong(this::size))
        .map(group -> new Move(group, from.node, to.node))
        .orElse(null);
  }

  private long spare(Load load) {
    return spare.getOrDefault(load.node, Long.MAX_VALUE);
  }

  /// Whether a disk has room for twice a group's size, since the reserve grows with the data. Sizes
  /// are not fetched if all data of the zone would fit.
  private boolean fits(long group, Load to, List<Load> loads) {
    long room = spare(to) / 2;
    return room > loads.stream().mapToLong(load -> load.bytes).sum()
        || (room > 0 && room > size(group) + to.incoming.stream().mapToLong(this::size).sum());
  }

  /// Returns orderings of nodes by total replicas, by replicas of each table and, if significant,
  /// by bytes and usage.
  private List<Comparator<Load>> orders(Mean mean) {
    List<Comparator<Load>> orders = new ArrayList<>();
    orders.add(Comparator.comparingInt(load -> load.groups.size()));
    mean.byTable
        .keySet()
        .forEach(table ->
            orders.add(
                Comparator.<Load>comparingInt(load -> load.of(table))
                    .thenComparingInt(load -> load.groups.size())));
    if (!Double.isInfinite(mean.bytes)) {
      orders.add(Comparator.comparingLong(load -> load.bytes));
    }
    if (!Double.isInfinite(mean.usage)) {
      orders.add(Comparator.comparingLong(load -> load.usage));
    }
    return orders;
  }

  /// Returns a group's size, fetched at most once. Returns 0 if bytes are ignored.
  private long size(long group, Mean mean) {
    return Double.isInfinite(mean.bytes) ? 0 : size(group);
  }

  private long size(long group) {
    return sizeCache.computeIfAbsent(group, each -> sizes.applyAsLong(each));
  }

  /// Returns the groups that could move, busiest first. Ties prefer groups that the source node
  /// does not lead.
  private List<Long> candidates(Load source, Load target, Set<Long> busy) {
    return source.groups.stream()
        .filter(group -> !busy.contains(group) && !target.groups.contains(group))
        .sorted(
            Comparator.<Long>comparingLong(group -> -usage(group))
                .thenComparing(group -> leader(group) == source.node)
                .thenComparing(Comparator.naturalOrder()))
        .limit(CANDIDATES_MAX)
        .toList();
  }

  private List<Member> members(long group) {
    Route route = routes.get(group);
    return route == null ? List.of() : route.configuration().members();
  }

  private int leader(long group) {
    Route route = routes.get(group);
    return route == null ? 0 : NodeIdentity.node(route.leader());
  }

  /// Returns the next leadership transfers.
  ///
  /// @param eligible the numbers of the nodes eligible to lead
  /// @param moving groups with a replica move in progress; they keep their leader, because the
  ///   source node may have had to give up leadership
  List<Handover> handovers(Set<Integer> eligible, Set<Long> moving, int limit) {
    SortedMap<Integer, Load> leads = new TreeMap<>();
    eligible.forEach(node -> leads.put(node, new Load(node)));
    routes.forEach((group, route) -> {
      Load led = leads.get(NodeIdentity.node(route.leader()));
      if (led != null) {
        led.add(group);
      }
    });

    Mean mean = Mean.of(leads.values());
    List<Candidate> candidates =
        routes.keySet().stream()
            .filter(group -> !moving.contains(group))
            .flatMap(group -> Stream.ofNullable(bestLeader(group, leads, mean)))
            .sorted(Comparator.comparingDouble(each -> -each.gain))
            .toList();
    List<Handover> handovers = new ArrayList<>();
    for (int i = 0; i < candidates.size() && handovers.size() < limit; i++) {
      // The earlier transfers have changed the gains.
      @Nullable Candidate next = bestLeader(candidates.get(i).group, leads, mean);
      if (next != null) {
        next.from.remove(next.group);
        next.to.add(next.group);
        handovers.add(new Handover(next.group, next.to.node));
      }
    }
    return handovers;
  }

  /// A transfer that would improve the balance.
  private record Candidate(long group, Load from, Load to, double gain) {}

  private @Nullable Candidate bestLeader(long group, SortedMap<Integer, Load> leads, Mean mean) {
    @Nullable Load from = leads.get(leader(group));
    @Nullable Candidate best = null;
    for (Member member : members(group)) {
      @Nullable Load to = leads.get(NodeIdentity.node(member.node()));
      if (from != null
          && to != null
          && to.node != from.node
          && member.kind() == Member.Kind.STORAGE) {
        double gain = mean.gain(from, to, table(group), 0, usage(group));
        best =
            gain > (best == null ? GAIN_MIN : best.gain)
                ? new Candidate(group, from, to, gain)
                : best;
      }
    }
    return best;
  }
}
