package dev.evenkeel.simulation.index;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Bugs in streams and TTL.
@Tag("slow")
@Tag("mutants")
class DerivedDataBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return List.of(
        mutant("a new leader loses its partition's schema")
            .patch(
                "replication/partition/WriteEvaluator.java",
                "schema = appliedSchema;",
                "schema = PartitionSchema.NONE;")
            .caughtBy(
                "IndexPropagationTest.indexLogsOnlyTheWritesThatAffectIt",
                "index byG has [] and lacks"),
        mutant("a record is read twice")
            .patch(
                "replication/partition/ChangeRecords.java",
                "byte[] from = StoredKeys.successor(key(group, position)); long bytes",
                "byte[] from = key(group, position); long bytes")
            .caughtBy(
                "ChangeRecordsTest.recordsChangesInOrderOnceConfigured",
                "assertThat(partition.changes(records.get(1).position()))"),
        mutant("a reader skips records that did not fit in its page")
            .patch(
                "service/stream/StreamReader.java",
                "page.records().isEmpty() ? iterator.after() : "
                    + "page.records().getLast().position();",
                "page.records().isEmpty() ? iterator.after() : "
                    + "ChangePosition.endOf(page.applied());")
            .caughtBy(
                "StreamsTest.readerResumesFromIterator",
                "assertThat(sequence).hasSize(7).isSorted().doesNotHaveDuplicates()"),
        mutant("a TTL deletion writes no stream record")
            .patch(
                "replication/partition/CommandBuilder.java",
                "boolean byService = write.change() instanceof ItemWrite.Change.Expire; add(",
                "boolean byService = write.change() instanceof ItemWrite.Change.Expire; if "
                    + "(!byService) add(")
            .caughtBy(
                "TimeToLiveTest.streamAttributesTtlDeletionsToService",
                "assertThat(removed).hasSize(3)"),
        mutant("TTL deletes an item whose expiration time was extended")
            .patch(
                "replication/partition/CommandBuilder.java",
                "if (renewed || !write.mayChange(before)) {",
                "if ((renewed && before == null) || !write.mayChange(before)) {")
            .caughtBy(
                "ItemExpiryTest.anItemThatWasRenewedIsNotDeleted",
                "assertThat(partition.expire(\"a\", NOW - 1))"));
  }
}
