package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.Wire;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.fault.ReturnStep;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The faults, and the background events, that interrupt a procedure.
public enum Trouble {
  CLOCKS_AHEAD,
  CLOCKS_BEHIND,

  /// All nodes restart with clocks that are so far ahead that every retention seems to have ended.
  START_FAR_AHEAD,
  /// All regions' clocks advance for good, so streams drop their records and the archive is
  /// cleaned.
  A_DAY_PASSES,
  SLOW_BUCKET,
  FAILING_BUCKET,
  UNREACHABLE_BUCKET,
  FULL_BUCKET,
  FULL_DISK,
  NODE_CRASH,
  POWER_FAILURE,
  PAUSE,

  /// A node is down for long enough to be replaced by stand-ins, and pauses at a step of its
  /// return.
  STALLED_RETURN,

  /// All nodes but one pause for longer than a request waits, so its outcome is unknown.
  PAUSED_MAJORITY,

  /// Items change between the slices of a page.
  SLOW_READS,

  SPLIT,
  CUT_LINK,
  LOSSY_LINKS,
  /// One node's round trips within its region approach the lease duration.
  SLOW_LINKS,
  /// The links within the region have little bandwidth from now on, so waiting does not help a
  /// protocol that cannot make progress on them. In such a plan, clients write items of nearly the
  /// maximum size just before each trouble.
  NARROW_LINKS,
  /// A tenth of the disk reads of every store fail.
  READ_ERRORS;

  /// A transaction of large items then takes longer to transfer than a campaign normally lasts.
  private static final long NARROW_BYTES_PER_SECOND = 1_000_000;

  private static final long HOUR_MICROS = 3_600_000_000L;

  boolean needsPeers() {
    return this == CUT_LINK || this == LOSSY_LINKS;
  }

  boolean delaysArchive() {
    return switch (this) {
      case CLOCKS_AHEAD, CLOCKS_BEHIND, A_DAY_PASSES, SPLIT, CUT_LINK, LOSSY_LINKS -> false;
      default -> true;
    };
  }

  /// Begins the trouble, and returns what ends it.
  Runnable begin(Cluster cluster) {
    Deployment all = cluster.deployment;
    RandomGenerator random = all.random;
    ZonedNode node = cluster.region.any(random);
    long clockError = random.nextInt(4) == 0 ? 10_000_000 : 2 * HOUR_MICROS;
    return switch (this) {
      case CLOCKS_AHEAD -> all.missetClock(cluster, clockError);
      case CLOCKS_BEHIND -> all.missetClock(cluster, -clockError);
      case START_FAR_AHEAD -> all.startFarAhead(cluster, 40 * 24 * HOUR_MICROS);
      case A_DAY_PASSES -> once(() -> all.advanceClocks(25 * HOUR_MICROS));
      case SLOW_BUCKET -> toggle(on -> cluster.bucket.link().delayNanos = on ? 600 * MILLI : 0);
      case FAILING_BUCKET -> toggle(on -> cluster.bucket.link().isReliable = !on);
      case UNREACHABLE_BUCKET -> toggle(on -> cluster.bucket.store().isUnreachable = on);
      case FULL_BUCKET -> toggle(on -> cluster.bucket.store().isFull = on);
      case FULL_DISK -> toggle(on -> node.machine().store().full(on));
      case NODE_CRASH -> once(() -> crash(node, random));
      case POWER_FAILURE -> once(() -> cluster.region.nodes().forEach(each -> crash(each, random)));
      case PAUSE -> once(() -> pause(node, random));
      case STALLED_RETURN -> stallReturn(cluster, node);
      case PAUSED_MAJORITY -> once(() -> pauseAllBut(node, cluster));
      case SLOW_READS ->
          toggle(on -> running(cluster).forEach(each -> each.delayReads(on ? 100 * MILLI : 0)));
      case READ_ERRORS ->
          toggle(on ->
              cluster.region.machines().forEach(each -> each.store().readFailures(on ? 0.1 : 0)));
      case SPLIT -> once(() -> cluster.tables.keySet().forEach(cluster::split));
      case CUT_LINK -> all.cutLink(cluster);
      case LOSSY_LINKS -> toggle(all.world::setUnreliable);
      case SLOW_LINKS -> slowLinks(cluster, node, random.nextLong(300 * MILLI, SECOND));
      case NARROW_LINKS ->
          once(() ->
              cluster
                  .region
                  .network()
                  .everyWire(wire -> wire.fairBandwidth(NARROW_BYTES_PER_SECOND)));
    };
  }

  private static Runnable slowLinks(Cluster cluster, ZonedNode node, long nanos) {
    List<Wire> wires = new ArrayList<>();
    for (ZonedNode other : cluster.region.nodes()) {
      if (other.number() != node.number()) {
        wires.add(cluster.region.network().wire(node.number(), other.number()));
        wires.add(cluster.region.network().wire(other.number(), node.number()));
      }
    }
    wires.forEach(wire -> wire.delay(nanos, nanos + 1));
    return () -> wires.forEach(Wire::heal);
  }

  private static Runnable stallReturn(Cluster cluster, ZonedNode node) {
    Deployment all = cluster.deployment;
    List<Long> groups =
        Stream.ofNullable(node.storage())
            .flatMap(storage -> storage.replicas().stream())
            .map(StorageReplica::group)
            .sorted()
            .toList();
    if (groups.isEmpty()) {
      return () -> {};
    }
    long group = all.any(groups);
    ReturnStep step = all.any(List.of(ReturnStep.values()));
    long offNanos = SECOND + all.random.nextLong(SECOND / 2);
    node.losePower(CrashLoss.ARBITRARY, offNanos);
    AtomicBoolean hasEnded = new AtomicBoolean();
    Runnable watch =
        new Runnable() {
          @Override
          public void run() {
            if (hasEnded.get()) {
              return;
            }
            if (step.isReached(cluster.region, node, group)) {
              all.note("node " + node.number() + " stalls at " + step + " in group " + group);
              pause(node, all.random);
            } else {
              all.simulator.after(MILLI, "watch a return", this);
            }
          }
        };
    all.simulator.after(offNanos, "watch a return", watch);
    return () -> hasEnded.set(true);
  }

  private static void pauseAllBut(ZonedNode node, Cluster cluster) {
    long nanos = 6 * SECOND;
    cluster.deployment.notePausedMajority(cluster, nanos);
    running(cluster)
        .filter(each -> !each.equals(node.machine()))
        .forEach(each -> each.pause(nanos));
  }

  private static Stream<? extends SimulatedNode<?>> running(Cluster cluster) {
    return cluster.region.machines().stream().filter(SimulatedNode::isUp);
  }

  private static void crash(ZonedNode node, RandomGenerator random) {
    node.losePower(CrashLoss.ARBITRARY, random.nextLong(2 * SECOND));
  }

  private static void pause(ZonedNode node, RandomGenerator random) {
    if (node.machine().isUp()) {
      node.machine().pause(random.nextLong(SECOND));
    }
  }

  private static Runnable once(Runnable event) {
    event.run();
    return () -> {};
  }

  private static Runnable toggle(Consumer<Boolean> fault) {
    fault.accept(true);
    return () -> fault.accept(false);
  }
}
