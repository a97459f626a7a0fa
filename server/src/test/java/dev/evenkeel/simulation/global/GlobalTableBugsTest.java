package dev.evenkeel.simulation.global;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Bugs in global tables. The test of the broken rule catches each.
@Tag("slow")
@Tag("mutants")
class GlobalTableBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(writes(), expiry(), floors(), passes(), removals(), copies())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> writes() {
    return List.of(
        mutant("sends replicated writes back")
            .patch(
                "replication/partition/CommandBuilder.java",
                "if (!(write.change() instanceof ItemWrite.Change.Replicate)) {",
                "if (version != null) {")
            .caughtBy(
                "GlobalTableRulesTest.aRegionDoesNotSendBackWhatItHasReceived",
                "assertThat(echoes).isEmpty()"),
        mutant("skips a write that changes nothing")
            .patch(
                "replication/partition/CommandBuilder.java",
                "if (state.versioning != null) {",
                "if (state.versioning != null && !isUnchanged) {")
            .caughtBy(
                "GlobalTableRulesTest.theLastWriterWinsEvenIfItsWriteChangesNothing",
                "east.awaitValue(\"old\", \"original\")"),
        mutant("applies a replicated write under a lock")
            .patch(
                "replication/partition/WriteEvaluator.java",
                "if (locks.isLocked(known.key())) {",
                "if (locks.isLocked(known.key()) && !isReplicated) {")
            .caughtBy(
                "GlobalTableRulesTest.aReplicatedWriteWaitsForATransactionThatHasCheckedTheItem",
                "TransactWriteItems"),
        mutant("puts any number of replaced items into one entry")
            .patch(
                "replication/partition/Entries.java",
                "builder.bytes() >= room",
                "builder.bytes() < 0")
            .caughtBy(
                "GlobalTableRulesTest.itemsOfTheMaximumSizeAreReplicatedAndFilled",
                "cannot write to partition"),
        mutant("ignores the version that a write replaces")
            .patch(
                "replication/partition/Versioning.java",
                "Math.max(replaced, floor) + 1",
                "floor + 1")
            .caughtBy(
                "GlobalTableRulesTest.aWriteBeatsTheValueThatItReplacesDespiteASlowClock",
                "west.awaitValue(\"k\", \"slow clock\")"));
  }

  private static List<Mutant> expiry() {
    return List.of(
        mutant("expires items by the wall clock")
            .patch(
                "replication/partition/ItemExpiry.java",
                "Math.min(now, TimeUnit.MICROSECONDS.toSeconds(floor))",
                "now")
            .caughtBy(
                "GlobalExpiryTest.aRenewalThatIsStillInFlightKeepsAnItemFromExpiring",
                "assertThat(east.get(\"k\")).isEqualTo(\"expiring\")"),
        mutant("gives an expiry the version of a new write")
            .patch(
                "replication/partition/Versioning.java",
                "change instanceof ItemWrite.Change.Expire",
                "false")
            .caughtBy(
                "GlobalExpiryTest.aWriteAfterTheExpiryTimeSurvivesTheExpiry",
                "assertThat(west.get(\"k\")).isEqualTo(\"written again\")"),
        mutant("expires a version above the floor")
            .patch("replication/partition/Versioning.java", "current().micros() <= floor", "true")
            .caughtBy(
                "GlobalExpiryTest.aWriteWithTheSameTimeAsTheExpiredVersionSurvives",
                "assertThat(north.get(\"k\")).isEqualTo(\"wins the tie\")"),
        mutant("collects an expiry that a third region needs")
            .patch(
                "replication/partition/ReplicationChanges.java",
                "checked.containsAll(schema.replication().peers())",
                "true")
            .caughtBy(
                "GlobalExpiryTest.aLostCoordinatorsExpiryReachesAllSurvivors",
                "north.awaitValue(\"k\", null)"),
        mutant("omits expiries from a pass")
            .patch(
                "service/globaltable/send/PageComparison.java", "entry.version().isExpiry() ||", "")
            .caughtBy(
                "GlobalExpiryTest.anExpiryOutlastsASplitADroppedBacklogAndLateRequests",
                "west.awaitValue(\"k\", null)"),
        mutant("reports an expiry in flight as damage")
            .patch(
                "service/globaltable/send/PageComparison.java", "&& !own.version().isExpiry()", "")
            .caughtBy(
                "GlobalExpiryTest.anExpiredItemDoesNotReturnThroughAFill",
                "assertThat(world.sites())"));
  }

  private static List<Mutant> floors() {
    return List.of(
        mutant("writes below the floor")
            .patch(
                "replication/partition/Versioning.java",
                "Math.max(replaced, floor) + 1",
                "replaced + 1")
            .caughtBy(
                "GlobalTableRulesTest.aNewReplicaWithASlowClockWritesAboveEveryFloor",
                "east.awaitValue(\"k\", \"slow clock\")"),
        mutant("accepts a version below the floor")
            .patch(
                "replication/partition/Versioning.java", "item.version().micros() > floor", "true")
            .caughtBy(
                "GlobalTableRulesTest.aLateRequestDoesNotReviveAnItemWhoseTombstoneIsGone",
                "assertThat(west.get(\"k\")).isNull()"),
        mutant("stores versions with the data of a group")
            .patch("data/codec/StoredKeys.java", "ITEM_VERSION(0)", "ITEM_VERSION(30)")
            .caughtBy(
                "GlobalTableRulesTest.droppingASplitParentKeepsTheVersionsOfItsChildren",
                "assertThat(west.hits(\"global.damage-found\")).isZero()"),
        mutant("forgets a split parent")
            .patch(
                "cluster/message/ReplicationState.java",
                "Stream.concat(ancestors.stream(), Stream.of(parent)).toList()",
                "ancestors")
            .caughtBy(
                "GlobalTableRulesTest.aSplitParentsWritesAreSentAndHoldBackTheFloor",
                "west.awaitValue(\"k\" + key"),
        mutant("raises the floor without the slowest region")
            .patch(
                "service/globaltable/SyncRound.java",
                "RegionReport::confirmedMicros).min().orElseThrow()",
                "RegionReport::confirmedMicros).max().orElseThrow()")
            .caughtBy(
                "GlobalTableRulesTest.aSplitParentsWritesAreSentAndHoldBackTheFloor",
                "west.awaitValue(\"k\" + key"),
        mutant("collects tombstones above the floor")
            .patch(
                "replication/partition/ReplicationEvaluator.java",
                "floor = Math.max(state.floor(), request.floor());",
                "floor = Math.max(state.floor(), micros - 5_000_000);")
            .caughtBy(
                "GlobalTableRulesTest.tombstonesStayWhileARegionIsAway",
                "assertThat(List.of(east, west)).allMatch(Site::hasTombstones)"));
  }

  private static List<Mutant> passes() {
    return List.of(
        mutant("owes no pass after dropping a backlog")
            .patch(
                "cluster/message/LinkState.java",
                "pass.stage == Stage.WAITING ? Stage.WAITING : Stage.OWED",
                "pass.stage == Stage.WAITING ? Stage.WAITING : sent == null ? Stage.OWED : "
                    + "Stage.DONE")
            .caughtBy(
                "GlobalTableRulesTest.aBacklogThatTheStreamHasDroppedIsSentByAPass",
                "west.awaitValue(\"k\", \"v\")"),
        mutant("starts a pass before every region knows the new replica")
            .patch(
                "service/globaltable/SyncRound.java",
                "boolean mayPass = mayPass(reports);",
                "boolean mayPass = true;")
            .caughtBy(
                "GlobalTableRulesTest.aPassWaitsUntilEveryRegionKnowsTheNewReplica",
                "assertThat(pages).isEmpty()"),
        mutant("owes no pass after a region is removed")
            .patch(
                "replication/partition/ReplicationEvaluator.java",
                "isSameMembership ? link :",
                "isSameMembership || (isSameTable && to.peers().size() < "
                    + "from.peers().size()) ? link :")
            .caughtBy(
                "ReplicaRemovalTest.survivorsAgreeOnALostRegionsLastWritesAndFenceIt",
                "north.awaitValue(\"k\", \"reached one survivor\")"),
        mutant("compares only the versions of items")
            .patch(
                "service/globaltable/send/PageComparison.java",
                "&& !own.equals(theirs)",
                "&& own.isDeleted() != theirs.isDeleted()")
            .caughtBy(
                "GlobalTableRulesTest.verificationNamesAlteredRemovedAndRevivedItemsAndARepairFixesThem",
                "assertThat(east.verify().body()).contains("));
  }

  private static List<Mutant> removals() {
    return List.of(
        mutant("delivers a late request to the next replica")
            .patch(
                "service/globaltable/PeerServer.java",
                "|| global.self().number() != link.receiver()",
                "")
            .caughtBy(
                "ReplicaRemovalTest.aLateRequestForAFormerReplicaDoesNotReachItsSuccessor",
                "assertThat(west.items()).containsOnlyKeys(\"old\")"),
        mutant("removes a replica before its last writes are sent")
            .patch(
                "cluster/message/ReplicationState.java",
                "stoppedMicros > 0 && confirmedMicros() >= stoppedMicros",
                "stoppedMicros > 0")
            .caughtBy(
                "ReplicaRemovalTest.aPlannedRemovalWaitsForTheLastWrites",
                "assertThat(Calls.member(west.describe(), \"TableStatus\"))"),
        mutant("remove-lost deletes the last copy")
            .patch(
                "service/globaltable/Definitions.java",
                "table.withGlobal(removed)",
                "table.with(Table.Status.DELETING)")
            .caughtBy(
                "ReplicaRemovalTest.anUnfilledReplicaThatIsTheLastCopyKeepsItsItems",
                "assertThat(north.calls.ok(\"ListTables\", \"{}\").body()).contains(Site.TABLE)"),
        mutant("a replica that was lost while leaving stays DELETING")
            .patch("data/model/GlobalTable.java", "&& (isMember() || phase == Phase.DRAINED)", "")
            .caughtBy(
                "ReplicaRemovalTest.aRegionLostDuringItsPlannedRemovalReturnsWithItsUnsentWrites",
                "assertThat(Calls.member(west.describe(), \"TableStatus\")).isEqualTo(\"ACTIVE\")"),
        mutant("a region claims writes up to a future time")
            .patch("service/globaltable/ReplicaStatus.java", "> reportedAt", "< -reportedAt")
            .caughtBy(
                "ReplicaRemovalTest.aClockThatWasAheadDoesNotHideTheWritesAtRisk",
                "receivedUpTo\\\":\\\"\\\""));
  }

  private static List<Mutant> copies() {
    return List.of(
        mutant("admits a clone")
            .patch(
                "service/globaltable/HistoryGate.java",
                "!callBack(sender).contains(request.run())",
                "callBack(sender).isEmpty()")
            .caughtBy(
                "RegionHistoryTest.aSnapshotThatRunsBesideItsOriginalChangesNothing",
                "assertThat(clone.once(\"DeleteTable\", Site.NAMED).isOk())"),
        mutant("ignores the runs that a peer has witnessed")
            .patch("service/globaltable/HistoryGate.java", "throw region.stopAsCopy();", "")
            .caughtBy(
                "RegionHistoryTest.aSnapshotThatIsOnlyOneWriteOldIsStopped", "the copy stops"),
        mutant("lists no unsent deletion")
            .patch(
                "service/globaltable/UnsentVersions.java",
                "if (isCompared &&",
                "if (isCompared && !entry.isDeleted() &&")
            .caughtBy(
                "RegionHistoryTest.aPeerStopsASnapshotWhoseWritesAreThenListed",
                "unsent(west).getLast()"));
  }
}
