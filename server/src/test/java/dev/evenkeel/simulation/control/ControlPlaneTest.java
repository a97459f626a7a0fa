package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.evenkeel.simulation.Silence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the control-plane scenario with fixed seeds.
@ExtendWith(Silence.class)
class ControlPlaneTest {

  @Test
  void tablesMatchTheModelAndAHealthyRegionSurvivesAZoneLoss() {
    assertThat(ControlPlaneScenario.run(7).operations()).contains("CreateTable", "DeleteTable");
  }

  @Test
  @Tag("extended")
  void aCatalogueLargerThanOneMessageIsReadInPages() {
    assertThatCode(() -> ControlPlaneScenario.run(ControlPlaneScenario.LARGE_CATALOGUE_SEED))
        .doesNotThrowAnyException();
  }
}
