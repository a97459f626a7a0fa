package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.SimulatedNetwork;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.random.RandomGenerator;

/// Cuts the direct link between two nodes for long enough that they open a tunnel through a third.
public final class PartialCuts implements RegionFault {
  private static final long CUT_NANOS_MIN = 1_200_000_000;
  private static final long CUT_NANOS_MAX = 5_000_000_000L;
  private static final long PAUSE_NANOS_MAX = 1_000_000_000;

  /// When the next cut may begin. Cuts never overlap, so that a relay is always available.
  private long nextNanos;

  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("partial cuts");
    region.injectRepeatedly(
        "cut two nodes",
        meanNanos,
        () -> {
          int one = region.any(random).number();
          int two = region.any(random).number();
          long now = region.simulator().nowNanos();
          if (one == two || now < nextNanos) {
            return;
          }
          long nanos = random.nextLong(CUT_NANOS_MIN, CUT_NANOS_MAX);
          nextNanos = now + nanos + random.nextLong(PAUSE_NANOS_MAX);
          cut(region.network(), one, two, true);
          if (random.nextBoolean()) {
            region.network().breakConnections(one, two);
          }
          region
              .simulator()
              .after(nanos, "joined again", () -> cut(region.network(), one, two, false));
        });
  }

  private static void cut(SimulatedNetwork network, int one, int two, boolean isCut) {
    network.wire(one, two).cut(isCut);
    network.wire(two, one).cut(isCut);
  }
}
