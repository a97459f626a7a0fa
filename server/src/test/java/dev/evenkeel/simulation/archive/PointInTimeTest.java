package dev.evenkeel.simulation.archive;

import dev.evenkeel.simulation.Silence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the point-in-time recovery scenario under a light load. `make simulate` runs the full one.
@ExtendWith(Silence.class)
@Tag("extended")
class PointInTimeTest {
  @Test
  void transactionIsRestoredAtomically() {
    RecoveryScenario.runLight(1);
  }
}
