package dev.evenkeel.simulation.campaign;

import dev.evenkeel.telemetry.Telemetry;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects transaction bugs one at a time and checks that the simulation catches each within a
/// limited number of seeds.
@ExtendWith(Silence.class)
class TransactionBugsTest {
  private static final int SEEDS_MAX = 60;

  static Stream<PlantedBug> bugs() {
    return Stream.of(
        new PlantedBug(
            "applies a transaction in one of its groups only",
            "transaction/Settlement.java",
            "entry.transaction().id(), true, entry.commitMicros())",
            "entry.transaction().id(), entry.groups().getFirst() == group, entry.commitMicros())"),
        new PlantedBug(
            "does not see what changed between two looks",
            "partition/RecentChanges.java",
            "return slot >= floor && slots[place(key)] <= slot;",
            "return slot >= floor || slots[place(key)] <= slot;"),
        new PlantedBug(
            "lets a token have its effect again",
            "transaction/Ledger.java",
            "attribute_not_exists(k) OR s = :canceled",
            "attribute_not_exists(k) OR attribute_exists(k) OR s = :canceled"),
        new PlantedBug(
            "forgets locks when another leads",
            "partition/Judge.java",
            "    locks = left.copy();",
            "    locks = new Locks();"),
        new PlantedBug(
            "commits at recovery what is canceled",
            "transaction/TransactionRecovery.java",
            "boolean commits = state == State.COMMITTED || state == State.DONE;",
            "boolean commits = state != State.BEGUN;"));
  }

  /// Runs the scenario for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long seed) {
    try {
      TransactionScenario.run(seed, new Telemetry());
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeSeeds(PlantedBug bug) throws Exception {
    BugHunt.requireCaught(bug, TransactionBugsTest.class, SEEDS_MAX);
  }
}
