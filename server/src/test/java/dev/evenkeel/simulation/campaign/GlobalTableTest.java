package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.global.GlobalScenario;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the scenario of three regions with fixed seeds.
@ExtendWith(Silence.class)
class GlobalTableTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void regionsConvergeWithoutFalseAlarms(long seed) {
    assertThat(GlobalScenario.run(seed).events()).contains("global.tombstones-collected");
  }

  @Test
  @Tag("extended")
  void everyPlotConvergesAndTheRarePathsAreReached() {
    Set<String> events = new TreeSet<>();
    LongStream.rangeClosed(5, 9).forEach(seed -> events.addAll(GlobalScenario.run(seed).events()));
    assertThat(events)
        .contains("global.backlog-dropped", "global.parent-read", "expiry.item-deleted");
  }

  @Test
  @Tag("extended")
  void theSameSeedLeavesTheSameTrace() {
    assertThat(GlobalScenario.run(1)).isEqualTo(GlobalScenario.run(1));
  }
}
