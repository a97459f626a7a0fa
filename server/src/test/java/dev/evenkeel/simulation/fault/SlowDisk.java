package dev.evenkeel.simulation.fault;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.SimulatedNode;
import java.util.random.RandomGenerator;

/// Temporarily makes a node's syncs take hundreds of milliseconds.
public final class SlowDisk implements Fault {
  private static final long SLOW_NANOS_MAX = 1_000_000_000;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("slow disk");
    site.injectRepeatedly(
        "slow disk",
        4 * meanNanos,
        () -> {
          SimulatedNode<Database> node = site.victim(random);
          node.slow(true);
          site.hit("simulation.slow-disk");
          site.simulator()
              .after(random.nextLong(SLOW_NANOS_MAX), "fast again", () -> node.slow(false));
        });
  }
}
