package dev.evenkeel.simulation.fault;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.SimulatedNode;
import java.util.random.RandomGenerator;

/// Kills a process. Its unsynced writes remain in the machine's page cache.
public final class Kills implements Fault {
  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("kills");
    site.injectRepeatedly(
        "kill",
        meanNanos,
        () -> {
          SimulatedNode<Database> node = site.victim(random);
          if (node.isUp()) {
            node.kill();
            site.hit("simulation.killed");
          }
        });
  }
}
