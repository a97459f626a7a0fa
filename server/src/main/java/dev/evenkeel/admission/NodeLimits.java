package dev.evenkeel.admission;

import dev.evenkeel.message.About;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/// What the partitions of a node have in common: whether they are held to what a partition takes,
/// and which tables have to give way while the node, or that of a follower, has too much to do. Any
/// thread.
public final class NodeLimits {
  /// What a node has said counts for so long: some heartbeats.
  private static final long SAID_NANOS = 1_000_000_000;

  /// No single follower stops a table: its group could do without it.
  private static final double ROOM_MIN = 0.1;

  private final LongSupplier clock;
  private final Shedding shedding;
  private final CommitDelay commitDelay = new CommitDelay();
  private volatile LongPredicate clients = _ -> false;
  private volatile LongUnaryOperator owners = LongUnaryOperator.identity();
  private volatile boolean enforces;

  /// Other nodes that shed, by identity. Most of the time there is none.
  private final Map<Long, Said> crowded = new ConcurrentHashMap<>();

  /// @param at on this node's clock
  private record Said(Map<Long, Long> shares, long at) {}

  /// @param clock the node's monotonic one, in nanoseconds
  /// @param pressure see [Shedding]
  public NodeLimits(LongSupplier clock, DoubleSupplier pressure) {
    this.clock = clock;
    this.shedding = new Shedding(clock, pressure, table -> table != 0 && owner(table) == 0);
  }

  /// Until it is called nobody is refused.
  ///
  /// @param tables which tables and indexes are those of clients: all others are always served
  /// @param tenants the table to which each of them belongs; 0 while that is not known
  /// @param enforced whether their partitions are held to what a partition takes
  public void begin(LongPredicate tables, LongUnaryOperator tenants, boolean enforced) {
    owners = tenants;
    enforces = enforced;
    clients = tables;
  }

  /// Whether a client's write to that table is forwarded to its leader now.
  public boolean forwards(long table) {
    return shedding.forwards(table);
  }

  /// Counts a forwarded write. It loads this node even if it never completes.
  public void forwarded(long table, long halves) {
    shedding.tenant(table).taken.add(halves);
  }

  public CommitDelay commitDelay() {
    return commitDelay;
  }

  /// Adjusts the shedding. Call it regularly: a few expensive requests can overload a node too.
  public void poll() {
    shedding.poll();
  }

  /// Of a node that is opened anew.
  public void beginLike(NodeLimits former) {
    begin(former.clients, former.owners, former.enforces);
  }

  /// See [About#shed]. Where throughput is only counted, a node asks nothing of others.
  public SortedMap<Long, Long> shed() {
    return enforces ? shedding.shares() : new TreeMap<>();
  }

  /// Another node has said the same of itself.
  public void heard(long node, Map<Long, Long> shed) {
    if (shed.isEmpty()) {
      crowded.remove(node);
    } else {
      crowded.put(node, new Said(shed, now()));
    }
  }

  /// Of a table's writes the share that all those nodes have room for.
  double room(long table, LongPredicate members) {
    if (crowded.isEmpty()) {
      return 1;
    }
    long now = now();
    crowded.values().removeIf(said -> now - said.at > SAID_NANOS);
    long least = About.WHOLE_SHARE;
    for (Map.Entry<Long, Said> each : crowded.entrySet()) {
      if (members.test(each.getKey())) {
        least = Math.min(least, each.getValue().shares.getOrDefault(table, least));
      }
    }
    return Math.max(ROOM_MIN, (double) least / About.WHOLE_SHARE);
  }

  long owner(long table) {
    return owners.applyAsLong(table);
  }

  boolean isOfClients(long table) {
    return clients.test(table);
  }

  /// Whether partitions are held to what a partition takes.
  public boolean enforces() {
    return enforces;
  }

  long now() {
    return clock.getAsLong();
  }

  Shedding shedding() {
    return shedding;
  }
}
