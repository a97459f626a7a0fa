package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
import org.jspecify.annotations.Nullable;

/// Runs seeds of the single-node and multi-node scenarios. When a seed fails, it shrinks the faults
/// and reports a minimal command that reproduces the failure.
final class RegionCampaign {
  private RegionCampaign() {}

  /// Runs one seed with the given faults.
  @FunctionalInterface
  interface Runner<R> {
    /// @throws FailedRun if an invariant is violated
    R run(RegionFaults faults);
  }

  /// Runs a seed of the multi-node scenario.
  ///
  /// @throws AssertionError if an invariant is violated
  static ZonedScenario.Result run(long seed, RegionFaults faults, Telemetry telemetry) {
    return run(
        "SCENARIO=region SEED=" + seed,
        faults,
        each -> ZonedScenario.run(seed, each, each.equals(faults) ? telemetry : new Telemetry()));
  }

  /// Runs a seed of the single-node scenario.
  static Scenario.Result runNode(long seed, RegionFaults faults, Telemetry telemetry) {
    return run(
        "SCENARIO=node SEED=" + seed,
        faults,
        each -> Scenario.run(seed, each, each.equals(faults) ? telemetry : new Telemetry()));
  }

  /// Runs a seed of the transaction scenario.
  static TransactionScenario.Result runTransactions(
      long seed, RegionFaults faults, Telemetry telemetry) {
    return run(
        "SCENARIO=transactions SEED=" + seed,
        faults,
        each ->
            TransactionScenario.run(seed, each, each.equals(faults) ? telemetry : new Telemetry()));
  }

  /// @param seed the seed as an argument of `make simulate`
  static <R> R run(String seed, RegionFaults faults, Runner<R> runner) {
    try {
      return runner.run(faults);
    } catch (FailedRun failed) {
      Shrinking.FaultSchedule minimal =
          Shrinking.minimize(failed.faults(), strikes -> failure(runner, strikes) != null);
      FailedRun smallest = failure(runner, minimal);
      if (smallest == null) {
        // The failure disappears when the faults are named explicitly, so it is specific to a
        // fault-free seed.
        throw failed;
      }
      throw new AssertionError(
          "make simulate %s %s fails%n%s%n%nfirst it was:%n%s"
              .formatted(seed, minimal.arguments(), smallest.getMessage(), failed.getMessage()),
          failed);
    }
  }

  private static <R> @Nullable FailedRun failure(
      Runner<R> runner, Shrinking.FaultSchedule strikes) {
    try {
      runner.run(RegionFaults.of(strikes));
      return null;
    } catch (FailedRun failed) {
      return failed;
    }
  }
}
