package dev.evenkeel.simulation.fault;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.List;
import java.util.random.RandomGenerator;

/// Cuts a machine's power, either between two events or at a random disk operation.
public final class PowerLosses implements Fault {
  private static final List<CrashLoss> LOSSES =
      List.of(CrashLoss.EVERYTHING, CrashLoss.ARBITRARY, CrashLoss.ARBITRARY, CrashLoss.NOTHING);
  private static final int OPERATIONS_MAX = 40;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("power losses");
    site.injectRepeatedly(
        "power loss",
        meanNanos,
        () -> {
          SimulatedNode<Database> node = site.victim(random);
          if (node.isUp()) {
            node.loss(LOSSES.get(random.nextInt(LOSSES.size())));
            if (random.nextBoolean()) {
              node.crash();
            } else {
              node.disk().faults().powerLossAtOperation(1 + random.nextInt(OPERATIONS_MAX));
            }
            site.hit("simulation.power-lost");
          }
        });
  }
}
