package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// Temporarily cuts the power of all machines in one zone, and occasionally in two or all zones.
public final class ZonePowerLosses implements RegionFault {
  private static final long OFF_NANOS_MAX = 3_000_000_000L;
  private static final List<CrashLoss> LOSSES =
      List.of(CrashLoss.EVERYTHING, CrashLoss.ARBITRARY, CrashLoss.ARBITRARY, CrashLoss.NOTHING);

  /// The number of zones that lose power is drawn from these values.
  private static final int[] ZONES = {1, 1, 1, 2, 3};

  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("zone power losses");
    region.injectRepeatedly(
        "zone loses power",
        3 * meanNanos,
        () -> {
          int count = ZONES[random.nextInt(ZONES.length)];
          List<String> zones = new ArrayList<>(new TreeSet<>(region.zones().zones().values()));
          Collections.shuffle(zones, Random.from(random));
          Set<String> affected = Set.copyOf(zones.subList(0, Math.min(count, zones.size())));
          CrashLoss loss = LOSSES.get(random.nextInt(LOSSES.size()));
          for (ZonedNode node : region.nodes()) {
            if (affected.contains(region.zones().of(node.number()))) {
              node.losePower(loss, random.nextLong(OFF_NANOS_MAX));
            }
          }
          boolean isAll = affected.size() == zones.size();
          region.hit(isAll ? "simulation.region-lost-power" : "simulation.zone-lost-power");
        });
  }
}
