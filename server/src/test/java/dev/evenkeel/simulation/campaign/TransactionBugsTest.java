package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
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

  static Stream<InjectedBug> bugs() {
    return Stream.of(
        new InjectedBug(
            "applies a transaction in only one of its groups",
            "service/transaction/TransactionResolver.java",
            "entry.transaction().id(), true, entry.commitMicros())",
            "entry.transaction().id(), entry.groups().getFirst() == group, entry.commitMicros())"),
        new InjectedBug(
            "misses changes between two reads",
            "replication/partition/RecentChanges.java",
            "return slot >= floor && slots[bucket(key)] <= slot;",
            "return slot >= floor || slots[bucket(key)] <= slot;"),
        new InjectedBug(
            "re-executes a transaction with a used idempotency token",
            "service/transaction/Ledger.java",
            "attribute_not_exists(k) OR s = :canceled",
            "attribute_not_exists(k) OR attribute_exists(k) OR s = :canceled"),
        new InjectedBug(
            "loses locks on a leader change",
            "replication/partition/WriteEvaluator.java",
            "    locks = appliedLocks.copy();",
            "    locks = new LockTable();"),
        new InjectedBug(
            "commits a canceled transaction during recovery",
            "service/transaction/TransactionRecovery.java",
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
  void isCaughtWithinSomeSeeds(InjectedBug bug) throws Exception {
    BugHunt.requireCaught(bug, TransactionBugsTest.class, SEEDS_MAX);
  }
}
