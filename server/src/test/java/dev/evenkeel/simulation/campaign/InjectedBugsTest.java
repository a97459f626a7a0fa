package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.mutant.Check;
import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Well-known storage bugs of a single node.
@Tag("slow")
@Tag("mutants")
class InjectedBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(log(), writesAndRecovery(), checksums()).flatMap(List::stream).toList();
  }

  private static List<Mutant> log() {
    return List.of(
        mutant("acknowledges before the sync completes")
            .patch(
                "engine/wal/GroupCommit.java",
                "segment.file().sync(failed -> synced(segment, failed));",
                "segment.file().sync(failed -> {}); synced(segment, null);")
            .caughtBy(node("PowerLosses").seed(1), "acknowledged before it was durable"),
        mutant("treats a failed sync as successful")
            .patch(
                "engine/wal/GroupCommit.java",
                "syncing = false; if (failed != null) {",
                "syncing = false; if (failed != null && options == null) {")
            .caughtBy(
                "LogTest.failedSyncFailsLogPermanently",
                "assertThat(run.model().group(1).durable).isEqualTo(1)"),
        mutant("mistakes corruption for a torn tail")
            .patch(
                "engine/wal/LogRecovery.java",
                "if (ordinal > end.batches()) {",
                "if (ordinal < 0) {")
            .caughtBy(
                "LogDamageTest.failedRecoveryChangesNothing",
                "assertThatThrownBy(run::reopen).isInstanceOf(CorruptLogException.class)"),
        mutant("does not verify record checksums")
            .patch(
                "engine/wal/SegmentReader.java",
                "return segment.records().verifies(window, at, position);",
                "return at >= 0;")
            .caughtBy(
                "LogDamageTest.errorIsOneLineWithFileAndOffset",
                "Expecting code to raise a throwable"),
        mutant("serves data that may be only in the page cache")
            .patch(
                "engine/wal/Log.java",
                "repair(recovered, tail);",
                "commit.begin(null); if (tail.end() < 0) { throw new IOException(); }")
            .caughtBy(
                "LogDamageTest.halvesOfTwoTornBatchesAreNeverCombined",
                "assertThat(slots(disk)).isEqualTo(FOUR)"),
        mutant("does not make renamed segments durable")
            .patch("engine/wal/SegmentDirectory.java", "disk.syncDirectory(path);", "")
            .caughtBy(
                "LogTest.acknowledgedRecordsSurvivePowerLoss", "the write-ahead log is missing"));
  }

  private static List<Mutant> writesAndRecovery() {
    return List.of(
        mutant("releases the log before the store is flushed")
            .patch(
                "replication/storagenode/Checkpointer.java",
                "store.flush();",
                "store.gauges(); if (log == null) { throw new IOException(); }")
            .caughtBy(
                "ReleasedLogTest.itemsSurviveAPowerLossAfterTheirLogIsReleased",
                "refuses to start"),
        mutant("applies before the log is durable")
            .patch(
                "engine/paxos/Leader.java",
                "return participant.acceptor.contiguousDurable();",
                "return participant.log.last();")
            .caughtBy(node("PowerLosses").seed(1), "acknowledged before it was durable"),
        mutant("does not persist the applied slot")
            .patch(
                "replication/replica/Applier.java",
                "} batch.put(stateKey, next.encode());",
                "} batch.changes();")
            .caughtBy(
                "ReleasedLogTest.itemsSurviveAPowerLossAfterTheirLogIsReleased",
                "is missing slots"),
        mutant("ignores in-flight writes during evaluation")
            .patch(
                "replication/partition/SpeculativeState.java",
                "if (newest != null) {",
                "if (newest != null && newest.value == null) {")
            .caughtBy(node("Kills").seed(1), "is not linearizable"),
        mutant("reports an unknown outcome as a failure")
            .patch(
                "replication/replica/Writes.java",
                "new WriteOutcome.Unknown(reason)",
                "new WriteOutcome.Unavailable(reason)")
            .caughtBy(
                "UndecidedWriteTest.outcomeIsUnknownIfTheLeadersLogFails",
                "the outcome is unknown"),
        mutant("skips the newest entry at recovery")
            .patch(
                "replication/replica/GroupRecovery.java",
                "if (entry.slot() > group.chosen) {",
                "if (entry.slot() > group.chosen + 1) {")
            .caughtBy(
                "GroupRecoveryTest.rebasingASplitParentKeepsTheChildrensItems",
                "assertThat(found)"));
  }

  private static List<Mutant> checksums() {
    return List.of(
        mutant("leaves the segment's salt out of a record's checksum")
            .patch("engine/wal/RecordFormat.java", "prefix.putLong(0, segment.salt());", "")
            .caughtBy(
                "LogFormatTest.recordIsValidOnlyAtItsSegmentAndOffset",
                "assertThat(otherSalt.verifies(bytes, 0, 8192)).isFalse()"),
        mutant("leaves a record's position out of its checksum")
            .patch(
                "engine/wal/RecordFormat.java",
                "prefix.putLong(8, position).putInt(16, length);",
                "prefix.putInt(16, length);")
            .caughtBy(
                "LogFormatTest.recordIsValidOnlyAtItsSegmentAndOffset",
                "assertThat(format.verifies(bytes, 0, 12288)).isFalse()"),
        mutant("leaves the group out of a record's checksum")
            .patch(
                "engine/wal/RecordFormat.java",
                "crc.update(buffer.slice(at + BATCH_AT, HEADER_BYTES - BATCH_AT + length));",
                "crc.update(buffer.slice(at + BATCH_AT, GROUP_AT - BATCH_AT)); "
                    + "crc.update(buffer.slice(at + BALLOT_AT, HEADER_BYTES - BALLOT_AT + "
                    + "length));")
            .caughtBy(
                "LogFormatTest.detectsEveryBitFlipInRecord",
                "assertThat(accepted).as(\"flipped bit %d\", bit).isFalse()"),
        mutant("leaves the slot out of a record's checksum")
            .patch(
                "engine/wal/RecordFormat.java",
                "crc.update(buffer.slice(at + BATCH_AT, HEADER_BYTES - BATCH_AT + length));",
                "crc.update(buffer.slice(at + BATCH_AT, SLOT_AT - BATCH_AT)); "
                    + "crc.update(buffer.slice(at + KIND_AT, HEADER_BYTES - KIND_AT + length));")
            .caughtBy(
                "LogFormatTest.detectsEveryBitFlipInRecord",
                "assertThat(accepted).as(\"flipped bit %d\", bit).isFalse()"));
  }

  private static Check.Seedable node(String faults) {
    return simulation(
        "node with " + faults,
        seed -> Scenario.run(seed, RegionFaults.of(faults), new Telemetry()));
  }
}
