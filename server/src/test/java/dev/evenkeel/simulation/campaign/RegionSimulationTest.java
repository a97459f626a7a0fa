package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Simulates a cluster of three to five nodes under node, disk and network faults, with fixed
/// seeds.
@ExtendWith(Silence.class)
class RegionSimulationTest {
  private static final int SEEDS_RUN_TWICE = 2;

  @ParameterizedTest
  @ValueSource(longs = {10, 11, 12, 13})
  @Tag("extended")
  void nothingAcknowledgedIsLostWithMoreSeeds(long seed) {
    RegionCampaign.run(seed, RegionFaults.DRAWN, new Telemetry());
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    for (int seed = 1; seed <= SEEDS_RUN_TWICE; seed++) {
      ZonedScenario.Result first = ZonedScenario.run(seed, new Telemetry());
      assertThat(ZonedScenario.run(seed, new Telemetry())).as("seed %d", seed).isEqualTo(first);
    }
  }
}
