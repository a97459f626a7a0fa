package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Silence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the transaction simulation with fixed seeds.
@ExtendWith(Silence.class)
class TransactionSimulationTest {

  /// Regression test: a member lost its disk, and the children of a split parent were split again.
  @Test
  @Tag("extended")
  void dropsParentWhoseChildrenWereSplitAgain() {
    Telemetry telemetry = new Telemetry();
    RegionCampaign.runTransactions(243346633582L, RegionFaults.DRAWN, telemetry);
    assertThat(telemetry.probes().counts()).containsKey("simulation.ledger-split");
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    TransactionScenario.Result first = TransactionScenario.run(3, new Telemetry());
    assertThat(TransactionScenario.run(3, new Telemetry())).isEqualTo(first);
  }
}
