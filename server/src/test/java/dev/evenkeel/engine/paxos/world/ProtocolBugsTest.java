package dev.evenkeel.engine.paxos.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.evenkeel.simulation.TestSeed;
import dev.evenkeel.simulation.campaign.InjectedBug;
import dev.evenkeel.simulation.campaign.MutantLoader;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Verifies that the Paxos tests detect bugs: each injected bug must be caught by a unit test or by
/// the simulation within a limited number of seeds. `make mutants` tries all of them and prints
/// what caught each one.
class ProtocolBugsTest {
  private static final Path SOURCES = Path.of("src", "main", "java", "dev", "evenkeel");
  private static final int SEEDS_MAX = 100;

  /// The number of seeds to run for the report even if a unit test has already caught the bug.
  private static final int SEEDS_FOR_REPORT = 25;

  private static final int ROTATING = 3;

  /// Describes what caught a bug.
  ///
  /// @param unitTest the failing unit test, or empty if none
  /// @param seed the failing seed, or 0 if none
  private record Detection(InjectedBug bug, String unitTest, int seed, String finding) {
    boolean survived() {
      return unitTest.isEmpty() && seed == 0;
    }

    String line() {
      return "%-72s %-72s %4s  %s"
          .formatted(bug, unitTest, seed == 0 ? "-" : String.valueOf(seed), finding);
    }
  }

  /// Fails if a change to the Paxos core invalidates a bug's source patch, which must then be
  /// updated.
  @Test
  void everyBugCanBeInjected() throws IOException {
    for (InjectedBug bug : ProtocolBugs.ALL) {
      String source = Files.readString(SOURCES.resolve(bug.file()));
      assertThatCode(() -> bug.inject(source)).doesNotThrowAnyException();
    }
  }

  @Test
  void everyBugApplies() {
    assertThat(ProtocolBugs.ALL)
        .allSatisfy(
            bug -> assertThatCode(() -> MutantLoader.sourceWith(bug)).doesNotThrowAnyException());
  }

  @Test
  @Tag("seeded")
  void someAreCaught() throws Exception {
    int first = Math.floorMod(TestSeed.VALUE, ProtocolBugs.ALL.size());
    for (int i = 0; i < ROTATING; i++) {
      InjectedBug bug = ProtocolBugs.ALL.get((first + i) % ProtocolBugs.ALL.size());
      assertThat(hunt(bug, 0)).as("%s", bug).matches(each -> !each.survived(), "is caught");
    }
  }

  @Test
  @Tag("slow")
  @Tag("mutants")
  void allAreCaught() throws Exception {
    List<Detection> survivors = new ArrayList<>();
    System.out.printf(
        "%-72s %-72s %4s  %s%n", "injected bug", "unit test", "seed", "simulation failure");
    for (InjectedBug bug : ProtocolBugs.ALL) {
      Detection found = hunt(bug, SEEDS_FOR_REPORT);
      System.out.println(found.line());
      if (found.survived()) {
        survivors.add(found);
      }
    }
    System.out.printf("%d bugs, %d survive%n", ProtocolBugs.ALL.size(), survivors.size());
    assertThat(survivors).isEmpty();
  }

  private static Detection hunt(InjectedBug bug, int seedsWhenCaught) throws Exception {
    Class<?> mutant = MutantLoader.inject(bug).loadClass(ProtocolBugs.class.getName());
    Method unitTest = mutant.getDeclaredMethod("unitTest");
    Method verdict = mutant.getDeclaredMethod("verdict", long.class);
    unitTest.setAccessible(true);
    verdict.setAccessible(true);
    String caughtBy = String.valueOf(unitTest.invoke(null));
    int seeds = caughtBy.isEmpty() ? SEEDS_MAX : seedsWhenCaught;
    for (int seed = 1; seed <= seeds; seed++) {
      String finding = String.valueOf(verdict.invoke(null, (long) seed));
      if (!finding.isEmpty()) {
        return new Detection(bug, caughtBy, seed, finding);
      }
    }
    return new Detection(bug, caughtBy, 0, "");
  }
}
