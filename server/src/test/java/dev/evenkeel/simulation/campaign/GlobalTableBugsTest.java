package dev.evenkeel.simulation.campaign;

import dev.evenkeel.simulation.global.GlobalExpiryTest;
import dev.evenkeel.simulation.global.GlobalTableRulesTest;
import dev.evenkeel.simulation.global.RegionHistoryTest;
import dev.evenkeel.simulation.global.ReplicaRemovalTest;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects bugs into global tables, one at a time, and checks that the test of the broken rule
/// catches each.
class GlobalTableBugsTest {
  private static final List<Class<?>> HISTORIES =
      List.of(
          GlobalTableRulesTest.class,
          ReplicaRemovalTest.class,
          GlobalExpiryTest.class,
          RegionHistoryTest.class);

  /// @param test a method of one of the [#HISTORIES]
  record Mutant(InjectedBug bug, String test) {
    Class<?> testClass() {
      return HISTORIES.stream()
          .filter(each ->
              Stream.of(each.getDeclaredMethods()).map(Method::getName).anyMatch(test::equals))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public String toString() {
      return bug.toString();
    }
  }

  static Stream<Mutant> bugs() {
    return Stream.of(
        new Mutant(
            new InjectedBug(
                "sends replicated writes back",
                "replication/partition/CommandBuilder.java",
                "if (!(write.change() instanceof ItemWrite.Change.Replicate)) {",
                "if (version != null) {"),
            "aRegionDoesNotSendBackWhatItHasReceived"),
        new Mutant(
            new InjectedBug(
                "skips a write that changes nothing",
                "replication/partition/CommandBuilder.java",
                "if (state.versioning != null) {",
                "if (state.versioning != null && !isUnchanged) {"),
            "theLastWriterWinsEvenIfItsWriteChangesNothing"),
        new Mutant(
            new InjectedBug(
                "expires items by the wall clock",
                "replication/partition/ItemExpiry.java",
                "Math.min(now, TimeUnit.MICROSECONDS.toSeconds(floor))",
                "now"),
            "aRenewalThatIsStillInFlightKeepsAnItemFromExpiring"),
        new Mutant(
            new InjectedBug(
                "gives an expiry the version of a new write",
                "replication/partition/Versioning.java",
                "change instanceof ItemWrite.Change.Expire",
                "false"),
            "aWriteAfterTheExpiryTimeSurvivesTheExpiry"),
        new Mutant(
            new InjectedBug(
                "expires a version above the floor",
                "replication/partition/Versioning.java",
                "current().micros() <= floor",
                "true"),
            "aWriteWithTheSameTimeAsTheExpiredVersionSurvives"),
        new Mutant(
            new InjectedBug(
                "collects an expiry that a third region needs",
                "replication/partition/ReplicationChanges.java",
                "checked.containsAll(schema.replication().peers())",
                "true"),
            "aLostCoordinatorsExpiryReachesAllSurvivors"),
        new Mutant(
            new InjectedBug(
                "omits expiries from a pass",
                "service/globaltable/send/PageComparison.java",
                "entry.version().isExpiry() || ",
                ""),
            "anExpiryOutlastsASplitADroppedBacklogAndLateRequests"),
        new Mutant(
            new InjectedBug(
                "reports an expiry in flight as damage",
                "service/globaltable/send/PageComparison.java",
                " && !own.version().isExpiry()",
                ""),
            "anExpiredItemDoesNotReturnThroughAFill"),
        new Mutant(
            new InjectedBug(
                "applies a replicated write under a lock",
                "replication/partition/WriteEvaluator.java",
                "if (locks.isLocked(known.key())) {",
                "if (locks.isLocked(known.key()) && !isReplicated) {"),
            "aReplicatedWriteWaitsForATransactionThatHasCheckedTheItem"),
        new Mutant(
            new InjectedBug(
                "puts any number of replaced items into one entry",
                "replication/partition/Entries.java",
                "builder.bytes() >= room",
                "builder.bytes() < 0"),
            "itemsOfTheMaximumSizeAreReplicatedAndFilled"),
        new Mutant(
            new InjectedBug(
                "ignores the version that a write replaces",
                "replication/partition/Versioning.java",
                "Math.max(replaced, floor) + 1",
                "floor + 1"),
            "aWriteBeatsTheValueThatItReplacesDespiteASlowClock"),
        new Mutant(
            new InjectedBug(
                "writes below the floor",
                "replication/partition/Versioning.java",
                "Math.max(replaced, floor) + 1",
                "replaced + 1"),
            "aNewReplicaWithASlowClockWritesAboveEveryFloor"),
        new Mutant(
            new InjectedBug(
                "accepts a version below the floor",
                "replication/partition/Versioning.java",
                "item.version().micros() > floor",
                "true"),
            "aLateRequestDoesNotReviveAnItemWhoseTombstoneIsGone"),
        new Mutant(
            new InjectedBug(
                "delivers a late request to the next replica",
                "service/globaltable/PeerServer.java",
                "|| global.self().number() != link.receiver()",
                ""),
            "aLateRequestForAFormerReplicaDoesNotReachItsSuccessor"),
        new Mutant(
            new InjectedBug(
                "stores versions with the data of a group",
                "data/codec/StoredKeys.java",
                "ITEM_VERSION(0)",
                "ITEM_VERSION(30)"),
            "droppingASplitParentKeepsTheVersionsOfItsChildren"),
        new Mutant(
            new InjectedBug(
                "forgets a split parent",
                "cluster/message/ReplicationState.java",
                "Stream.concat(ancestors.stream(), Stream.of(parent)).toList()",
                "ancestors"),
            "aSplitParentsWritesAreSentAndHoldBackTheFloor"),
        new Mutant(
            new InjectedBug(
                "raises the floor without the slowest region",
                "service/globaltable/SyncRound.java",
                "RegionReport::confirmedMicros).min().orElseThrow()",
                "RegionReport::confirmedMicros).max().orElseThrow()"),
            "aSplitParentsWritesAreSentAndHoldBackTheFloor"),
        new Mutant(
            new InjectedBug(
                "collects tombstones above the floor",
                "replication/partition/ReplicationEvaluator.java",
                "floor = Math.max(state.floor(), request.floor());",
                "floor = Math.max(state.floor(), micros - 5_000_000);"),
            "tombstonesStayWhileARegionIsAway"),
        new Mutant(
            new InjectedBug(
                "owes no pass after dropping a backlog",
                "cluster/message/LinkState.java",
                "pass.stage == Stage.WAITING ? Stage.WAITING : Stage.OWED",
                "pass.stage == Stage.WAITING ? Stage.WAITING : sent == null ? Stage.OWED : Stage.DONE"),
            "aBacklogThatTheStreamHasDroppedIsSentByAPass"),
        new Mutant(
            new InjectedBug(
                "starts a pass before every region knows the new replica",
                "service/globaltable/SyncRound.java",
                "boolean mayPass = mayPass(reports);",
                "boolean mayPass = true;"),
            "aPassWaitsUntilEveryRegionKnowsTheNewReplica"),
        new Mutant(
            new InjectedBug(
                "owes no pass after a region is removed",
                "replication/partition/ReplicationEvaluator.java",
                "isSameMembership ? link :",
                "isSameMembership || (isSameTable && to.peers().size() < from.peers().size()) ? link :"),
            "survivorsAgreeOnALostRegionsLastWritesAndFenceIt"),
        new Mutant(
            new InjectedBug(
                "removes a replica before its last writes are sent",
                "cluster/message/ReplicationState.java",
                "stoppedMicros > 0 && confirmedMicros() >= stoppedMicros",
                "stoppedMicros > 0"),
            "aPlannedRemovalWaitsForTheLastWrites"),
        new Mutant(
            new InjectedBug(
                "compares only the versions of items",
                "service/globaltable/send/PageComparison.java",
                "&& !own.equals(theirs)",
                "&& own.isDeleted() != theirs.isDeleted()"),
            "verificationNamesAlteredRemovedAndRevivedItemsAndARepairFixesThem"),
        new Mutant(
            new InjectedBug(
                "admits a clone",
                "service/globaltable/HistoryGate.java",
                "!callBack(sender).contains(request.run())",
                "callBack(sender).isEmpty()"),
            "aCloneChangesNothingAndCanBecomeRegional"),
        new Mutant(
            new InjectedBug(
                "admits a copy from cluster version 3",
                "service/globaltable/PeerServer.java",
                "gate.checkUnstamped(sender);",
                ""),
            "aCopyFromVersion3IsRejectedOnceTheRegionsHaveBeenUpgraded"),
        new Mutant(
            new InjectedBug(
                "never fences a replica",
                "service/globaltable/Fencing.java",
                "fences.add(tables,",
                "fences.add(List.of(),"),
            "aRegionThatIsPutBackIsRefilledAndKeepsItsNewWrites"),
        new Mutant(
            new InjectedBug(
                "ignores the runs that a peer has witnessed",
                "service/globaltable/HistoryGate.java",
                "fencing::fenceAll",
                "_ -> {}"),
            "aCopyThatIsOnlyOneWriteOldIsRefilled"),
        new Mutant(
            new InjectedBug(
                "keeps the deleted items of a copy",
                "service/globaltable/send/PageComparison.java",
                "new StaleItems(sender).discard(deletedThere);",
                ""),
            "regionsThatAreBothPutBackEndWithTheLaterCopy"),
        new Mutant(
            new InjectedBug(
                "deletes a new write that is below the floor of a peer",
                "service/globaltable/send/StaleItems.java",
                ".filter(isStale)",
                ""),
            "aWriteWithASlowClockIsReportedInsteadOfDeleted"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByTheTestOfItsRule(Mutant mutant) throws Exception {
    BugHunt.requireCaughtByTests(mutant.bug(), mutant.testClass(), mutant.test()::equals);
  }
}
