package dev.evenkeel.simulation.campaign;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the point-in-time recovery scenario with fixed seeds.
@ExtendWith(Silence.class)
class PointInTimeTest {
  @Test
  void transactionIsRestoredAtomically() {
    RecoveryScenario.run(1);
  }
}
