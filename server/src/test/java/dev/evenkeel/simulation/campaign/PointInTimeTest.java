package dev.evenkeel.simulation.campaign;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the point-in-time recovery scenario with fixed seeds.
@ExtendWith(Silence.class)
class PointInTimeTest {
  @Test
  void transactionIsRestoredAtomically() {
    RecoveryScenario.run(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {31, 41})
  @Tag("slow")
  @Tag("long")
  void aTransactionIsAtomicWithMoreSeeds(long seed) {
    RecoveryScenario.run(seed);
  }
}
