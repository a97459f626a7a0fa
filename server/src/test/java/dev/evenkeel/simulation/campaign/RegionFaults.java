package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.control.Calls.MILLI;

import dev.evenkeel.simulation.Region;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.BrokenConnections;
import dev.evenkeel.simulation.fault.ClockJumps;
import dev.evenkeel.simulation.fault.ColdStore;
import dev.evenkeel.simulation.fault.CrashLoops;
import dev.evenkeel.simulation.fault.DamagedLog;
import dev.evenkeel.simulation.fault.DamagedStores;
import dev.evenkeel.simulation.fault.DiskErrors;
import dev.evenkeel.simulation.fault.Drains;
import dev.evenkeel.simulation.fault.Fault;
import dev.evenkeel.simulation.fault.FullDisk;
import dev.evenkeel.simulation.fault.Kills;
import dev.evenkeel.simulation.fault.LostDisk;
import dev.evenkeel.simulation.fault.Moves;
import dev.evenkeel.simulation.fault.OneWayCuts;
import dev.evenkeel.simulation.fault.OrderlyRestarts;
import dev.evenkeel.simulation.fault.PartialCuts;
import dev.evenkeel.simulation.fault.Pauses;
import dev.evenkeel.simulation.fault.PowerLosses;
import dev.evenkeel.simulation.fault.RegionFault;
import dev.evenkeel.simulation.fault.SlowDisk;
import dev.evenkeel.simulation.fault.SlowNode;
import dev.evenkeel.simulation.fault.StoreTrouble;
import dev.evenkeel.simulation.fault.Transfers;
import dev.evenkeel.simulation.fault.UnreliableDelivery;
import dev.evenkeel.simulation.fault.ZonePartitions;
import dev.evenkeel.simulation.fault.ZonePowerLosses;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Selects which faults are injected into a simulated region, and until when.
///
/// @param names the simple class names of the faults, or null to let the seed choose
/// @param untilMillis the virtual time from which no more faults are injected
public record RegionFaults(@Nullable Set<String> names, long untilMillis) {
  /// Lets the seed choose the faults.
  static final RegionFaults DRAWN = new RegionFaults(null, Long.MAX_VALUE);

  private static final long[] MEANS = {200 * MILLI, 600 * MILLI, 2_000 * MILLI};
  private static final int ONE_IN = 4;

  private static final long[] NODE_MEANS = {20 * MILLI, 60 * MILLI, 300 * MILLI};
  private static final int NODE_ONE_IN = 2;
  private static final int DAMAGE_ONE_IN = 5;

  /// Selects exactly the named faults.
  ///
  /// @param names comma-separated class names, or empty to let the seed choose
  public static RegionFaults of(String names) {
    return of(names, Long.MAX_VALUE);
  }

  public static RegionFaults of(String names, long untilMillis) {
    if (names.isEmpty()) {
      return new RegionFaults(null, untilMillis);
    }
    Set<String> chosen = new TreeSet<>(Arrays.asList(names.split(",", -1)));
    chosen.remove(Shrinking.NONE);
    return new RegionFaults(chosen, untilMillis);
  }

  public static RegionFaults of(Shrinking.FaultSchedule schedule) {
    return of(schedule.names(), schedule.untilMillis());
  }

  boolean areDrawn() {
    return names == null;
  }

  /// Starts injecting faults into a single-node region.
  ///
  /// @return the names of the selected faults
  Set<String> begin(Region region, RandomGenerator random) {
    region.injectFaultsUntil(untilNanos());
    Set<String> started = new TreeSet<>();
    long mean = NODE_MEANS[random.nextInt(NODE_MEANS.length)];
    begin(commonFaults(), random, NODE_ONE_IN, fault -> fault.begin(region, mean), started);
    List<Fault> damage = List.of(new DamagedLog(region));
    begin(damage, random, DAMAGE_ONE_IN, fault -> fault.begin(region, mean), started);
    return requireAllKnown(started);
  }

  /// Starts injecting faults into a multi-node region, and returns their names.
  Set<String> begin(ZonedRegion region, RandomGenerator random) {
    region.injectFaultsUntil(untilNanos());
    Set<String> started = new TreeSet<>();
    long mean = MEANS[random.nextInt(MEANS.length)];
    begin(commonFaults(), random, ONE_IN, fault -> fault.begin(region, mean), started);
    begin(clusterFaults(), random, ONE_IN, fault -> fault.begin(region, mean), started);
    // Use a separate stream, so that these faults do not change what existing seeds draw from
    // `random`.
    RandomGenerator later = region.simulator().stream("later faults");
    begin(additionalFaults(), later, ONE_IN, fault -> fault.begin(region, mean), started);
    return requireAllKnown(started);
  }

  /// Draws a random number for every fault, and starts the selected ones.
  private <F> void begin(
      List<F> faults, RandomGenerator random, int oneIn, Consumer<F> begin, Set<String> started) {
    for (F fault : faults) {
      if (isChosen(fault, random, oneIn)) {
        begin.accept(fault);
        started.add(name(fault));
      }
    }
  }

  /// @throws IllegalArgumentException if a named fault does not exist for this kind of region
  private Set<String> requireAllKnown(Set<String> started) {
    if (names != null && !started.equals(names)) {
      throw new IllegalArgumentException(names + ": of these there are " + started);
    }
    return started;
  }

  private long untilNanos() {
    return untilMillis == Long.MAX_VALUE ? untilMillis : untilMillis * MILLI;
  }

  private static List<Fault> commonFaults() {
    return List.of(
        new PowerLosses(),
        new CrashLoops(),
        new Kills(),
        new OrderlyRestarts(),
        new DiskErrors(),
        new FullDisk(),
        new SlowDisk(),
        new ColdStore(),
        new ClockJumps());
  }

  private static List<RegionFault> clusterFaults() {
    return List.of(
        new BrokenConnections(),
        new UnreliableDelivery(),
        new OneWayCuts(),
        new ZonePartitions(),
        new SlowNode(),
        new Transfers(),
        new LostDisk());
  }

  /// Add new faults at the end of this list.
  private static List<RegionFault> additionalFaults() {
    return List.of(
        new ZonePowerLosses(),
        new Pauses(),
        new StoreTrouble(),
        new Drains(),
        new Moves(),
        new PartialCuts(),
        new DamagedStores());
  }

  private boolean isChosen(Object fault, RandomGenerator random, int oneIn) {
    boolean drawn = random.nextInt(oneIn) == 0;
    return names == null ? drawn : names.contains(name(fault));
  }

  private static String name(Object fault) {
    return fault.getClass().getSimpleName();
  }
}
