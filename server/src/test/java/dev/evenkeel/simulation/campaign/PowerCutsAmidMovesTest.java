package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.TestSeed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Cuts the power of one, two or all zones while replicas move and partitions split. Afterwards all
/// acknowledged writes must be present, every group must be fully replicated, and the index and
/// stream must match the table.
@ExtendWith(Silence.class)
@Tag("slow")
@Tag("long")
class PowerCutsAmidMovesTest {
  private static final int SEEDS = 12;
  private static final int SPLITS = 6;

  @Test
  void nothingIsLost() {
    Telemetry telemetry = new Telemetry();
    for (int seed = 1; seed <= SEEDS; seed++) {
      ZonedScenario.run(seed, SPLITS, RegionFaults.of("ZonePowerLosses,Moves,Drains"), telemetry);
    }
    if (TestSeed.VALUE != 0) {
      // Only the fixed seeds were chosen to cover every event.
      return;
    }
    assertThat(
            telemetry
                .probes()
                .missing(
                    List.of(
                        "replica.moved-as-asked",
                        "simulation.split",
                        "simulation.zone-lost-power",
                        "simulation.region-lost-power")))
        .as("events that never occurred")
        .isEmpty();
  }
}
