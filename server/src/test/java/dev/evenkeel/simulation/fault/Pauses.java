package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.random.RandomGenerator;

/// Pauses a process for up to several lease durations, as SIGSTOP, a long garbage collection or a
/// machine suspend would. It then processes its queued events, and only its clock reveals the
/// pause.
public final class Pauses implements RegionFault {
  private static final int LEASES_MAX = 6;

  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("pauses");
    region.injectRepeatedly(
        "pause",
        meanNanos,
        () -> {
          ZonedNode node = region.any(random);
          if (node.machine().isUp()) {
            node.machine().pause(random.nextLong(LEASES_MAX * ZonedRegion.leaseNanos()));
            region.hit("simulation.paused");
          }
        });
  }
}
