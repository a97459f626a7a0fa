package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Simulates a single node under all single-node faults, with fixed seeds and a few hundred
/// crashes.
@ExtendWith(Silence.class)
class SimulationTest {

  private static final int FIRST_FIXED_SEED = 10;

  private static final int FIXED_SEEDS = 40;
  private static final int SEEDS_RUN_TWICE = 2;

  @Test
  @Tag("extended")
  void nothingAcknowledgedIsLostWithFixedSeeds() {
    Coverage.runSeeds(
        FIRST_FIXED_SEED,
        FIXED_SEEDS,
        Coverage.events(),
        (telemetry, seed) -> RegionCampaign.runNode(seed, RegionFaults.DRAWN, telemetry));
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    for (int seed = 1; seed <= SEEDS_RUN_TWICE; seed++) {
      Scenario.Result first = Scenario.run(seed, new Telemetry());
      assertThat(Scenario.run(seed, new Telemetry())).as("seed %d", seed).isEqualTo(first);
    }
  }
}
