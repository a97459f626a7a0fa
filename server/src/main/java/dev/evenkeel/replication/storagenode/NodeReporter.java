package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.DiskReserve;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds the status report that a node sends with each heartbeat. Thread-safe, but only the ticker
/// may call [#poll].
final class NodeReporter {
  private static final System.Logger LOGGER = System.getLogger(NodeReporter.class.getName());

  /// The minimum interval between summing the sizes of all replicas, because there may be many.
  private static final long SUM_INTERVAL_NANOS = Duration.ofSeconds(3).toNanos();

  /// The log or the network is slow if a sync or a round trip takes longer than the lease duration
  /// divided by this.
  private static final int SLOW_DIVISOR = 4;

  /// Hysteresis: a slow log or network recovers once its delay falls to the threshold divided by
  /// this.
  private static final int RECOVERY_DIVISOR = 4;

  private final Clock clock;
  private final Environment environment;
  private final DelayMonitor delays;
  private final Log log;
  private final DiskReserve reserve;
  private final NodeLimits limits;
  private final ReplicaRegistry replicas;
  private final String zone;
  private final BooleanSupplier keepsMap;
  private final boolean admits;
  private final long slowNanos;
  private final long roundTripNanos;
  private final IntSupplier leaderRank;
  private final PacketLoss packetLoss = new PacketLoss();

  private final BusyPartitions busyPartitions = new BusyPartitions();
  private volatile long bytes;
  private volatile SortedMap<Long, Long> busy = new TreeMap<>();
  private volatile long summedAt;
  private volatile boolean slow;
  private volatile boolean lossy;
  private volatile boolean hasSlowLinks;

  /// Until when an alarm keeps this node from leading, on the monotonic clock.
  private volatile long avoidUntil;

  private volatile boolean avoids;
  private volatile boolean isStopping;
  private volatile Supplier<@Nullable ArchiveReport> archiveReportSource;

  /// @param keepsMap whether the node keeps the partition map
  NodeReporter(
      ReplicaContext node,
      ReplicaRegistry replicas,
      String zone,
      BooleanSupplier keepsMap,
      StorageOptions options,
      Telemetry telemetry) {
    this.clock = node.environment().clock();
    this.environment = node.environment();
    this.roundTripNanos = options.protocol().roundTrip().toNanos();
    this.leaderRank = () -> options.leaderRank(zone);
    this.delays =
        new DelayMonitor(
            NodeIdentity.node(node.self()), roundTripNanos, telemetry, clock.monotonicNanos());
    this.log = node.log();
    this.reserve = node.reserve();
    this.limits = node.limits();
    this.replicas = replicas;
    this.zone = zone;
    this.keepsMap = keepsMap;
    this.admits = options.admits();
    this.archiveReportSource = () -> options.backlog().isEnabled() ? ArchiveReport.STARTING : null;
    this.slowNanos = options.protocol().lease().dividedBy(SLOW_DIVISOR).toNanos();
    this.summedAt = clock.monotonicNanos() - SUM_INTERVAL_NANOS;
    this.avoidUntil = summedAt;
  }

  NodeReport report() {
    long now = clock.monotonicNanos();
    long since = now - summedAt;
    if (since >= SUM_INTERVAL_NANOS) {
      summedAt = now;
      busy = busyPartitions.poll(demand(), since / 1e9);
      bytes =
          replicas.all().stream()
              .map(StorageReplica::state)
              .filter(state -> !state.isSplit())
              .mapToLong(state -> state.items().bytes())
              .sum();
    }
    NodeReport.MapRole map =
        keepsMap.getAsBoolean() ? NodeReport.MapRole.SERVER : NodeReport.MapRole.CLIENT;
    return new NodeReport(
        zone,
        replicas.size(),
        bytes,
        busy,
        limits.shed(),
        map,
        admits,
        archiveReportSource.get(),
        NodeReport.VERSION,
        avoidsLeadership() || isStopping,
        reserve.spareBytes(),
        delays.delays(),
        leaderRank.getAsInt(),
        environment.memory().heap().bytes());
  }

  /// See [Peers#setArchiveReportSource].
  void setArchiveReportSource(Supplier<@Nullable ArchiveReport> source) {
    archiveReportSource = source;
  }

  private Map<Long, Long> demand() {
    Map<Long, Long> demand = new HashMap<>();
    for (StorageReplica replica : replicas.all()) {
      long sum = replica.limiter().readDemand() + replica.limiter().writeDemand();
      if (sum > 0) {
        demand.put(replica.group(), sum);
      }
    }
    return demand;
  }

  /// Checks whether other nodes should lead because this node's log or network is slow, or loses
  /// packets. None of that counts as a failure: the node keeps its replicas and serves requests.
  ///
  /// @return whether this, or the effect of [#avoidLeadership], has changed
  boolean poll() {
    long delay = log.syncNanos(clock.monotonicNanos());
    delays.poll(delay, environment.queueDelayNanos(), clock.monotonicNanos());
    boolean before = slow;
    slow = isSlow(delay, before);
    boolean avoided = avoids;
    avoids = avoidUntil - clock.monotonicNanos() > 0;
    boolean linksChanged = checkLinks();
    return checkPacketLoss() || linksChanged || slow != before || avoids != avoided;
  }

  private boolean isSlow(long nanos, boolean wasSlow) {
    return nanos > (wasSlow ? slowNanos / RECOVERY_DIVISOR : slowNanos);
  }

  /// A leader's lease can expire before the renewal returns. Its heartbeats still reach the
  /// followers, so they would never replace it.
  private boolean checkLinks() {
    if (isSlow(delays.ownRoundTripNanos() - roundTripNanos, hasSlowLinks) == hasSlowLinks) {
      return false;
    }
    hasSlowLinks = !hasSlowLinks;
    if (hasSlowLinks) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "this node has slow links to most other nodes and avoids leadership; check its network");
    } else {
      LOGGER.log(System.Logger.Level.INFO, "this node's links are no longer slow");
    }
    return true;
  }

  private boolean checkPacketLoss() {
    if (packetLoss.isLossy(clock.monotonicNanos()) == lossy) {
      return false;
    }
    lossy = !lossy;
    if (lossy) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "this node is losing packets to most other nodes and avoids leadership; check its network");
    } else {
      LOGGER.log(System.Logger.Level.INFO, "this node is no longer losing packets");
    }
    return true;
  }

  DelayMonitor delays() {
    return delays;
  }

  PacketLoss packetLoss() {
    return packetLoss;
  }

  boolean isLossy() {
    return lossy;
  }

  void avoidLeadership(Duration duration) {
    avoidUntil = clock.monotonicNanos() + duration.toNanos();
  }

  void onStopping() {
    isStopping = true;
  }

  boolean avoidsLeadership() {
    return lossy || hasSlowLinks || avoids;
  }

  boolean isSlow() {
    return slow;
  }
}
