package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.campaign.RegionFaults;
import dev.evenkeel.simulation.campaign.ZonedScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Repeatedly splits a table with a global index and a stream while clients run and nodes crash.
/// Acknowledged writes must survive, the index must converge to the table, and the stream must
/// contain every change once and in order.
@ExtendWith(Silence.class)
@Tag("slow")
@Tag("long")
class ManySplitsTest {
  private static final int SPLITS = 100;

  @Test
  void indexAndStreamFollowAHundredSplits() {
    Telemetry telemetry = new Telemetry();
    RegionFaults faults = RegionFaults.of("Kills,PowerLosses");
    ZonedScenario.run(1, SPLITS, faults, telemetry);
    assertThat(telemetry.probes().counts().get("simulation.split")).isGreaterThanOrEqualTo(SPLITS);
  }
}
