package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.evenkeel.simulation.global.GlobalScenario;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the scenario of three regions with new seeds as part of `make simulate`. `GLOBAL_SEED=7`
/// repeats one seed.
@Tag("slow")
@Tag("simulation")
@ExtendWith(Silence.class)
class GlobalTableCampaignTest {
  /// One run costs as much as this many runs of a single node.
  private static final int COST = 6;

  @Test
  void regionsConvergeWithoutFalseAlarms() {
    assumeThat(System.getProperties().stringPropertyNames())
        .noneMatch(name -> name.matches("simulation\\.(?!global).*seed"));
    Long repeated = Long.getLong("simulation.global.seed");
    long first = repeated == null ? ThreadLocalRandom.current().nextLong(1L << 40) : repeated;
    int runs =
        Math.ceilDiv(Integer.getInteger("simulation.runs", repeated == null ? 300 : 1), COST);
    for (long seed = first; seed < first + runs; seed++) {
      GlobalScenario.run(seed);
    }
    System.out.println("%d runs of a global table from seed %d".formatted(runs, first));
  }
}
