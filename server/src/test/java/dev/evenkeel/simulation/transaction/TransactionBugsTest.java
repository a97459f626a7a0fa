package dev.evenkeel.simulation.transaction;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Bugs in transactions and their ledger.
@Tag("slow")
@Tag("mutants")
class TransactionBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(protocol(), ledgerGrowth()).flatMap(List::stream).toList();
  }

  private static List<Mutant> protocol() {
    return List.of(
        mutant("commits a canceled transaction during recovery")
            .patch(
                "service/transaction/TransactionRecovery.java",
                "boolean commits = state == State.COMMITTED || state == State.DONE;",
                "boolean commits = state != State.BEGUN;")
            .caughtBy(
                "TransactionRecoveryTest.releasesLocksOfCanceledTransaction",
                "assertThat(groups.values()).isEmpty()"),
        mutant("commits although its entry was late")
            .patch(
                "service/transaction/OverlappedBegin.java",
                "entryMicros > deadline(lockMicros)",
                "lockMicros < 0")
            .caughtBy(
                "OverlappedBeginTest.anEntryThatFollowsTheReleaseOfALockDoesNotCommitTheOthers",
                "isEqualTo(\"newnew\")"),
        mutant("releases a lock whose entry may still arrive")
            .patch(
                "service/transaction/TransactionRecovery.java",
                "return resolve(group, pending, false);",
                "return resolve(group, pending, true);")
            .caughtBy(
                "OverlappedBeginTest.anEntryThatFollowsTheReleaseOfALockDoesNotCommitTheOthers",
                "isEqualTo(\"newnew\")"),
        mutant("applies a transaction in only one of its groups")
            .patch(
                "service/transaction/TransactionResolver.java",
                "(group, id, commits, micros)",
                "(group, id, commits && entry.groups().getFirst() == group, micros)")
            .caughtBy(
                "TransactionResolverTest.finishesCommittedTransactionInEveryGroup",
                "assertThat(groups.values()).isEqualTo(\"newnew\")"),
        mutant("misses changes between two reads")
            .patch(
                "replication/partition/RecentChanges.java",
                "return slot >= floor && slots[bucket(key)] <= slot;",
                "return slot >= floor || slots[bucket(key)] <= slot;")
            .caughtBy(
                "CoordinatorTest.retriesReadAfterConcurrentChange",
                "assertThat(read(read())).isEqualTo(\"22-\")"),
        mutant("re-executes a transaction with a used idempotency token")
            .patch(
                "service/transaction/Ledger.java",
                "FREE = \"attribute_not_exists(k)\"",
                "FREE = \"attribute_not_exists(k) OR attribute_exists(k)\"")
            .caughtBy(
                "LedgerTest.aCommittedOrFinishedTransactionKeepsItsKey",
                "isInstanceOf(WriteOutcome.ConditionFailed.class)"),
        mutant("loses locks on a leader change")
            .patch(
                "replication/partition/WriteEvaluator.java",
                "locks = appliedLocks.copy();",
                "locks = new LockTable();")
            .caughtBy(
                "TransactionCrashTest.transactionSurvivesAKillAfterAnyMessage", "no lock is left"));
  }

  private static List<Mutant> ledgerGrowth() {
    return List.of(
        mutant("keeps the ledger's split parents")
            .patch(
                "control/autoadmin/split/LedgerSplitter.java",
                "partitions.dropSplitParent(ledger(), parent);",
                "")
            .caughtBy(
                "LedgerGrowthTest.spreadsOverNewNodesAndKeepsItsTokens",
                "time until the ledger has grown"),
        mutant("keeps the ledger's partitioning from startup")
            .patch(
                "service/transaction/Ledger.java",
                "this.partitioning = partitioning;",
                "Partitioning first = partitioning.get(); this.partitioning = () -> first;")
            .patch(
                "cluster/catalogue/Catalogue.java",
                "next.splitsSince(ledger).forEach(splitListener);",
                "")
            .caughtBy(
                "LedgerGrowthTest.aRouterThatMissedTheSplitsRepeatsNoTransaction",
                "assertThat(calls.once(router, \"TransactWriteItems\", addition(token)).isOk())"),
        mutant("surveys only the ledger's initial partitions")
            .patch(
                "control/membership/Surveyor.java",
                "new Listed(region.catalogue().ledger(),",
                "new Listed(new Partitioning(region.catalogue().ledger().table(), 1),")
            .caughtBy(
                "LedgerGrowthTest.spreadsOverNewNodesAndKeepsItsTokens",
                "assertThat(verdict().problems().toString())"));
  }
}
