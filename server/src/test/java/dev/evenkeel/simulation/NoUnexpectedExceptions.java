package dev.evenkeel.simulation;

import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.Objects;

/// Fails a run in which background work throws an unexpected exception, even if a retry succeeds.
final class NoUnexpectedExceptions {
  private NoUnexpectedExceptions() {}

  static void watch(Simulator simulator, Telemetry telemetry) {
    long before = telemetry.probes().count(Bugs.PROBE);
    simulator.afterEachStep(() -> {
      if (telemetry.probes().count(Bugs.PROBE) > before) {
        Bugs.Report bug = Objects.requireNonNull(telemetry.bugs().latest());
        throw new AssertionError(bug.message(), bug.cause());
      }
    });
  }
}
