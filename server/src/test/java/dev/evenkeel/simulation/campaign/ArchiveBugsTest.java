package dev.evenkeel.simulation.campaign;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects archive bugs one at a time and checks that the restore scenarios catch each within a few
/// runs.
@ExtendWith(Silence.class)
class ArchiveBugsTest {
  private static final int RUNS_MAX = 20;

  enum Scenario {
    FAILING_FLUSHES,
    PRELOAD,
    PRELOAD_ALONE,
    RESTORES,
    TIMELINES,
    AUDIT
  }

  /// @param scenario the scenario that must catch the bug
  record Mutant(Scenario scenario, InjectedBug bug) {
    Mutant(Scenario scenario, String name, String file, String right, String wrong) {
      this(scenario, new InjectedBug(name, file, right, wrong));
    }
  }

  static Stream<Mutant> bugs() {
    return Stream.of(
        new Mutant(
            Scenario.FAILING_FLUSHES,
            "treats preloaded items as durable too early",
            "replication/replica/Preload.java",
            "replica.progress().durableSlot() >= SLOT",
            "true"),
        new Mutant(
            Scenario.PRELOAD,
            "omits the last batch of a preload",
            "replication/replica/Preload.java",
            "addToBulk(List.of(), 0);",
            ""),
        new Mutant(
            Scenario.PRELOAD_ALONE,
            "continues a preload that has lost items",
            "replication/replica/Preload.java",
            "hasLostItems = true;",
            ""),
        new Mutant(
            Scenario.AUDIT,
            "skips an entry after each batch",
            "service/archive/GroupPosition.java",
            "plusLog(batch.last(), batch.micros()",
            "plusLog(batch.last() + 1, batch.micros()"),
        new Mutant(
            Scenario.AUDIT,
            "leaves the last object out of a snapshot",
            "service/archive/PartitionSnapshot.java",
            "putInt(objects)",
            "putInt(objects - 1)"),
        new Mutant(
            Scenario.RESTORES,
            "records too early a commit time for a snapshot",
            "service/archive/PartitionSnapshot.java",
            "snapshot.state().newestCommit(), snapshot",
            "snapshot.state().newestCommit() / 2, snapshot"),
        new Mutant(
            Scenario.RESTORES,
            "discards a transaction's locked writes regardless of its outcome",
            "service/backup/PointInTime.java",
            "OrphanedLocks.resolve(store, partition, outcomes::get);",
            "OrphanedLocks.resolve(store, partition, _ -> false);"),
        new Mutant(
            Scenario.RESTORES,
            "includes a transaction that committed after the restore time",
            "service/transaction/LedgerOutcome.java",
            "        && entry.commitMicros() <= micros;",
            "        && entry.commitMicros() > 0;"),
        new Mutant(
            Scenario.RESTORES,
            "looks up every transaction in one ledger partition",
            "service/backup/ArchivedLedger.java",
            "rebuilt.stream().noneMatch(partition -> PartitionKeys.isIn(partition, key))",
            "rebuilt.isEmpty()"),
        new Mutant(
            Scenario.RESTORES,
            "restores without the ledger's splits",
            "data/model/Backup.java",
            "ledger.initialCount(), ledger.splits().size(), micros",
            "ledger.initialCount(), 0, micros"),
        new Mutant(
            Scenario.TIMELINES,
            "continues a timeline that another history has claimed",
            "service/archive/WriterClaim.java",
            "!timeline.writers().containsAll(listed)",
            "listed.size() > 1_000"),
        new Mutant(
            Scenario.TIMELINES,
            "continues a log that differs from its own",
            "service/archive/GroupArchiver.java",
            "if (!matches || isAhead) {",
            "if (!matches && isAhead && group < 0) {"),
        new Mutant(
            Scenario.AUDIT,
            "audits a batch by its name only",
            "service/archive/TableAudit.java",
            "chain.advance(history.read(batch));",
            "chain.advance(batch);"),
        new Mutant(
            Scenario.AUDIT,
            "takes no snapshot after a finding",
            "service/archive/GroupArchiver.java",
            "repair = request;",
            ""),
        new Mutant(
            Scenario.AUDIT,
            "compacts a journal without its last group",
            "service/archive/JournalCompactor.java",
            "tail.forEach(this::add);",
            "tail.forEach(this::add); run.clear();"),
        new Mutant(
            Scenario.AUDIT,
            "gives two regions the same archive location",
            "cluster/catalogue/RegionId.java",
            "createIfAbsent(generator)",
            "createIfAbsent(() -> \"same\")"),
        new Mutant(
            Scenario.RESTORES,
            "takes commit times from a clock that has jumped",
            "replication/replica/Writes.java",
            "replica.clocks().wallMicros()",
            "environment.clock().wallMicros()"),
        new Mutant(
            Scenario.RESTORES,
            "releases the log before it is archived",
            "replication/replica/StoreProgress.java",
            "Math.min(needed, archived.released())",
            "Math.max(needed, 0 * archived.released())"));
  }

  /// Runs a scenario for one seed. Invoked through the class loader that contains the injected bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  @SuppressWarnings("JUnitMethodInvoked") // The tests must run on this loader's classes.
  static String verdict(long run, String scenario) {
    try {
      switch (Scenario.valueOf(scenario)) {
        case FAILING_FLUSHES -> new PreloadTest().restoreWaitsUntilItsItemsAreOnDisk();
        case PRELOAD -> PreloadScenario.run(run);
        case PRELOAD_ALONE -> PreloadScenario.runAlone(run);
        case RESTORES -> {
          RecoveryScenario.run(run);
          RecoveryScenario.runLost(run);
        }
        case TIMELINES -> {
          new TimelineTest().cloneLeaksNothingIntoTheOriginal();
          new TimelineTest().copyThatIsPutBackRestoresItsOwnHistory();
          new TimelineTest().copyOfARunningClusterNoticesTheLaterEntries();
        }
        case AUDIT -> new ArchiveAuditTest().damagedBatchIsExcludedFromTheRecoveryWindow();
      }
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeRuns(Mutant mutant) throws Exception {
    BugHunt.requireCaught(mutant.bug, ArchiveBugsTest.class, 1, RUNS_MAX, mutant.scenario.name());
  }
}
