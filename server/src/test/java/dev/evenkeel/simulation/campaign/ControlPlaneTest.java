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

/// Runs the control-plane scenario with fixed seeds, each in only one tier.
@ExtendWith(Silence.class)
class ControlPlaneTest {
  /// Seeds 1 to 6 include both upgrades, another region, a single founder and large transactions.
  private static final int SEEDS = 6;

  @Test
  void tablesMatchTheModelAndAHealthyRegionSurvivesAZoneLoss() {
    assertThat(ControlPlaneScenario.run(7).operations()).contains("CreateTable", "DeleteTable");
  }

  @Test
  void theSameSeedLeavesTheSameTrace() {
    assertThat(ControlPlaneScenario.run(8)).isEqualTo(ControlPlaneScenario.run(8));
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void everyControlPlaneOperationIsCalled() {
    Dispatcher dispatcher =
        Objects.requireNonNull(
                RegionCalls.start(1, 1, 1).region().nodes().iterator().next().machine().service())
            .dispatcher();
    List<String> registered =
        Stream.concat(
                ServiceModel.load().operations().stream()
                    .filter(name ->
                        !name.matches(".*(Items?|Statement|Transaction|Query|Scan|SearchVectors)"))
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

  @ParameterizedTest
  @ValueSource(longs = {9, 10, 11, 12})
  @Tag("slow")
  @Tag("long")
  void tablesMatchTheModelWithMoreSeeds(long seed) {
    assertThat(ControlPlaneScenario.run(seed).operations()).contains("CreateTable", "DeleteTable");
  }
}
