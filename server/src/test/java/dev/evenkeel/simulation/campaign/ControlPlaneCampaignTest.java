package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.evenkeel.simulation.control.ControlPlaneScenario;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the control-plane scenario with new seeds as part of `make simulate`. `CONTROL_SEED=7`
/// repeats one seed.
@Tag("slow")
@Tag("simulation")
@ExtendWith(Silence.class)
class ControlPlaneCampaignTest {
  /// One run costs as much as this many runs of a single node.
  private static final int COST = 6;

  @Test
  void tablesMatchTheModelAndAHealthyRegionSurvivesAZoneLoss() {
    assumeThat(System.getProperties().stringPropertyNames())
        .noneMatch(name -> name.matches("simulation\\.(?!control).*seed"));
    Long repeated = Long.getLong("simulation.control.seed");
    long first = repeated == null ? ThreadLocalRandom.current().nextLong(1L << 40) : repeated;
    int runs =
        Math.ceilDiv(Integer.getInteger("simulation.runs", repeated == null ? 300 : 1), COST);
    for (long seed = first; seed < first + runs; seed++) {
      ControlPlaneScenario.run(seed);
    }
    System.out.println("%d runs of the control plane from seed %d".formatted(runs, first));
  }
}
