package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Silence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Simulates a cluster of three to five nodes under node, disk and network faults, with fixed
/// seeds.
@ExtendWith(Silence.class)
class RegionSimulationTest {

  @ParameterizedTest
  @ValueSource(longs = {11, 13})
  @Tag("extended")
  void nothingAcknowledgedIsLostWithMoreSeeds(long seed) {
    RegionCampaign.run(seed, RegionFaults.DRAWN, new Telemetry());
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    assertThat(ZonedScenario.run(1, new Telemetry()))
        .isEqualTo(ZonedScenario.run(1, new Telemetry()));
  }
}
