package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.FaultTarget;
import java.util.random.RandomGenerator;

/// Moves a node's wall clock by up to a day in either direction.
public final class ClockJumps implements Fault {
  private static final long DAY_MICROS = 86_400_000_000L;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("clock jumps");
    site.injectRepeatedly(
        "clock jump",
        meanNanos,
        () -> {
          site.victim(random).jumpClock(random.nextLong(-DAY_MICROS, DAY_MICROS));
          site.hit("simulation.clock-jumped");
        });
  }
}
