package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects global index bugs one at a time, and checks that simulations with indexes and random
/// faults catch each within a limited number of runs.
@ExtendWith(Silence.class)
class IndexBugsTest {
  private static final int RUNS_MAX = 100;

  static Stream<InjectedBug> bugs() {
    return Stream.of(
        new InjectedBug(
            "keeps the old entry when an item's index key changes",
            "service/index/BatchBuilder.java",
            "    if (before != null && !before.equals(after)) {",
            "    if (before != null && after == null) {"),
        new InjectedBug(
            "keeps the entry of an item that leaves the index",
            "service/index/BatchBuilder.java",
            "    if (before != null && !before.equals(after)) {",
            "    if (before != null && after != null && !before.equals(after)) {"),
        new InjectedBug(
            "does not propagate changes to non-key attributes",
            "service/index/BatchBuilder.java",
            "    if (after != null && !after.equals(before)) {",
            "    if (after != null && (before == null || !after.key().equals(before.key()))) {"),
        new InjectedBug(
            "accepts a batch regardless of the index position",
            "replication/partition/IndexBatches.java",
            "    if (!IndexPosition.of(item).equals(batch.from())) {",
            "    if (batch.base() < 0) {"),
        new InjectedBug(
            "accepts a batch that starts before the index position",
            "replication/partition/IndexBatches.java",
            "    if (!IndexPosition.of(item).equals(batch.from())) {",
            "    if (IndexPosition.of(item).upTo().compareTo(batch.from().upTo()) < 0) {"),
        new InjectedBug(
            "applies the same batch twice",
            "replication/partition/IndexBatches.java",
            "    if (!IndexPosition.of(item).equals(batch.from())) {",
            "    if (!IndexPosition.of(item).equals(batch.from())\n"
                + "        && !IndexPosition.of(item).equals(batch.to())) {"),
        new InjectedBug(
            "releases records before a new leader has the index position",
            "service/index/Propagator.java",
            "        if (done == null) {\n          return null;\n        }",
            "        if (done == null) {\n          continue;\n        }"),
        new InjectedBug(
            "double-counts an item that changes before it is backfilled",
            "service/index/BatchBuilder.java",
            "    if (from.covers(key.array())) {",
            "    if (from.covers(key.array()) || key.compareTo(backfilledTo) >= 0) {"),
        new InjectedBug(
            "backfills a stale version of an item",
            "service/index/BatchBuilder.java",
            "      backfillItems.put(key, after);",
            "      backfillItems.put(key, before == null ? after : before);"),
        new InjectedBug(
            "loses the last item of a page",
            "service/index/IndexFollower.java",
            "      builder.backfill(page.items(), end);",
            "      int whole = page.items().size() - (page.last() == null ? 0 : 1);\n"
                + "      builder.backfill(page.items().subList(0, whole), end);"),
        new InjectedBug(
            "treats an index as backfilled once its position is known",
            "service/index/IndexFollower.java",
            "    return isPositionKnown && position.isBackfilled(base.partition());",
            "    return isPositionKnown;"),
        new InjectedBug(
            "a table update overwrites a concurrent index change",
            "cluster/catalogue/Catalogue.java",
            "      return entry != null && entry.value().equals(seen) && put(next, entry);",
            "      return entry != null && put(next, entry);"));
  }

  /// Runs the scenario for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long run) {
    try {
      ZonedScenario.run(ZonedScenario.indexed(run), new Telemetry());
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeRuns(InjectedBug bug) throws Exception {
    BugHunt.requireCaught(bug, IndexBugsTest.class, RUNS_MAX);
  }
}
