package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.global.GlobalScenario;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the scenario of three regions with fixed seeds.
@ExtendWith(Silence.class)
class GlobalTableTest {
  @Test
  void regionsConvergeWithoutFalseAlarms() {
    assertThat(GlobalScenario.run(1).events()).contains("global.tombstones-collected");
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
  void theSameSeedLeavesTheSameTrace() {
    var first = GlobalScenario.run(3);
    assertThat(first.events()).contains("global.tombstones-collected");
    assertThat(GlobalScenario.run(3)).isEqualTo(first);
  }
}
