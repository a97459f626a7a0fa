package dev.evenkeel.autoadmin;

import dev.evenkeel.message.Route;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.Collection;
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
import org.jspecify.annotations.Nullable;

/// Plans replica moves and leadership transfers that balance load across nodes. Replicas move
/// within their zone, from the most loaded node to the least loaded. Leadership moves to the member
/// whose node has the least leader load. Each step reduces a sum of squares, so the process
/// terminates.
///
/// A node's load is its replica count and, above a threshold, its stored bytes and client usage,
/// each relative to the zone's mean. As a result, the children of a hot partition move to nodes
/// with spare capacity.
final class Balance {
  /// Stored bytes are ignored while the mean per node is below this.
  private static final long BYTES_LEAST = 64L << 20;

  /// Usage is ignored while the mean per node is below this many half capacity units per second.
  private static final long USE_LEAST = 1_000;

  /// Minimum gain that justifies a move: 1% of the mean, squared.
  private static final double LEAST_GAIN = 1e-4;

  /// Maximum number of a node's partitions whose size is requested when choosing one to move.
  private static final int ASKED_MAX = 32;

  private final SortedMap<Long, Route> routes;

  /// The zone of each node that can store replicas, by node number.
  private final SortedMap<Integer, String> zones;

  private final Map<Integer, Long> bytes;

  /// The table ID of each group.
  private final Map<Long, Long> tables = new HashMap<>();

  private final LongUnaryOperator sizes;
  private final Map<Long, Long> uses;
  private final Map<Long, Long> known = new HashMap<>();

  /// A move of one replica to another node.
  record Move(long group, int from, int to) {}

  /// A transfer of a group's leadership to another node.
  record Handover(long group, int to) {}

  /// Creates a planner for the current state of the region.
  ///
  /// @param routes the routes of the existing groups
  /// @param bytes bytes stored by each node
  /// @param tables maps a group to the ID of its table or index
  /// @param sizes returns the size of a group's partition; may block
  /// @param uses client usage of busy groups, in half capacity units per second
  Balance(
      SortedMap<Long, Route> routes,
      SortedMap<Integer, String> zones,
      Map<Integer, Long> bytes,
      LongUnaryOperator tables,
      LongUnaryOperator sizes,
      Map<Long, Long> uses) {
    this.routes = routes;
    this.zones = zones;
    this.bytes = new HashMap<>(bytes);
    this.sizes = sizes;
    this.uses = uses;
    routes.keySet().forEach(group -> this.tables.put(group, tables.applyAsLong(group)));
  }

  private long use(long group) {
    return uses.getOrDefault(group, 0L);
  }

  private long table(long group) {
    return tables.getOrDefault(group, 0L);
  }

  /// The replicas that one node stores or leads.
  private final class Load {
    private final int node;
    private final Set<Long> groups = new TreeSet<>();
    private final Map<Long, Integer> byTable = new HashMap<>();
    private long bytes;
    private long use;

    Load(int node) {
      this.node = node;
    }

    void add(long group) {
      if (groups.add(group)) {
        byTable.merge(table(group), 1, Integer::sum);
        use += use(group);
      }
    }

