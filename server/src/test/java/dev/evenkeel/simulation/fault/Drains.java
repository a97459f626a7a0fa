package dev.evenkeel.simulation.fault;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.random.RandomGenerator;

/// Starts and cancels drains of random nodes.
public final class Drains implements RegionFault {
  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("drains");
    Zones zones = region.zones();
    List<Integer> nodes = List.copyOf(zones.zones().keySet());
    region.injectRepeatedly(
        "drain",
        meanNanos,
        () -> {
          int node = nodes.get(random.nextInt(nodes.size()));
          boolean isLeaving = zones.published().leaving().contains(node);
          zones.learn(zones.published().leaving(node, !isLeaving));
          region.hit("simulation.node-drained");
        });
  }
}
