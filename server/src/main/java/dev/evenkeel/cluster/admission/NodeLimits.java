package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.NodeReport;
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
  private static final long REPORT_VALID_NANOS = 1_000_000_000;

  /// The minimum share of writes admitted. One follower must not stop a table, because its group
  /// could continue without it.
  private static final double SHARE_MIN = 0.1;

  private final LongSupplier clock;
  private final LoadShedder loadShedder;
  private final CommitDelay commitDelay = new CommitDelay();
  private volatile LongPredicate clients = _ -> false;
  private volatile LongUnaryOperator owners = LongUnaryOperator.identity();
  private volatile LongPredicate internal = _ -> false;
  private volatile boolean enforces;
  private volatile int burstSeconds = 1;

  /// Reports from peers that are shedding load, by node ID. Usually empty.
  private final Map<Long, ShedReport> overloadedPeers = new ConcurrentHashMap<>();

  /// @param at when the report arrived, on this node's clock
  private record ShedReport(Map<Long, Long> shares, long at) {}

  /// @param clock the node's monotonic clock, in nanoseconds
  /// @param pressure see [LoadShedder]
  public NodeLimits(LongSupplier clock, DoubleSupplier pressure) {
    this.clock = clock;
    this.loadShedder =
        new LoadShedder(
            clock,
            pressure,
            table -> table != 0 && owner(table) == 0,
            table -> internal.test(table));
  }

  /// Enables admission control. No request is rejected before this call.
  ///
  /// @param tables selects the client tables and indexes; all others are always served
  /// @param tenants maps a table or index to its owning table, or to 0 if that is not known yet
  /// @param enforced whether partition throughput limits are enforced
  public void enable(LongPredicate tables, LongUnaryOperator tenants, boolean enforced) {
    owners = tenants;
    enforces = enforced;
    clients = tables;
  }

  /// Selects the cluster's own tables, such as the canaries'. No table is throttled for their sake.
  public void markInternal(LongPredicate tables) {
    internal = tables;
  }

  /// Whether a client's write to the table may be forwarded to its leader now.
  public boolean forwards(long table) {
    return loadShedder.forwards(table);
  }

  /// Counts a forwarded write. It loads this node even if it never completes.
  public void forwarded(long table, long halves) {
    loadShedder.tenant(table).consumed.add(halves);
  }

  public CommitDelay commitDelay() {
    return commitDelay;
  }

  /// Whether several client tables have recently used this node.
  public boolean isShared() {
    return loadShedder.isShared();
  }

  /// Adjusts load shedding. Call this regularly, because even a few expensive requests can overload
  /// a node.
  public void poll() {
    loadShedder.poll();
  }

  /// Enables admission control on a reopened node with the settings of its previous instance.
  public void enableLike(NodeLimits previous) {
    enable(previous.clients, previous.owners, previous.enforces);
    burstSeconds = previous.burstSeconds;
    markInternal(previous.internal);
  }

  /// Returns the shares to report in [NodeReport#shed]. Empty if throughput is only counted and not
  /// enforced.
  public SortedMap<Long, Long> shed() {
    return enforces ? loadShedder.shares() : new TreeMap<>();
  }

  /// Records the tables that a peer reports it is shedding.
  public void onPeerReport(long node, Map<Long, Long> shed) {
    if (shed.isEmpty()) {
      overloadedPeers.remove(node);
    } else {
      overloadedPeers.put(node, new ShedReport(shed, now()));
    }
  }

  /// Returns the share of a table's writes that all of the given members can accept.
  double acceptedShare(long table, LongPredicate members) {
    if (overloadedPeers.isEmpty()) {
      return 1;
    }
    long now = now();
    overloadedPeers.values().removeIf(report -> now - report.at > REPORT_VALID_NANOS);
    long min = NodeReport.WHOLE_SHARE;
    for (Map.Entry<Long, ShedReport> each : overloadedPeers.entrySet()) {
      if (members.test(each.getKey())) {
        min = Math.min(min, each.getValue().shares.getOrDefault(table, min));
      }
    }
    return Math.max(SHARE_MIN, (double) min / NodeReport.WHOLE_SHARE);
  }

  long owner(long table) {
    return owners.applyAsLong(table);
  }

  boolean isClientTable(long table) {
    return clients.test(table);
  }

  /// Whether partition throughput limits are enforced.
  public boolean enforces() {
    return enforces;
  }

  /// Sets how many seconds of its throughput a partition can use at once. Call before the first
  /// client request.
  public void setBurstSeconds(int seconds) {
    burstSeconds = seconds;
  }

  int burstSeconds() {
    return burstSeconds;
  }

  long now() {
    return clock.getAsLong();
  }

  LoadShedder loadShedder() {
    return loadShedder;
  }
}
