package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.evenkeel.simulation.allfeatures.AllFeaturesScenario;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the all-features simulation with new seeds as part of `make simulate`. `FEATURES_SEED=7`
/// repeats one seed.
@Tag("slow")
@Tag("simulation")
@ExtendWith(Silence.class)
class AllFeaturesCampaignTest {
  /// One run costs as much as this many runs of a single node.
  private static final int COST = 30;

  @Test
  void theGuaranteesHold() {
    assumeThat(System.getProperties().stringPropertyNames())
        .noneMatch(name -> name.matches("simulation\\.(?!features).*seed"));
    Long repeated = Long.getLong("simulation.features.seed");
    long first = repeated == null ? ThreadLocalRandom.current().nextLong(1L << 40) : repeated;
    int runs =
        Math.ceilDiv(Integer.getInteger("simulation.runs", repeated == null ? 300 : 1), COST);
    for (long seed = first; seed < first + runs; seed++) {
      AllFeaturesScenario.run(seed);
    }
    System.out.println("%d runs with all features from seed %d".formatted(runs, first));
  }
}
