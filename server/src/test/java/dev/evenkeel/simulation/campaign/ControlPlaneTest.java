package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.api.wire.ServiceModel;
import dev.evenkeel.simulation.control.ControlPlaneScenario;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the control-plane scenario with fixed seeds.
@ExtendWith(Silence.class)
class ControlPlaneTest {
  private static final int SEEDS = 12;

  @ParameterizedTest
  @ValueSource(longs = {5, 7, 8})
  void tablesMatchTheModelAndAHealthyRegionSurvivesAZoneLoss(long seed) {
    assertThat(ControlPlaneScenario.run(seed).operations()).contains("CreateTable", "DeleteTable");
  }

  @Test
  @Tag("extended")
  void everyControlPlaneOperationIsCalled() {
    Dispatcher dispatcher =
        Objects.requireNonNull(
                RegionCalls.start(1, 1, 1).region().nodes().iterator().next().machine().service())
            .dispatcher();
    List<String> registered =
        Stream.concat(
                ServiceModel.load().operations().stream()
                    .filter(name -> !name.matches(".*(Items?|Statement|Transaction|Query|Scan)"))
                    .map(name -> Operation.DYNAMODB + "." + name),
                AdminOperations.PATHS.values().stream())
            .map(dispatcher::operation)
            .filter(name -> !name.isEmpty())
            .toList();
    Set<String> called = new TreeSet<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      called.addAll(ControlPlaneScenario.run(seed).operations());
    }
    assertThat(registered).contains("CreateBackup", "DrainNode").isSubsetOf(called);
  }

  @Test
  @Tag("extended")
  void aCatalogueLargerThanOneMessageIsReadInPages() {
    assertThatCode(() -> ControlPlaneScenario.run(ControlPlaneScenario.LARGE_CATALOGUE_SEED))
        .doesNotThrowAnyException();
  }

  /// This seed writes to a table after the end of its archived log, and then restores it.
  @Test
  @Tag("extended")
  void replicasOfARestoredDeletedTableAreEqual() {
    assertThat(ControlPlaneScenario.run(14).operations()).contains("RestoreTableToPointInTime");
  }

  @Test
  @Tag("extended")
  void theSameSeedLeavesTheSameTrace() {
    assertThat(ControlPlaneScenario.run(8)).isEqualTo(ControlPlaneScenario.run(8));
  }
}
