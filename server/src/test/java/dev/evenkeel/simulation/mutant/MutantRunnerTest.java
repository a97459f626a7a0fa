package dev.evenkeel.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests when a mutant counts as caught.
@Tag("extended")
class MutantRunnerTest {
  private static final String TEST = "LeaderTest.ignoresAcknowledgementsForOtherBallots";
  private static final Mutant CAUGHT = quorum("caught", "1").caughtBy(TEST, "subject.chosen");
  private static final Mutant HARMLESS = quorum("harmless", "2").caughtBy(TEST, "subject.chosen");
  private static final Mutant UNRELATED =
      quorum("unrelated", "1 / 0").caughtBy(TEST, "subject.chosen");
  private static final Mutant BROKEN =
      quorum("broken", "1")
          .caughtBy(new Check.Simulation("failing", _ -> fail("always"), 1), "always");

  /// Private, so that JUnit does not run it.
  private static final class Examples extends MutantSuite {
    @Override
    protected List<Mutant> mutants() {
      return List.of(CAUGHT, HARMLESS, UNRELATED, BROKEN);
    }
  }

  private static Mutant.Draft quorum(String name, String size) {
    return MutantSuite.mutant(name)
        .patch("engine/paxos/Configuration.java", "members.size() / 2 + 1", size);
  }

  @Test
  void onlyTheExpectedFailureOfAPassingCheckCounts() throws Exception {
    MutantRunner runner = new MutantRunner(Examples.class, new Examples().mutants());

    runner.requireCaught(CAUGHT);
    assertThatThrownBy(() -> runner.requireCaught(HARMLESS)).hasMessageContaining("check passed");
    assertThatThrownBy(() -> runner.requireCaught(UNRELATED)).hasMessageContaining("by zero");
    assertThatThrownBy(() -> runner.requireCaught(BROKEN)).hasMessageContaining("without a mutant");
  }

  @Test
  void searchRewritesOnlyTheSeedOfItsMutant() {
    String source = "\"first\" a.seed(1) \"caught\" b.seed(%d) \"last\" c.seed(1)";

    assertThat(MutantRunner.withSeed(source.formatted(1), CAUGHT, 23))
        .isEqualTo(source.formatted(23));
  }
}
