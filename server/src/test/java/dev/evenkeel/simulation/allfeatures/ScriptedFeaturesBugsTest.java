package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.mutant.Check;
import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/// Shows that the all-features checker detects the guarantees that [AllFeaturesBugsTest] does not
/// break. Each [Script] exposes its bug with any seed.
@Tag("slow")
@Tag("mutants")
class ScriptedFeaturesBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    Check.Seedable replacement = script("a replaced item", Script::replaceAndExpire);
    return List.of(
        mutant("stores a write whose condition has failed")
            .patch(
                "replication/partition/CommandBuilder.java",
                "return new WriteOutcome.ConditionFailed(before);",
                """
                if (versioning != null && write.change() instanceof ItemWrite.Change.Put) {
                  addMutations(write, state, write.applyTo(before), state.collectionBytes);
                }
                return new WriteOutcome.ConditionFailed(before);
                """)
            .caughtBy(
                script("a failed condition", Script::failCondition).seed(1),
                broken(Guarantee.AUTHENTIC, "a in east has")),
        mutant("stores only the first write of a transaction in one partition")
            .patch(
                "replication/partition/Transactions.java",
                "evaluation.addTo(builder,",
                "evaluation.addTo(effects.isEmpty() ? builder : CommandBuilder.open(evaluator.group()),")
            .caughtBy(
                script("a restored transaction", Script::restoreAfterTransaction).seed(1),
                broken(Guarantee.ATOMIC, "e is absent")),
        mutant("a region prefers its own write to a later one")
            .patch(
                "replication/partition/Versioning.java",
                "item.version().isAbove(stored)",
                "item.version().isAbove(stored) && stored.replica() != replication.self()")
            .caughtBy(
                script("concurrent writes", Script::writeConcurrently).seed(1),
                broken(Guarantee.CONVERGENT, "a differs")),
        mutant("an index misses the changes of an item")
            .patch(
                "service/index/BatchBuilder.java",
                "replace(entry(before), entry(after));",
                "if (before == null || after == null) replace(entry(before), entry(after));")
            .caughtBy(replacement.seed(1), broken(Guarantee.DERIVED, "index byValue differs")),
        mutant("a stream record has the wrong old image")
            .patch(
                "frontend/api/stream/RecordJson.java",
                "image(\"OldImage\", before, out);",
                "image(\"OldImage\", before == null ? null : after, out);")
            .caughtBy(replacement.seed(1), broken(Guarantee.DERIVED, "the stream of")),
        mutant("TTL ignores an item that expired a day ago")
            .patch(
                "replication/partition/ItemExpiry.java", "Limits.EXPIRY_AGE_SECONDS_MAX", "1_825")
            .caughtBy(replacement.seed(1), broken(Guarantee.DERIVED, "a does not expire")));
  }

  private static Check.Seedable script(String name, Consumer<Script> steps) {
    return simulation("all features with " + name, seed -> steps.accept(new Script(seed)));
  }

  private static String broken(Guarantee guarantee, String evidence) {
    return "broken guarantee " + guarantee + ": " + evidence;
  }
}
