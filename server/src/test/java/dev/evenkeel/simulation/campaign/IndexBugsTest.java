package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.service.index.TargetsTest;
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
            "    if (IndexPosition.of(item).exceeds(batch.from())) {",
            "    if (batch.base() < 0) {"),
        new InjectedBug(
            "accepts a batch that starts before the index position",
            "replication/partition/IndexBatches.java",
            "    if (IndexPosition.of(item).exceeds(batch.from())) {",
            "    if (IndexPosition.of(item).exceeds(batch.to())) {"),
        new InjectedBug(
            "applies the same batch twice",
            "replication/partition/IndexBatches.java",
            "    if (IndexPosition.of(item).exceeds(batch.from())) {",
            "    if (IndexPosition.of(item).exceeds(batch.from())\n"
                + "        && !IndexPosition.of(item).equals(batch.to())) {"),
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
            "service/index/RoundReader.java",
            "new Round.Backfill(page.items(), end(page));",
            "new Round.Backfill(\n"
                + "page.items().subList(0, Math.max(0, page.items().size() - 1)), end(page));"),
        new InjectedBug(
            "treats an index as backfilled once its position is known",
            "service/index/RoundReader.java",
            "hasItems && !from.isBackfilled(base.partition()) ? page(from) : null;",
            "new Round.Backfill(List.of(), IndexPosition.end(base.partition()));"),
        new InjectedBug(
            "stores a checkpoint before finalization",
            "service/index/IndexFollower.java",
            "if (floor != null && isSparse && split == null) {",
            "if (floor != null && split == null) {"),
        new InjectedBug(
            "a table update overwrites a concurrent index change",
            "cluster/catalogue/Catalogue.java",
            "      return entry != null && entry.value().equals(seen) && put(next, entry);",
            "      return entry != null && put(next, entry);"));
  }

  /// Returns the bugs that need an outage of the index, which [IndexPropagationTest] scripts.
  static Stream<InjectedBug> bugsOfOutages() {
    return Stream.of(
        new InjectedBug(
            "releases records before a new leader has the index position",
            "service/index/Propagator.java",
            "      if (done == null) {\n        return null;\n      }",
            "      if (done == null) {\n        continue;\n      }"),
        new InjectedBug(
            "a checkpoint runs ahead of undelivered changes",
            "service/index/IndexFollower.java",
            "      checkpoint(current.checkpoint, floor);",
            "      checkpoint(current.checkpoint,\n"
                + "floor.max(new IndexPosition(ChangePosition.endOf(applied), floor.filled())));"),
        new InjectedBug(
            "a split child resumes from its parent's checkpoint",
            "service/index/Checkpoint.java",
            "(parent == null || stored.upTo().slot() >= parent.slot());",
            "(parent == null || parent.slot() > 0);"));
  }

  @ParameterizedTest
  @MethodSource("bugsOfOutages")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByAScenario(InjectedBug bug) throws Exception {
    BugHunt.requireCaughtByTests(bug, IndexPropagationTest.class);
  }

  /// Returns the bugs that need an unlucky order of batches, which [TargetsTest] produces.
  static Stream<InjectedBug> bugsOfTargets() {
    String targets = "service/index/Targets.java";
    return Stream.of(
        new InjectedBug(
            "does not fence a former leader's page",
            targets,
            "!share.records.isEmpty() || !share.items.isEmpty() ||",
            "!batch.changes().isEmpty() ||"),
        new InjectedBug(
            "keeps its backfill cursor at another leader's later position",
            "service/index/Target.java",
            "> 0 ? reported : position.max(reported);",
            "> 0 ? position.max(reported) : position.max(reported);"),
        new InjectedBug(
            "notifies only the index partition that an entry moves to",
            targets,
            "      add(change, left, shares);",
            "      add(change, entered == null ? left : entered, shares);\n      entered = left;\n"),
        new InjectedBug(
            "forgets an index partition that is behind the rest",
            targets,
            "    tracked.values().removeIf(this::isLevel);",
            "    tracked.values().removeIf(each -> isLevel(each) || each.state == Target.State.READY);"),
        new InjectedBug(
            "leaves busy index partitions out of the checkpoint",
            targets,
            "floor == null ? target.position : floor.min(target.position);",
            "floor == null ? target.position : floor;"),
        new InjectedBug(
            "the children of an index partition skip its undelivered changes",
            targets,
            "new Target(child, parent.position, needsProbe)",
            "new Target(child, rest.position, needsProbe)"),
        new InjectedBug(
            "hands over only the index partitions that had changes",
            targets,
            "      trackAll(false);",
            "      isSparse |= mayBeSparse;"),
        new InjectedBug(
            "skips index partitions before finalization",
            targets,
            "    isSparse |= mayBeSparse;",
            "    isSparse = true;"));
  }

  @ParameterizedTest
  @MethodSource("bugsOfTargets")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByTheModel(InjectedBug bug) throws Exception {
    BugHunt.requireCaughtByTests(bug, TargetsTest.class);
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
