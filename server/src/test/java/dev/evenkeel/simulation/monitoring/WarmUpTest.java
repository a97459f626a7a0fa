package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.monitoring.ObservedRegion.MINUTE;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a restarted node runs as a follower before it leads, with production timeouts.
@ExtendWith(Silence.class)
class WarmUpTest {
  private final ObservedRegion observed = new ObservedRegion(1, 3);

  private void restart(int node) {
    ZonedNode process = observed.nodes.get(node - 1);
    process.restartGracefully(3 * SECOND);
    observed.calls.await(() -> !process.serves());
    observed.calls.await(process::serves);
  }

  @Test
  void leadershipReturnsOnlyAfterTheWarmUp() {
    restart(1);
    observed.calls.sleep(15 * SECOND);
    assertThat(observed.leaders(1)).isZero();
    observed.calls.sleep(MINUTE);
    assertThat(observed.leaders(1)).isPositive();
  }

  @Test
  void theNextNodeOfARollingRestartHandsOverToTheWarmNode() {
    restart(1);
    observed.calls.sleep(5 * SECOND);
    assertThat(observed.leaders(2)).isGreaterThan(1);
    restart(2);
    assertThat(observed.leaders(1)).isZero();
  }
}
