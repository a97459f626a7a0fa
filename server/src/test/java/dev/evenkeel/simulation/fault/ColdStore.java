package dev.evenkeel.simulation.fault;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.SimulatedNode;
import java.util.random.RandomGenerator;

/// Makes some of a store's lookups go to disk, and occasionally makes those reads fail.
public final class ColdStore implements Fault {
  private static final double FAILURE_PROBABILITY = 0.02;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("cold store");
    site.injectRepeatedly(
        "cold store",
        meanNanos,
        () -> {
          SimulatedNode<Database> node = site.victim(random);
          node.store().cold(random.nextDouble());
          node.store().readFailures(random.nextInt(4) == 0 ? FAILURE_PROBABILITY : 0);
          site.hit("simulation.cold-store");
        });
  }
}
