package dev.evenkeel.simulation.fault;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.DiskFaults.Operation;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.SimulatedNode;
import java.util.random.RandomGenerator;

/// Makes a disk operation fail. The node may lose its log as a result, so it is then restarted as
/// an operator would, either the process alone or the whole machine.
public final class DiskErrors implements Fault {
  private static final long UNTIL_RESTART_NANOS_MAX = 200_000_000;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("disk errors");
    site.injectRepeatedly(
        "disk error",
        meanNanos,
        () -> {
          SimulatedNode<Database> node = site.victim(random);
          if (node.isUp()) {
            Operation[] operations = Operation.values();
            Operation operation = operations[random.nextInt(operations.length)];
            node.disk().faults().failNext(operation);
            site.hit("simulation.failing-" + operation);
            int incarnation = node.incarnations();
            boolean machine = random.nextBoolean();
            site.simulator()
                .after(
                    random.nextLong(UNTIL_RESTART_NANOS_MAX),
                    "operator restarts",
                    () -> restart(node, incarnation, machine));
          }
        });
  }

  private static void restart(SimulatedNode<?> node, int incarnation, boolean machine) {
    node.disk().faults().cancelScheduledFailures();
    if (node.isUp() && node.incarnations() == incarnation) {
      if (machine) {
        node.crash();
      } else {
        node.kill();
      }
    }
  }
}
