package dev.evenkeel.simulation.fault;

import dev.evenkeel.engine.storage.MemoryItemStore.Writes;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.random.RandomGenerator;

/// Either stalls a store's writes for a while, or stops them as if a flush had run out of file
/// descriptors. A stopped store is soon reopened by restarting its node.
public final class StoreTrouble implements RegionFault {
  private static final long STALL_NANOS_MAX = 1_500_000_000L;
  private static final long STOPPED_NANOS_MAX = 600_000_000L;

  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("store trouble");
    region.injectRepeatedly(
        "store trouble",
        meanNanos,
        () -> {
          SimulatedNode<Database> node = region.any(random).machine();
          if (random.nextBoolean()) {
            stall(region, node, random.nextLong(STALL_NANOS_MAX));
          } else if (node.isUp()) {
            stop(region, node, random.nextLong(STOPPED_NANOS_MAX));
          }
        });
  }

  private static void stall(ZonedRegion region, SimulatedNode<Database> node, long nanos) {
    node.store().writes(Writes.STALLED);
    region.hit("simulation.store-stalled");
    region.simulator().after(nanos, "the store goes on", () -> node.store().writes(Writes.TAKEN));
  }

  private static void stop(ZonedRegion region, SimulatedNode<Database> node, long nanos) {
    node.store().writes(Writes.STOPPED);
    region.hit("simulation.store-stopped");
    int incarnation = node.incarnations();
    region
        .simulator()
        .after(
            nanos,
            "the store is opened anew",
            () -> {
              if (node.isUp() && node.incarnations() == incarnation) {
                node.kill();
              }
            });
  }
}
