package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.FaultTarget;
import java.util.random.RandomGenerator;

/// Restarts a node gracefully, as an operator would.
public final class OrderlyRestarts implements Fault {
  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("orderly restarts");
    site.injectRepeatedly(
        "orderly restart", meanNanos, () -> site.restartGracefully(site.victim(random)));
  }
}
