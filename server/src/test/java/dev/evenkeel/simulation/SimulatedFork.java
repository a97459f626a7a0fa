package dev.evenkeel.simulation;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;

/// Runs `evenkeel fork` on a region that has been started from a copy.
public final class SimulatedFork {
  private SimulatedFork() {}

  /// Repeats the command until all processes serve. None may serve before the first attempt.
  public static void run(Calls calls, ForkNotice.Way way) {
    calls.await(
        "the copy stops",
        () -> {
          Guarantee.AUTHENTIC.require(
              calls.region.nodes().stream().noneMatch(ZonedNode::serves),
              "a copy serves before its fork");
          return hasStopped(calls.region);
        });
    confirm(calls, way);
  }

  /// Like [#run], for a copy that serves until a witness exposes it.
  public static void runOnceStopped(Calls calls, ForkNotice.Way way) {
    calls.await("the copy stops", () -> hasStopped(calls.region));
    confirm(calls, way);
  }

  private static void confirm(Calls calls, ForkNotice.Way way) {
    long deadline = calls.simulator.nowNanos() + 2 * Calls.TIMEOUT;
    while (!calls.region.serves() || hasStopped(calls.region)) {
      Guarantee.JOBS_END.require(
          calls.simulator.nowNanos() < deadline,
          "the fork does not end:",
          calls.region.nodes().stream().map(ZonedNode::waitingFor).toList());
      calls.region.nodes().stream()
          .filter(SimulatedFork::hasNotice)
          .findFirst()
          .ifPresent(node -> node.machine().fork("fork", () -> request(node, way)));
      calls.sleep(Calls.SECOND / 4);
    }
  }

  /// Whether a storage node asks for the command.
  private static boolean hasStopped(ZonedRegion region) {
    return region.nodes().stream().anyMatch(SimulatedFork::hasNotice);
  }

  private static boolean hasNotice(ZonedNode node) {
    return !node.zone().isEmpty() && node.waitingFor().contains("evenkeel fork");
  }

  private static void request(ZonedNode node, ForkNotice.Way way) {
    try {
      node.machine().disk().replace(ForkNotice.REQUEST_FILE, way.name());
    } catch (IOException _) {
      // The operator runs the command again.
    }
  }
}
