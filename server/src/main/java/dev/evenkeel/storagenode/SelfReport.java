package dev.evenkeel.storagenode;

import dev.evenkeel.admission.NodeLimits;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.message.About;
import dev.evenkeel.message.Archiving;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.wal.Log;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds the status report that a node sends with each heartbeat. Thread-safe, but only the ticker
/// may call [#look].
final class SelfReport {
  private static final System.Logger LOGGER = System.getLogger(SelfReport.class.getName());

  /// The minimum interval between summing the sizes of all replicas, because there may be many.
  private static final long ADDED_UP_EVERY = Duration.ofSeconds(3).toNanos();

  /// The log is slow if a sync takes longer than the lease duration divided by this.
  private static final int SLOW_DIVISOR = 4;

  /// Hysteresis: a slow log recovers once its sync time falls to the threshold divided by this.
  private static final int WELL_DIVISOR = 4;

  private final Clock clock;
  private final Log log;
  private final NodeLimits limits;
  private final ReplicaRegister replicas;
  private final String zone;
  private final BooleanSupplier keepsMap;
  private final boolean admits;
  private final long slowNanos;
  private final PacketLoss packetLoss = new PacketLoss();

  private final BusyPartitions uses = new BusyPartitions();
  private volatile long bytes;
  private volatile SortedMap<Long, Long> busy = new TreeMap<>();
  private volatile long addedUpAt;
  private volatile boolean slow;
  private volatile boolean lossy;
  private volatile Supplier<@Nullable Archiving> archiving = () -> null;

  /// @param keepsMap whether the node keeps the partition map
  SelfReport(
      NodeParts node,
      ReplicaRegister replicas,
      String zone,
      BooleanSupplier keepsMap,
      StorageOptions options) {
    this.clock = node.environment().clock();
    this.log = node.log();
    this.limits = node.limits();
    this.replicas = replicas;
    this.zone = zone;
    this.keepsMap = keepsMap;
    this.admits = options.admits();
    this.slowNanos = options.protocol().lease().dividedBy(SLOW_DIVISOR).toNanos();
    this.addedUpAt = clock.monotonicNanos() - ADDED_UP_EVERY;
  }

  About about() {
    long now = clock.monotonicNanos();
    long since = now - addedUpAt;
    if (since >= ADDED_UP_EVERY) {
      addedUpAt = now;
      busy = uses.look(wanted(), since / 1e9);
      bytes =
          replicas.all().stream()
              .map(StorageReplica::state)
              .filter(state -> !state.hasEnded())
              .mapToLong(state -> state.items().bytes())
              .sum();
    }
    About.Map map = keepsMap.getAsBoolean() ? About.Map.KEEPS : About.Map.ASKS;
    return new About(
        zone,
        replicas.size(),
        bytes,
        busy,
        limits.shed(),
        map,
        admits,
        archiving.get(),
        About.VERSION,
        lossy);
  }

  /// See [Peers#tellArchiving].
  void tellArchiving(Supplier<@Nullable Archiving> how) {
    archiving = how;
  }

  private Map<Long, Long> wanted() {
    Map<Long, Long> wanted = new HashMap<>();
    for (StorageReplica replica : replicas.all()) {
      long sum = replica.use().readsWanted() + replica.use().writesWanted();
      if (sum > 0) {
        wanted.put(replica.group(), sum);
      }
    }
    return wanted;
  }

  /// Checks whether other nodes should lead because this node's log is slow or its network is
  /// losing packets. Neither counts as a failure: the node keeps its replicas and serves requests.
  ///
  /// @return whether either condition has changed
  boolean look() {
    long delay = log.syncNanos(clock.monotonicNanos());
    boolean before = slow;
    slow = delay > (before ? slowNanos / WELL_DIVISOR : slowNanos);
    return checkPacketLoss() || slow != before;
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

  PacketLoss packetLoss() {
    return packetLoss;
  }

  boolean isLossy() {
    return lossy;
  }

  boolean isSlow() {
    return slow;
  }
}
