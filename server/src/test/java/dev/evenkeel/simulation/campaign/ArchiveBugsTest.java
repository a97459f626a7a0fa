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

  static Stream<PlantedBug> bugs() {
    return Stream.of(
        new PlantedBug(
            "takes preloaded items for durable before they are",
            "replica/Preload.java",
            "replica.progress().durableSlot() >= SLOT",
            "true"),
        new PlantedBug(
            "leaves the last bulk of a preload out",
            "replica/Preload.java",
            "addToBulk(List.of(), 0);",
            ""),
        new PlantedBug(
            "goes on with a preload that has lost items",
            "replica/Preload.java",
            "isSpoilt = true;",
            ""),
        new PlantedBug(
            "skips an entry behind each batch",
            "archive/GroupArchivist.java",
            "reached(batch.last(), batch.micros());",
            "reached(batch.last() + 1, batch.micros());"),
        new PlantedBug(
            "leaves the last object out of a snapshot",
            "archive/PartitionSnapshot.java",
            "putInt(objects)",
            "putInt(objects - 1)"),
        new PlantedBug(
            "takes a snapshot for older than it is",
            "archive/PartitionSnapshot.java",
            "snapshot.state().newestCommit(), snapshot",
            "snapshot.state().newestCommit() / 2, snapshot"),
        new PlantedBug(
            "drops what a transaction has locked, whatever became of it",
            "archive/Recovery.java",
            "Leavings.settle(store, partition, outcomes::get);",
            "Leavings.settle(store, partition, _ -> false);"),
        new PlantedBug(
            "takes a transaction for done that was decided later",
            "transaction/Happened.java",
            "        && entry.commitMicros() <= micros;",
            "        && entry.commitMicros() > 0;"),
        new PlantedBug(
            "has two regions in one place",
            "catalogue/RegionId.java",
            "new S(drawn.get())",
            "new S(\"same\")"),
        new PlantedBug(
            "commits by a clock that has jumped",
            "replica/Writes.java",
            "replica.clocks().wallMicros()",
            "environment.clock().wallMicros()"),
        new PlantedBug(
            "lets the log go before it is archived",
            "replica/StoreProgress.java",
            "Math.min(needed, archived.released())",
            "Math.max(needed, 0 * archived.released())"));
  }

  /// Runs the scenarios for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long run) {
    try {
      PreloadScenario.runAlone(run);
      PreloadScenario.run(run);
      RecoveryScenario.run(run);
      RecoveryScenario.runLost(run);
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeRuns(PlantedBug bug) throws Exception {
    BugHunt.requireCaught(bug, ArchiveBugsTest.class, RUNS_MAX);
  }
}
