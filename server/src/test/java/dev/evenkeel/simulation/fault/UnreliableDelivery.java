package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.ZonedRegion;
import java.util.random.RandomGenerator;

/// Drops, duplicates and reorders frames on every link. TCP never does this, but the protocol must
/// not depend on connection guarantees.
public final class UnreliableDelivery implements RegionFault {
  private static final double PROBABILITY_MAX = 0.1;

  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("unreliable delivery");
    double loss = random.nextDouble(PROBABILITY_MAX);
    double duplicates = random.nextDouble(PROBABILITY_MAX);
    double reordered = random.nextDouble(PROBABILITY_MAX);
    region.network().everyWire(wire -> wire.unreliable(loss, duplicates, reordered));
    region.hit("simulation.unreliable-delivery");
  }
}
