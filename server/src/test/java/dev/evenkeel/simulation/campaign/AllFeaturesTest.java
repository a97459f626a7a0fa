package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.allfeatures.AllFeaturesScenario;
import dev.evenkeel.simulation.allfeatures.Plan;
import dev.evenkeel.simulation.allfeatures.Procedure;
import dev.evenkeel.simulation.allfeatures.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the all-features simulation with fixed seeds.
@ExtendWith(Silence.class)
class AllFeaturesTest {

  @Test
  void theSameSeedLeavesTheSameTrace() {
    var first = AllFeaturesScenario.run(19);

    assertThat(first.events()).contains("global.tombstones-collected", "expiry.item-deleted");
    assertThat(AllFeaturesScenario.run(19)).isEqualTo(first);
  }

  @Test
  void theGuaranteesHold() {
    assertThat(AllFeaturesScenario.run(7).events()).contains("global.tombstones-collected");
  }

  /// Runs each seed that adds a procedure or a kind of trouble to those before it, and then more
  /// seeds until two rare events have occurred.
  @Test
  @Tag("slow")
  @Tag("long")
  void theGuaranteesHoldInEveryProcedureAndKindOfTrouble() {
    List<Enum<?>> missing = new ArrayList<>(List.of(Procedure.values()));
    missing.addAll(List.of(Trouble.values()));
    Set<String> events = new TreeSet<>();
    for (long seed = 1; !missing.isEmpty(); seed++) {
      Plan plan = Plan.of(seed);
      if (missing.removeIf(each -> plan.hasStepWith(each.name()))) {
        events.addAll(AllFeaturesScenario.run(seed).events());
      }
    }
    List<String> rare = List.of("global.backlog-dropped", "global.parent-read");
    for (long seed = 100; seed < 200 && !events.containsAll(rare); seed++) {
      events.addAll(AllFeaturesScenario.run(seed).events());
    }
    assertThat(events).containsAll(rare);
  }
}
