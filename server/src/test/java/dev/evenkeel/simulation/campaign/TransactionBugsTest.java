package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects transaction bugs one at a time and checks that the simulation catches each within a
/// limited number of seeds.
@ExtendWith(Silence.class)
class TransactionBugsTest {
  /// It needs a coordinator that crashes while it cancels a transaction.
  static final InjectedBug RARE =
      new InjectedBug(
          "commits a canceled transaction during recovery",
          "service/transaction/TransactionRecovery.java",
          "boolean commits = state == State.COMMITTED || state == State.DONE;",
          "boolean commits = state != State.BEGUN;");

  private static final int SEEDS_MAX = 60;

  static Stream<InjectedBug> bugs() {
    return Stream.of(
        new InjectedBug(
            "applies a transaction in only one of its groups",
            "service/transaction/TransactionResolver.java",
            "(group, id, commits, micros)",
            "(group, id, commits && entry.groups().getFirst() == group, micros)"),
        new InjectedBug(
            "misses changes between two reads",
            "replication/partition/RecentChanges.java",
            "return slot >= floor && slots[bucket(key)] <= slot;",
            "return slot >= floor || slots[bucket(key)] <= slot;"),
        new InjectedBug(
            "re-executes a transaction with a used idempotency token",
            "service/transaction/Ledger.java",
            "FREE = \"attribute_not_exists(k)\"",
            "FREE = \"attribute_not_exists(k) OR attribute_exists(k)\""),
        new InjectedBug(
            "loses locks on a leader change",
            "replication/partition/WriteEvaluator.java",
            "    locks = appliedLocks.copy();",
            "    locks = new LockTable();"),
        new InjectedBug(
            "keeps the ledger's split parents",
            "control/autoadmin/split/LedgerSplitter.java",
            "partitions.dropSplitParent(ledger(), parent);",
            ""));
  }

  /// The bugs that [LedgerGrowthTest] catches.
  static Stream<InjectedBug> bugsOfLedgerGrowth() {
    return Stream.of(
        new InjectedBug(
            "keeps the ledger's partitioning from startup",
            "service/transaction/Ledger.java",
            "this.partitioning = partitioning;",
            "Partitioning first = partitioning.get(); this.partitioning = () -> first;"),
        new InjectedBug(
            "surveys only the ledger's initial partitions",
            "control/membership/Surveyor.java",
            "new Listed(region.catalogue().ledger(),",
            "new Listed(new Partitioning(region.catalogue().ledger().table(), 1),"),
        new InjectedBug(
            "splits the ledger before the upgrade is finalized",
            "control/autoadmin/split/LedgerSplitter.java",
            " && version.allowsNow(Feature.LEDGER_SPLITS)",
            ""));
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

  @ParameterizedTest
  @MethodSource("bugsOfLedgerGrowth")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWhenTheLedgerGrows(InjectedBug bug) throws Exception {
    BugHunt.requireCaughtByTests(bug, LedgerGrowthTest.class);
  }

  @Test
  @Tag("slow")
  @Tag("mutants")
  void aRareBugIsCaughtByItsScript() throws Exception {
    BugHunt.requireCaughtByTests(RARE, TransactionCrashTest.class);
  }
}
