package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the transaction simulation with fixed seeds. To repeat one, pass `TRANSACTION_SEED` to
/// `make simulate`.
@ExtendWith(Silence.class)
class TransactionSimulationTest {
  private static final int FIXED_SEEDS = 12;
  private static final int MANY_SEEDS = 200;

  /// The events that must occur for a passing result to be meaningful.
  private static final List<String> COVERAGE =
      List.of(
          "simulation.bank-total",
          "simulation.ledger-split",
          "simulation.lists-appended",
          "simulation.lists-read",
          "simulation.money-moved",
          "transaction.committed",
          "transaction.canceled",
          "transaction.given-up",
          "transaction.read-again");

  @Test
  @Tag("extended")
  void moneyIsConservedAndTransactionsAreSerializable() {
    run(0, FIXED_SEEDS);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void moneyIsConservedOverManySeeds() {
    run(FIXED_SEEDS, MANY_SEEDS);
  }

  /// Regression test: a member lost its disk, and the children of a split parent were split again.
  @Test
  @Tag("extended")
  void dropsParentWhoseChildrenWereSplitAgain() {
    Telemetry telemetry = new Telemetry();
    RegionCampaign.runTransactions(243346633582L, RegionFaults.DRAWN, telemetry);
    assertThat(telemetry.probes().counts()).containsKey("simulation.ledger-split");
  }

  private static void run(long first, int count) {
    Coverage.runSeeds(
        first,
        count,
        COVERAGE,
        (telemetry, seed) -> RegionCampaign.runTransactions(seed, RegionFaults.DRAWN, telemetry));
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 4})
  void theSameSeedLeavesTheSameTrace(long seed) {
    TransactionScenario.Result first = TransactionScenario.run(seed, new Telemetry());
    assertThat(TransactionScenario.run(seed, new Telemetry())).isEqualTo(first);
  }
}
