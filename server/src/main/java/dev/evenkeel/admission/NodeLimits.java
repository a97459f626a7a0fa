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

/// Admission state shared by all partitions on a node: whether partition throughput limits are
/// enforced, and which tables are throttled while this node or a follower is overloaded.
/// Thread-safe.
public final class NodeLimits {
  /// How long a peer's shedding report stays valid: a few heartbeat intervals.
  private static final long SAID_NANOS = 1_000_000_000;

  /// The minimum share of writes admitted. One follower must not stop a table, because its group
  /// could continue without it.
  private static final double ROOM_MIN = 0.1;

  private final LongSupplier clock;
  private final Shedding shedding;
  private final CommitDelay commitDelay = new CommitDelay();
  private volatile LongPredicate clients = _ -> false;
  private volatile LongUnaryOperator owners = LongUnaryOperator.identity();
  private volatile boolean enforces;

  /// Reports from peers that are shedding load, by node ID. Usually empty.
  private final Map<Long, Said> crowded = new ConcurrentHashMap<>();

  /// @param at when the report arrived, on this node's clock
  private record Said(Map<Long, Long> shares, long at) {}

  /// @param clock the node's monotonic clock, in nanoseconds
  /// @param pressure see [Shedding]
  public NodeLimits(LongSupplier clock, DoubleSupplier pressure) {
    this.clock = clock;
    this.shedding = new Shedding(clock, pressure, table -> table != 0 && owner(table) == 0);
  }

  /// Enables admission control. No request is rejected before this call.
  ///
  /// @param tables selects the client tables and indexes; all others are always served
  /// @param tenants maps a table or index to its owning table, or to 0 if that is not known yet
  /// @param enforced whether partition throughput limits are enforced
  public void begin(LongPredicate tables, LongUnaryOperator tenants, boolean enforced) {
    owners = tenants;
    enforces = enforced;
    clients = tables;
  }

  /// Whether a client's write to the table may be forwarded to its leader now.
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

  /// Adjusts load shedding. Call this regularly, because even a few expensive requests can overload
  /// a node.
  public void poll() {
    shedding.poll();
  }

  /// Enables admission control on a reopened node with the settings of its previous instance.
  public void beginLike(NodeLimits former) {
    begin(former.clients, former.owners, former.enforces);
  }

  /// Returns the shares to report in [About#shed]. Empty if throughput is only counted and not
  /// enforced.
  public SortedMap<Long, Long> shed() {
    return enforces ? shedding.shares() : new TreeMap<>();
  }

  /// Records the tables that a peer reports it is shedding.
  public void heard(long node, Map<Long, Long> shed) {
    if (shed.isEmpty()) {
      crowded.remove(node);
    } else {
      crowded.put(node, new Said(shed, now()));
    }
  }

  /// Returns the share of a table's writes that all of the given members can accept.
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

  /// Whether partition throughput limits are enforced.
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
