package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.Site;
import java.util.random.RandomGenerator;

/// Restarts a node gracefully, as an operator would.
public final class OrderlyRestarts implements Fault {
  @Override
  public void begin(Site site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("orderly restarts");
    site.strike("orderly restart", meanNanos, () -> site.restartInOrder(site.victim(random)));
  }
}
