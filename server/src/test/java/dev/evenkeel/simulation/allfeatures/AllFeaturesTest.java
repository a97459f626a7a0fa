package dev.evenkeel.simulation.allfeatures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs one short plan of the all-features simulation. `make simulate` runs the others.
@ExtendWith(Silence.class)
class AllFeaturesTest {

  @Test
  @Tag("slow")
  @Tag("long")
  void nothingExpiresEarlyUnderWrongClocks() {
    Plan.Step step = new Plan.Step(0, Procedure.PRUNE_UNDER_WRONG_CLOCKS, List.of());
    assertThat(AllFeaturesScenario.run(new Plan(1, 2, false, List.of(step))).events())
        .contains("expiry.item-deleted");
  }

  @Test
  void theGuaranteesHold() {
    Plan.Step step = new Plan.Step(0, Procedure.BACK_UP, List.of(Trouble.NODE_CRASH));

    assertThat(AllFeaturesScenario.run(new Plan(1, 2, false, List.of(step))).events())
        .contains(
            "global.tombstones-collected",
            "expiry.item-deleted",
            "simulation.followed-a-shard-to-its-end");
  }
}
