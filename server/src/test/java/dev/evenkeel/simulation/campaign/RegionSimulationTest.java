package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Simulates a cluster of three to five nodes under node, disk and network faults, with fixed
/// seeds. [SimulationCampaignTest] is the long version, with new seeds.
@ExtendWith(Silence.class)
class RegionSimulationTest {
  /// Together, these seeds hit every event required by [Coverage].
  private static final int FIXED_SEEDS = 31;

  /// Later seeds in which a replica is discarded, and in which a group regains a zone.
  private static final List<Integer> RARE_SEEDS = List.of(41, 62);

  private static final int SEEDS_RUN_TWICE = 2;

  @Test
  @Tag("extended")
  void nothingAcknowledgedIsLostAndEveryGroupRecovers() {
    Telemetry telemetry = new Telemetry();
    for (int seed = 0; seed < FIXED_SEEDS; seed++) {
      RegionCampaign.run(seed, RegionFaults.DRAWN, telemetry);
    }
    RARE_SEEDS.forEach(seed -> RegionCampaign.run(seed, RegionFaults.DRAWN, telemetry));
    assertThat(telemetry.probes().missing(Coverage.regionEvents()))
        .as("events that never occurred")
        .isEmpty();
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    for (int seed = 1; seed <= SEEDS_RUN_TWICE; seed++) {
      ZonedScenario.Result first = ZonedScenario.run(seed, new Telemetry());
      assertThat(ZonedScenario.run(seed, new Telemetry())).as("seed %d", seed).isEqualTo(first);
    }
  }
}