    void remove(long group) {
      if (groups.remove(group)) {
        byTable.merge(table(group), -1, Integer::sum);
        use -= use(group);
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
  /// @param underway moves in progress; they count as complete, and their groups are not moved
  ///     again
  List<Move> moves(Collection<Move> underway, int most) {
    SortedMap<String, List<Load>> byZone = loads();
    Set<Long> busy = new HashSet<>();
    for (Move move : underway) {
      busy.add(move.group);
      byZone.values().forEach(loads -> shift(move, 0, loads));
    }
    List<Move> moves = new ArrayList<>();
    for (List<Load> loads : byZone.values()) {
      for (Move next = next(loads, busy); next != null; next = next(loads, busy)) {
        if (moves.size() + underway.size() >= most) {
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
        load.bytes += size;
      }
    }
  }

  /// The mean load of a set of nodes.
  private record Mean(double groups, Map<Long, Double> byTable, double bytes, double use) {
    static Mean of(Collection<Load> loads) {
      Map<Long, Double> byTable = new TreeMap<>();
      for (Load load : loads) {
        load.byTable.forEach(
            (table, count) -> byTable.merge(table, (double) count / loads.size(), Double::sum));
      }
      double bytes = loads.stream().mapToLong(load -> load.bytes).average().orElse(0);
      double use = loads.stream().mapToLong(load -> load.use).average().orElse(0);
      return new Mean(
          loads.stream().mapToInt(load -> load.groups.size()).average().orElse(0),
          byTable,
          bytes < BYTES_LEAST ? Double.POSITIVE_INFINITY : bytes,
          use < USE_LEAST ? Double.POSITIVE_INFINITY : use);
    }

    /// Returns how much the sum of squared load shares decreases if a partition with the given
    /// table, size and usage moves between two nodes.
    double gain(Load from, Load to, long table, long size, long used) {
      return gain(from.groups.size() - to.groups.size(), 1, groups)
          + gain(from.of(table) - to.of(table), 1, byTable.getOrDefault(table, 1.0))
          + gain((double) from.bytes - to.bytes, (double) size, bytes)
          + gain((double) from.use - to.use, (double) used, use);
    }

    private static double gain(double difference, double part, double mean) {
      return part / mean * (difference - part) / mean;
    }
  }

  /// Picks the best move and applies it to `loads`. Returns null if the nodes are balanced.
  private @Nullable Move next(List<Load> loads, Set<Long> busy) {
    Mean mean = Mean.of(loads);
    Move best = null;
    double gain = LEAST_GAIN;
    for (Comparator<Load> order : orders(mean)) {
      Load from = loads.stream().max(order).orElseThrow();
      Load to = loads.stream().min(order).orElseThrow();
      for (long group : candidates(from, to, busy)) {
        double gained = mean.gain(from, to, table(group), size(group, mean), use(group));
        if (gained > gain) {
          best = new Move(group, from.node, to.node);
          gain = gained;
        }
      }
    }
    if (best != null) {
      shift(best, size(best.group, mean), loads);
    }
    return best;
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
    if (!Double.isInfinite(mean.use)) {
      orders.add(Comparator.comparingLong(load -> load.use));
    }
    return orders;
  }

  /// Returns a group's size, fetched at most once. Returns 0 if bytes are ignored.
  private long size(long group, Mean mean) {
    return Double.isInfinite(mean.bytes)
        ? 0
        : known.computeIfAbsent(group, each -> sizes.applyAsLong(each));
  }

  /// Returns the groups that could move, busiest first. Ties prefer groups that the source node
  /// does not lead.
  private List<Long> candidates(Load most, Load least, Set<Long> busy) {
    return most.groups.stream()
        .filter(group -> !busy.contains(group) && !least.groups.contains(group))
        .sorted(
            Comparator.<Long>comparingLong(group -> -use(group))
                .thenComparing(group -> leader(group) == most.node)
                .thenComparing(Comparator.naturalOrder()))
        .limit(ASKED_MAX)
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
  /// @param able the numbers of the nodes eligible to lead
  /// @param moving groups with a replica move in progress; they keep their leader, because the
  ///     source node may have had to give up leadership
  List<Handover> handovers(Set<Integer> able, Set<Long> moving, int most) {
    SortedMap<Integer, Load> leads = new TreeMap<>();
    able.forEach(node -> leads.put(node, new Load(node)));
    routes.forEach((group, route) -> {
      Load led = leads.get(NodeIdentity.node(route.leader()));
      if (led != null) {
        led.add(group);
      }
    });
    List<Handover> handovers = new ArrayList<>();
    Handover next = nextLeader(leads, moving);
    while (next != null && handovers.size() < most) {
      handovers.add(next);
      next = nextLeader(leads, moving);
    }
    return handovers;
  }

  private @Nullable Handover nextLeader(SortedMap<Integer, Load> leads, Set<Long> moving) {
    Mean mean = Mean.of(leads.values());
    @Nullable Load giver = null;
    @Nullable Load heir = null;
    long best = 0;
    double gain = LEAST_GAIN;
    for (Load from : leads.values()) {
      for (long group : from.groups) {
        for (Member member : moving.contains(group) ? List.<Member>of() : members(group)) {
          boolean mayLead = member.kind() == Member.Kind.STORAGE;
          Load to = mayLead ? leads.get(NodeIdentity.node(member.node())) : null;
          double gained =
              to == null || to.node == from.node
                  ? 0
                  : mean.gain(from, to, table(group), 0, use(group));
          if (gained > gain) {
            giver = from;
            heir = to;
            best = group;
            gain = gained;
          }
        }
      }
    }
    if (giver == null || heir == null) {
      return null;
    }
    giver.remove(best);
    heir.add(best);
    return new Handover(best, heir.node);
  }
}
