package dev.evenkeel.simulation;

import dev.evenkeel.platform.telemetry.Probes;

/// Fails a run in which scrub reports a finding. Unless a test has damaged data on purpose, that is
/// either a bug in the database or a false alarm.
final class ScrubFindsNothing {

  private boolean isEnabled = true;

  private ScrubFindsNothing() {}

  static ScrubFindsNothing watch(Simulator simulator, Probes probes) {
    ScrubFindsNothing check = new ScrubFindsNothing();
    long before = findings(probes);
    simulator.afterEachStep(() -> {
      if (check.isEnabled && findings(probes) > before) {
        throw new AssertionError("scrub has a finding; the log describes it");
      }
    });
    return check;
  }

  /// Simulated nodes do not repair their files, so a damaged log does not become a stored finding.
  private static long findings(Probes probes) {
    return probes.count("scrub.found") + probes.count("scrub.log-damaged");
  }

  void disable() {
    isEnabled = false;
  }
}
