package dev.evenkeel.simulation.archive;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Bugs in the archive, backups, restores, exports and imports.
@Tag("slow")
@Tag("mutants")
class ArchiveBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(preloads(), archiving(), audits(), restores(), backupsAndTransfers())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> preloads() {
    return List.of(
        mutant("treats preloaded items as durable too early")
            .patch(
                "replication/replica/Preload.java",
                "replica.progress().durableSlot() >= SLOT",
                "true")
            .caughtBy("PreloadTest.restoreWaitsUntilItsItemsAreOnDisk", "contains(\"CREATING\")"),
        mutant("flushes the store ahead of the log")
            .patch(
                "replication/storagenode/StorageNode.java",
                "setup.store.follow(new StoreLog(log));",
                "")
            .caughtBy(
                "PowerFailureTest.aLeaderWithASlowLogCostsNoReplicaItsLog",
                "the replicas that were copied"),
        mutant("omits the last batch of a preload")
            .patch("replication/replica/Preload.java", "addToBulk(List.of(), 0);", "")
            .caughtBy(
                "PreloadTest.restoreWaitsUntilItsItemsAreOnDisk", "scenario.assertRestored()"),
        mutant("continues a preload that has lost items")
            .patch("replication/replica/Preload.java", "hasLostItems = true;", "")
            .caughtBy(
                simulation("preload on one node", PreloadScenario::runAlone).seed(23),
                "the restored items"));
  }

  private static List<Mutant> archiving() {
    return List.of(
        mutant("skips an entry after each batch")
            .patch(
                "service/archive/GroupPosition.java",
                "plusLog(batch.last(), batch.micros()",
                "plusLog(batch.last() + 1, batch.micros()")
            .caughtBy(
                "ArchiveAuditTest.damagedBatchIsExcludedFromTheRecoveryWindow",
                "the archive is missing the log"),
        mutant("leaves the last object out of a snapshot")
            .patch(
                "service/archive/PartitionSnapshot.java", "putInt(objects)", "putInt(objects - 1)")
            .caughtBy(
                "ArchiveAuditTest.damagedBatchIsExcludedFromTheRecoveryWindow",
                "region.assertRestoresLatest(\"latest\")"),
        mutant("compacts a journal without its last group")
            .patch(
                "service/archive/JournalCompactor.java",
                "tail.forEach(this::add);",
                "tail.forEach(this::add); run.clear();")
            .caughtBy(
                "ArchiveAuditTest.damagedBatchIsExcludedFromTheRecoveryWindow",
                "the archive is missing the log"),
        mutant("releases the log before it is archived")
            .patch(
                "replication/replica/StoreProgress.java",
                "Math.min(needed, archived.released())",
                "Math.max(needed, 0 * archived.released())")
            .caughtBy("ArchiveBacklogTest.backlogSurvivesARestartOfAllNodes", "region.restore("),
        mutant("forgets how far a deleted table was archived")
            .patch(
                "service/archive/ArchiveSession.java", "unended.contains(group) &&", "group < 0 &&")
            .caughtBy(
                "ArchiveOutageTest.tableThatIsDeletedDuringAnOutageBlocksNoOtherTable",
                "awaitActive(\"gone\")"),
        mutant("a leader gives up the log that its members hold")
            .patch(
                "service/archive/GroupArchiver.java",
                "case YES -> isMissed || requirement.sinceMicros() == 0;",
                "case YES -> isMissed && !position.hasStalledFor(wait);")
            .caughtBy(
                "ArchiveOutageTest.movesLeaveNoGapWhileAReplicaHoldsTheLog",
                "the archive is missing the log"),
        mutant("a copied replica releases its log until the next pass")
            .patch(
                "service/archive/LogArchiver.java",
                "if (!requirements.containsKey(replica.partition().table())) {",
                "if (!requirements.containsKey(replica.partition().table()) || !replica.state().isServing()) {")
            .caughtBy(
                "MovedReplicasTest.aCopiedReplicaKeepsItsLogFromTheMomentThatItServes",
                "the released slot"),
        mutant("a move does not wait for the archive")
            .patch(
                "replication/replica/ArchivedLog.java",
                "return slot <= upTo ||",
                "return slot >= 0 ||")
            .caughtBy("MovedReplicasTest.movesWaitForTheArchive", "the archive is missing the log"),
        mutant("a follower ignores that its leader is missing entries")
            .patch("service/archive/GroupArchiver.java", "isDrainRequested.set(true);", "")
            .caughtBy(
                "MovedReplicasTest.lastReplicaWithTheLogArchivesItAtOnce",
                "the archive is missing the log"),
        mutant("a wrong clock dates a deletion into a later timeline")
            .patch("service/archive/AuditRound.java", "&& !isMisdated", "")
            .caughtBy(
                "TimelineTest.tableThatWasDeletedUnderAWrongClockIsNoGapInALaterTimeline",
                "known gap in the deleted"),
        mutant("keeps the ends of two leaders")
            .patch("service/archive/ArchiveSession.java", "justEnded.add(group);", "")
            .caughtBy(
                "DeletedLogEndTest.twoLeadersThatBothWriteTheEndLeaveNoGap",
                "known gap in the deleted"),
        mutant("reports a gap in the ledger that ends before a restore reads it")
            .patch(
                "service/archive/AuditRound.java",
                "each.sinceMicros + Coverage.LEDGER_LOOKAHEAD",
                "each.sinceMicros")
            .caughtBy(
                simulation(
                        "an unarchived period",
                        UnarchivedPeriodTest::assertNoGapAfterUnarchivedPeriod)
                    .seed(2),
                "known gap in the transaction ledger"),
        mutant("reports a gap in the ledger from a time without tables")
            .patch("service/archive/AuditRound.java", "|| concernsATable(gap)", "|| gap.to() > 0")
            .caughtBy(
                "UnarchivedPeriodTest.ledgerIsNotMissedWhileNoTableIsArchived",
                "known gap in the transaction ledger"),
        mutant("a snapshot's time decides which requests it fulfils")
            .patch(
                "service/archive/GroupArchiver.java",
                "Math.min(now.snapshotId(), knownRequest)",
                "now.snapshotId()")
            .caughtBy(
                "SnapshotRequestTest.snapshotFromAClockThatWasAheadFulfilsNoLaterRequest",
                "not to be in"),
        mutant("a request for snapshots also waits for those that nobody requested")
            .patch(
                "service/archive/GroupArchiver.java",
                "hasEnd || fulfilledRequest >= request",
                "!needsSnapshot()")
            .caughtBy(
                "SnapshotRequestTest.requestIsConfirmedWhileOtherSnapshotsAreAlwaysDue",
                "DescribeArchive"),
        mutant("a graceful stop leaves writes unarchived")
            .patch(
                "service/archive/LogArchiver.java", "drain(failure::isDone);", "drain(() -> true);")
            .caughtBy(
                "LatestStateTest.gracefulStopArchivesEveryAcknowledgedWrite",
                "assertThat(keys).containsAll(region.written)"));
  }

  private static List<Mutant> audits() {
    return List.of(
        mutant("continues a timeline that another history has claimed")
            .patch(
                "service/archive/WriterClaim.java",
                "!timeline.writers().containsAll(listed)",
                "listed.size() > 1_000")
            .caughtBy("TimelineTest.cloneLeaksNothingIntoTheOriginal", "scrub has a finding"),
        mutant("uses a copy of the cluster's archive")
            .patch("service/archive/ArchiveGuard.java", "!isRouter() && !isShared(id)", "false")
            .caughtBy(
                "WrongArchiveTest.leaderWithAWrongArchiveLeavesNoHole",
                "InvalidRestoreTimeException"),
        mutant("continues a log that differs from its own")
            .patch(
                "service/archive/GroupArchiver.java",
                "if (!matches || isAhead) {",
                "if (!matches && isAhead && group < 0) {")
            .caughtBy("TimelineTest.copyOfARunningClusterStopsAtTheLaterEntries", "the copy stops"),
        mutant("audits a batch by its name only")
            .patch(
                "service/archive/TableAudit.java",
                "chain.advance(history.read(batch));",
                "chain.advance(batch);")
            .caughtBy(
                "ArchiveAuditTest.damagedBatchIsExcludedFromTheRecoveryWindow",
                "assertThat(region.verify())"),
        mutant("lets a follower choose other entries than those that its leader archives")
            .patch(
                "replication/replica/ChosenChecksums.java",
                "ArchivedLog.encode(entry)",
                "ArchivedLog.encode(new Entry(entry.slot() + 1, entry.ballot(), entry.value()))")
            .caughtBy("RestorationTest.followersAgreeWithTheArchivedChain", "faults(\"mismatch\")"),
        mutant("takes no snapshot after a finding")
            .patch("service/archive/GroupArchiver.java", "repair = request;", "")
            .caughtBy(
                "ArchiveAuditTest.damagedBatchIsExcludedFromTheRecoveryWindow",
                "assertThat(restoreError(lost)).isEqualTo(\"InvalidRestoreTimeException\")"),
        mutant("gives two regions the same archive location")
            .patch(
                "cluster/catalogue/RegionId.java",
                "createIfAbsent(generator)",
                "createIfAbsent(() -> \"same\")")
            .caughtBy(
                "ArchiveAuditTest.damagedBatchIsExcludedFromTheRecoveryWindow",
                "found data of cluster same"));
  }

  private static List<Mutant> restores() {
    return List.of(
        mutant("does not fall back from a damaged snapshot")
            .patch(
                "service/archive/SnapshotChoice.java",
                "damaged == null && e instanceof MissingKeyException",
                "damaged == null")
            .caughtBy(
                "DamagedArchiveRestoreTest.parentReplacesTheDamagedSnapshotsOfItsChildren",
                "region.restore(time)"),
        mutant("records too early a commit time for a snapshot")
            .patch(
                "service/archive/PartitionSnapshot.java",
                "snapshot.state().newestCommit(), snapshot",
                "snapshot.state().newestCommit() / 2, snapshot")
            .caughtBy(
                "RestoredStateTest.omitsTheWritesOfALaterSnapshot",
                "assertThat(region.restore(time)).containsExactly(\"k0\")"),
        mutant("discards a transaction's locked writes regardless of its outcome")
            .patch(
                "service/backup/PointInTime.java",
                "OrphanedLocks.resolve(store, partition, outcomes::get);",
                "OrphanedLocks.resolve(store, partition, _ -> false);")
            .caughtBy(
                "RestoredStateTest.includesCommittedTransactionsThatStillHoldLocks",
                "assertThat(region.restoreLatest()).isEqualTo(region.written)"),
        mutant("includes a transaction that committed after the restore time")
            .patch(
                "service/transaction/LedgerOutcome.java",
                "&& entry.commitMicros() <= micros;",
                "&& entry.commitMicros() > 0;")
            .caughtBy(
                "LedgerTest.countsAsCommittedOnlyFromItsCommitTime",
                "assertThat(LedgerOutcome.isCommittedBy(COMMIT_MICROS - 1, one, committed.after()))"),
        mutant("looks up every transaction in one ledger partition")
            .patch(
                "service/backup/ArchivedLedger.java",
                "rebuilt.stream().noneMatch(partition -> PartitionKeys.isIn(partition, key))",
                "rebuilt.isEmpty()")
            .caughtBy(
                "RestoredStateTest.includesCommittedTransactionsThatStillHoldLocks",
                "assertThat(region.restoreLatest()).isEqualTo(region.written)"),
        mutant("restores without the ledger's splits")
            .patch(
                "data/model/Backup.java",
                "ledger.initialCount(), ledger.splits().size(), micros",
                "ledger.initialCount(), 0, micros")
            .caughtBy(
                "RestoredStateTest.includesCommittedTransactionsThatStillHoldLocks",
                "\"TableStatus\":\"CREATING\""),
        mutant("takes commit times from a clock that has jumped")
            .patch(
                "replication/replica/Writes.java",
                "replica.clocks().wallMicros()",
                "environment.clock().wallMicros()")
            .caughtBy(
                "RestoredStateTest.includesTheWritesOfALeaderWhoseClockIsAhead",
                "InvalidRestoreTimeException"),
        mutant("a repeated restore revives what was deleted")
            .patch(
                "control/fleet/RestoredResources.java",
                "unrecorded.contains(key) || !receipts.allows(key, time)",
                "key.isEmpty()")
            .caughtBy(
                "RepeatedRestoreTest.deletedResourcesStayDeleted",
                "assertThat(calls.ok(\"RestoreRegion\", \"{}\").body())"));
  }

  private static List<Mutant> backupsAndTransfers() {
    return List.of(
        mutant("the latest state is a time on the clock")
            .patch(
                "frontend/api/backup/RestorableTimes.java",
                "archive.latest().of(table, use)",
                "archive.at(now + SECOND / 2)")
            .patch(
                "service/backup/PointInTime.java",
                "reader.requireUnambiguous(moment.micros());",
                "")
            .caughtBy(
                "LatestStateTest.clockThatWasAheadFalsifiesNothing",
                "assertThat(region.restoreLatest()).isEqualTo(region.written)"),
        mutant("a backup that waits has later writes")
            .patch(
                "service/backup/BackupWriter.java",
                "if (backup.isFinal()) {",
                "if (backup.moment() == null) {")
            .caughtBy(
                "BackupPositionTest.waitingBackupHasNoLaterWrite",
                "assertThat(calls.scan(\"copy\")).isEqualTo(before)"),
        mutant("a backup omits the locked writes of committed transactions")
            .patch(
                "service/backup/CutPositions.java",
                "outcomes.isCommittedBy(cut.micros(), each)",
                "outcomes.isCommittedBy(0, each)")
            .caughtBy(
                "WholeBackupTest.backupsDuringTransactionsAreWhole", "halves of transactions"),
        mutant("a former leader changes a backup")
            .patch(
                "service/backup/BackupPositioner.java", "areFixed(backup, taken.values())", "false")
            .caughtBy("BackupPositionTest.formerLeaderDoesNotChangeTheBackup", "after the pause"),
        mutant("the latest state is a cached time")
            .patch(
                "frontend/api/backup/RestorableTimes.java",
                "archive.latest().of(table, use)",
                "now - window.latest() <= LAG_MAX ? archive.latest().of(table, use) : "
                    + "archive.at(window.latest())")
            .patch("service/archive/RecoveryWindowCache.java", "Duration.ofSeconds(15)", "TIMEOUT")
            .caughtBy(
                "LatestStateTest.slowBucketDoesNotMakeTheLatestStateOlder",
                "assertThat(region.export()).isEqualTo(region.written)"),
        mutant("an export's time has a fraction")
            .patch(
                "service/archive/LiveCuts.java",
                "Math.ceilDiv(committed, SECOND) * SECOND",
                "Math.ceilDiv(committed, MILLI) * MILLI")
            .caughtBy(
                "LatestStateTest.exportEndsAtAWholeSecond",
                "the AWS CLI drops the fraction of ExportTime"),
        mutant("the children of a split forget the position of a bulk put")
            .patch("replication/partition/SplitEntry.java", "bulk != null", "false")
            .caughtBy(
                "BulkPutTest.theChildrenOfASplitDoNotRepeatTheirParentsWrites", "after the split"),
        mutant("a bulk put ends before the partitions reject it")
            .patch(
                "service/transfer/BulkStages.java",
                "table.status() != Table.Status.DELETING",
                "table.status() == Table.Status.DELETING")
            .caughtBy(
                "BulkPutTest.aPausedWorkerWritesNothingAfterTheCancellation", "after the end"),
        mutant("an import ends before its table is loaded")
            .patch(
                "service/transfer/ShareRunner.java",
                "if (isReady(transfer)) {",
                "if (number >= 0) {")
            .caughtBy(
                "ShareRunnerTest.staleCatalogueDoesNotEndAnImportBeforeItsTableIsLoaded",
                "while the table is loading"));
  }
}
