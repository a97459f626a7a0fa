package dev.evenkeel.simulation.index;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Bugs in global secondary indexes.
@Tag("slow")
@Tag("mutants")
class IndexBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(batches(), backfills(), checkpoints(), targets())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> batches() {
    return List.of(
        mutant("keeps the old entry when an item's index key changes")
            .patch(
                "service/index/BatchBuilder.java",
                "if (before != null && !before.equals(after)) {",
                "if (before != null && after == null) {")
            .caughtBy("BatchBuilderTest.indexAlwaysMatchesItsPosition", "{g=S[value=g"),
        mutant("keeps the entry of an item that leaves the index")
            .patch(
                "service/index/BatchBuilder.java",
                "if (before != null && !before.equals(after)) {",
                "if (before != null && after != null && !before.equals(after)) {")
            .caughtBy("BatchBuilderTest.indexAlwaysMatchesItsPosition", "{g=S[value=g"),
        mutant("does not propagate changes to non-key attributes")
            .patch(
                "service/index/BatchBuilder.java",
                "if (after != null && !after.equals(before)) {",
                "if (after != null && (before == null || !after.key().equals(before.key()))) {")
            .caughtBy("BatchBuilderTest.indexAlwaysMatchesItsPosition", "{g=S[value=g"),
        mutant("accepts a batch regardless of the index position")
            .patch(
                "replication/partition/IndexBatches.java",
                "if (IndexPosition.of(item).exceeds(batch.from())) {",
                "if (batch.base() < 0) {")
            .caughtBy(
                "IndexBatchesTest.duplicateOrLateBatchOnlyReturnsThePosition",
                "the batch was not refused"),
        mutant("accepts a batch that starts before the index position")
            .patch(
                "replication/partition/IndexBatches.java",
                "if (IndexPosition.of(item).exceeds(batch.from())) {",
                "if (IndexPosition.of(item).exceeds(batch.to())) {")
            .caughtBy(
                "IndexBatchesTest.duplicateOrLateBatchOnlyReturnsThePosition",
                "the batch was not refused"),
        mutant("applies the same batch twice")
            .patch(
                "replication/partition/IndexBatches.java",
                "if (IndexPosition.of(item).exceeds(batch.from())) {",
                "if (IndexPosition.of(item).exceeds(batch.from()) && "
                    + "!IndexPosition.of(item).equals(batch.to())) {")
            .caughtBy(
                "IndexBatchesTest.duplicateOrLateBatchOnlyReturnsThePosition",
                "the batch was not refused"));
  }

  private static List<Mutant> backfills() {
    return List.of(
        mutant("double-counts an item that changes before it is backfilled")
            .patch(
                "service/index/BatchBuilder.java",
                "if (from.covers(key.array())) {",
                "if (from.covers(key.array()) || key.compareTo(backfilledTo) >= 0) {")
            .caughtBy("BatchBuilderTest.indexAlwaysMatchesItsPosition", "{g=S[value=g"),
        mutant("backfills a stale version of an item")
            .patch(
                "service/index/BatchBuilder.java",
                "backfillItems.put(key, after);",
                "backfillItems.put(key, before == null ? after : before);")
            .caughtBy("BatchBuilderTest.indexAlwaysMatchesItsPosition", "{g=S[value=g"),
        mutant("loses the last item of a page")
            .patch(
                "service/index/RoundReader.java",
                "new Round.Backfill(page.items(), end(page));",
                "new Round.Backfill( page.items().subList(0, Math.max(0, "
                    + "page.items().size() - 1)), end(page));")
            .caughtBy(
                "IndexPropagationTest.newIndexIsBackfilledWithEveryItem",
                "index late has [] and lacks"),
        mutant("treats an index as backfilled once its position is known")
            .patch(
                "service/index/RoundReader.java",
                "hasItems && !from.isBackfilled(base.partition()) ? page(from) : null;",
                "new Round.Backfill(List.of(), IndexPosition.end(base.partition()));")
            .caughtBy(
                "IndexPropagationTest.newIndexIsBackfilledWithEveryItem",
                "index late has [] and lacks"),
        mutant("a table update overwrites a concurrent index change")
            .patch(
                "cluster/catalogue/Catalogue.java",
                "return entry != null && entry.value().equals(seen) && put(next, entry);",
                "return entry != null && put(next, entry);")
            .caughtBy(
                "CatalogueTest.rejectsReplacementOfStaleState",
                "assertThat(catalogue.replace(seen, seen.with(Table.Status.ACTIVE)))"));
  }

  private static List<Mutant> checkpoints() {
    return List.of(
        mutant("releases records before a new leader has the index position")
            .patch(
                "service/index/Propagator.java",
                "if (done == null) { return null; }",
                "if (done == null) { continue; }")
            .caughtBy(
                "IndexPropagationTest.splitChildrenWaitUntilTheIndexHasFinishedTheirParent",
                "scrub has a finding"),
        mutant("a checkpoint runs ahead of undelivered changes")
            .patch(
                "service/index/IndexFollower.java",
                "checkpoint(current.checkpoint, floor);",
                "checkpoint(current.checkpoint, floor.max(new "
                    + "IndexPosition(ChangePosition.endOf(applied), floor.filled())));")
            .caughtBy(
                "IndexPropagationTest.nextLeaderDeliversWhatAnUnavailableIndexMissed",
                "scrub has a finding"),
        mutant("a split child resumes from its parent's checkpoint")
            .patch(
                "service/index/Checkpoint.java",
                "(parent == null || stored.upTo().slot() >= parent.slot());",
                "(parent == null || parent.slot() > 0);")
            .caughtBy(
                "IndexPropagationTest.splitChildrenWaitUntilTheIndexHasFinishedTheirParent",
                "scrub has a finding"));
  }

  private static List<Mutant> targets() {
    return List.of(
        mutant("does not fence a former leader's page")
            .patch(
                "service/index/Targets.java",
                "!share.records.isEmpty() || !share.items.isEmpty() ||",
                "!batch.changes().isEmpty() ||")
            .caughtBy("TargetsTest.indexConvergesWithCheckpoints", "{g=S[value=g"),
        mutant("keeps its backfill cursor at another leader's later position")
            .patch(
                "service/index/Target.java",
                "> 0 ? reported : position.max(reported);",
                "> 0 ? position.max(reported) : position.max(reported);")
            .caughtBy("TargetsTest.indexConvergesWithCheckpoints", "{g=S[value=g"),
        mutant("notifies only the index partition that an entry moves to")
            .patch(
                "service/index/Targets.java",
                "add(change, left, shares);",
                "add(change, entered == null ? left : entered, shares); entered = left;")
            .caughtBy(
                "TargetsTest.onlyAffectedPartitionsCostMessagesAndMemory",
                "after moving its entry"),
        mutant("forgets an index partition that is behind the rest")
            .patch(
                "service/index/Targets.java",
                "tracked.values().removeIf(this::isLevel);",
                "tracked.values().removeIf(each -> isLevel(each) || each.state == "
                    + "Target.State.READY);")
            .caughtBy("TargetsTest.indexConvergesWithCheckpoints", "{g=S[value=g"),
        mutant("leaves busy index partitions out of the checkpoint")
            .patch(
                "service/index/Targets.java",
                "floor == null ? target.position : floor.min(target.position);",
                "floor == null ? target.position : floor;")
            .caughtBy("TargetsTest.indexConvergesWithCheckpoints", "{g=S[value=g"),
        mutant("the children of an index partition skip its undelivered changes")
            .patch(
                "service/index/Targets.java",
                "new Target(child, parent.position, parent.needsProbe)",
                "new Target(child, rest.position, parent.needsProbe)")
            .caughtBy("TargetsTest.indexConvergesWithCheckpoints", "{g=S[value=g"),
        mutant("hands over only the index partitions that had changes")
            .patch("service/index/Targets.java", "trackAll(false);", "")
            .caughtBy(
                "TargetsTest.indexConvergesWithCheckpoints",
                "could not find the following element"));
  }
}
