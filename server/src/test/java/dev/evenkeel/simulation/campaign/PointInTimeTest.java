package dev.evenkeel.simulation.campaign;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the point-in-time recovery scenario with fixed seeds.
@ExtendWith(Silence.class)
class PointInTimeTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 31})
  void transactionIsRestoredAtomically(long seed) {
    RecoveryScenario.run(seed);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aTransactionIsAtomicWithAThirdSeed() {
    RecoveryScenario.run(41);
  }
}
