package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.FaultTarget;
import java.util.random.RandomGenerator;

/// Repeatedly cuts a node's power during recovery, at a random disk operation.
public final class CrashLoops implements Fault {
  private static final int OPERATIONS_MAX = 40;

  private boolean looping;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("crash loops");
    site.injectRepeatedly("crash loop", meanNanos, () -> looping = true);
    site.beforeStart(node -> {
      if (looping) {
        node.disk().faults().powerLossAtOperation(1 + random.nextInt(OPERATIONS_MAX));
        looping = random.nextInt(4) > 0;
        site.hit("simulation.power-lost-during-start");
      }
    });
  }
}
