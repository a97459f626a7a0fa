package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Silence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Simulates a single node under all single-node faults, with fixed seeds.
@ExtendWith(Silence.class)
class SimulationTest {

  private static final int FIRST_FIXED_SEED = 10;

  private static final int FIXED_SEEDS = 10;
  private static final int SEEDS_RUN_TWICE = 2;

  @Test
  @Tag("extended")
  void nothingAcknowledgedIsLostWithFixedSeeds() {
    for (int seed = FIRST_FIXED_SEED; seed < FIRST_FIXED_SEED + FIXED_SEEDS; seed++) {
      RegionCampaign.runNode(seed, RegionFaults.DRAWN, new Telemetry());
    }
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    for (int seed = 1; seed <= SEEDS_RUN_TWICE; seed++) {
      Scenario.Result first = Scenario.run(seed, new Telemetry());
      assertThat(Scenario.run(seed, new Telemetry())).as("seed %d", seed).isEqualTo(first);
    }
  }
}
