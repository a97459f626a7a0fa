package dev.evenkeel.simulation.replication;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.campaign.RegionFaults;
import dev.evenkeel.simulation.campaign.ZonedScenario;
import dev.evenkeel.simulation.mutant.Check;
import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Bugs in storage replicas and their repair.
@Tag("slow")
@Tag("mutants")
class ReplicaBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(
            writes(),
            reads(),
            leases(),
            recovery(),
            snapshotChunks(),
            snapshotInstallation(),
            repairs(),
            removals())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> writes() {
    return List.of(
        mutant("a batch reports an unknown outcome as a rejection")
            .patch(
                "frontend/api/item/BatchWriteItem.java",
                "outcome instanceof WriteOutcome.Unknown",
                "false")
            .caughtBy("BatchOutcomeTest.anUnprocessedItemIsNeverWritten", "unprocessed items"),
        mutant("acknowledges a write that is only in the local log")
            .patch(
                "replication/replica/StorageReplica.java",
                "participant.durable(sequence - foreignAppends, now);",
                "participant.durable(sequence - foreignAppends, now); "
                    + "speculative.inSlotOrder().forEach(dev.evenkeel.replication.partition.Proposal::applied);")
            .caughtBy(
                "UndecidedWriteTest.isolatedLeaderDoesNotRevealTheWrite",
                "responses to the unchosen write"),
        mutant("reports a failed condition before the write it depends on is chosen")
            .patch(
                "replication/replica/Writes.java",
                "if (dependsOn != null) {",
                "if (dependsOn != null && dependsOn.slot < 0) {")
            .caughtBy(
                "UndecidedWriteTest.isolatedLeaderDoesNotRevealTheWrite",
                "responses that depend on the unchosen write"),
        mutant("reports pending writes as not applied after a log failure")
            .patch(
                "replication/replica/Applier.java",
                "all.forEach(proposal -> proposal.lost(reason));",
                "all.forEach(proposal -> proposal.displaced());")
            .caughtBy(
                "UndecidedWriteTest.outcomeIsUnknownIfTheLeadersLogFails",
                "the outcome is unknown"),
        mutant("retries a write whose outcome is unknown")
            .patch(
                "cluster/router/RetryingCall.java",
                "if (reason.isUnknown() && request instanceof Request.Change) {",
                "if (reason.isUnknown() && request == null) {")
            .caughtBy(
                "UndecidedWriteTest.outcomeIsUnknownIfTheLeaderCrashes", "the outcome is unknown"),
        mutant("timestamps change records with the local clock")
            .patch(
                "replication/partition/Command.java",
                "ChangeRecord.encode(commitMicros, before,",
                "ChangeRecord.encode(System.nanoTime() / 1_000, before,")
            .caughtBy(
                "TransactionsTest.changeRecordsShareTheTransactionsCommitTime",
                "assertThat(partition.changes(ChangePosition.START))"),
        mutant("writes items into the partition of a deleted table")
            .patch(
                "replication/replica/Writes.java",
                "evaluator.isRetired() ? ApiException.resourceNotFound() : overloadError",
                "overloadError")
            .caughtBy(
                "RecreatedTableTest.staleNodeDoesNotUseAnOldTableWithARetainedStream",
                "assertThat(written).noneMatch(response -> response.isOk() && !exists)"),
        mutant("reuses a condition result after the item has changed")
            .patch(
                "replication/partition/PendingEvaluation.java",
                "if (item == null || !Objects.equals(item, state.item())) {",
                "if (item == null) {")
            .caughtBy(
                "PendingEvaluationTest.conditionIsReevaluatedIfTheItemChanged",
                "Expecting actual: ConditionFailed"));
  }

  private static List<Mutant> reads() {
    return List.of(
        mutant("checks leadership instead of the lease on reads")
            .patch(
                "replication/replica/Reads.java",
                "Consumer<ReadOutcome> done) { onArrival(timer); Lease lease = consistent ?"
                    + " replica.lease() : null; if (cannotServe(consistent, lease) ||",
                "Consumer<ReadOutcome> done) { onArrival(timer); Lease lease = null; if "
                    + "(consistent && !replica.participant().leads() || "
                    + "!replica.state().isServing() ||")
            .caughtBy(
                "LeaseReadTest.readAfterTheLeaseHasExpiredIsRejected",
                "assertThat(outcomes).singleElement().isInstanceOf(NotLeader.class)"),
        mutant("serves a consistent read from any replica")
            .patch(
                "replication/replica/Reads.java",
                "Consumer<ReadOutcome> done) { onArrival(timer); Lease lease = consistent ?"
                    + " replica.lease() : null; if (cannotServe(consistent, lease) ||",
                "Consumer<ReadOutcome> done) { onArrival(timer); Lease lease = null; if "
                    + "(!replica.state().isServing() ||")
            .caughtBy(
                "LeaseReadTest.readAfterTheLeaseHasExpiredIsRejected",
                "assertThat(outcomes).singleElement().isInstanceOf(NotLeader.class)"),
        mutant("caches items and never invalidates them")
            .patch(
                "replication/replica/Reads.java",
                "switch (store.lookup(key)) { case Lookup.Found found -> "
                    + "done.accept(counted(key, new "
                    + "ReadOutcome.Item(BinaryItem.wrap(found.value())), lease));",
                "record Kept() { static final java.util.Map<String, BinaryItem> ITEMS = new"
                    + " java.util.concurrent.ConcurrentHashMap<>(); } switch (store.lookup(key)) "
                    + "{ case Lookup.Found found -> done.accept( counted( key, new "
                    + "ReadOutcome.Item( lease != null ? BinaryItem.wrap(found.value()) : "
                    + "Kept.ITEMS.computeIfAbsent( System.identityHashCode(store) + "
                    + "java.util.Arrays.toString(key), _ -> BinaryItem.wrap(found.value()))), "
                    + "lease));")
            .caughtBy(region("ColdStore").seed(1), "at a replica, and then"),
        mutant("reads items from the partition of a deleted table")
            .patch(
                "replication/replica/Reads.java",
                "replica.holds(lease) && !replica.schema().isRetired()",
                "replica.holds(lease)")
            .caughtBy(
                "RecreatedTableTest.staleNodeDoesNotUseAnOldTableWithARetainedStream",
                "assertThat(read)"),
        // Such a read returns a value that was correct when it began, so no history check can
        // detect it.
        mutant("does not recheck its lease after a read")
            .patch(
                "replication/replica/Reads.java",
                "return isValid(lease) ? outcome : notLeader();",
                "return outcome;")
            .caughtBy(
                "LeaseReadTest.readThatOutlivesItsLeaseIsRejected",
                "assertThat(outcomes).hasOnlyElementsOfType(NotLeader.class)"));
  }

  private static List<Mutant> leases() {
    return List.of(
        mutant("serves requests after its lease expires")
            .patch(
                "replication/replica/StorageReplica.java",
                "&& lease.holds(environment.clock().monotonicNanos()) ? lease",
                "? lease")
            .caughtBy(region("ZonePartitions").seed(2), "has two lease holders"),
        mutant("trusts its clock although its peers' clocks have moved ahead")
            .patch(
                "engine/paxos/Support.java",
                "peer.stallDetector.detectsStall(heartbeat.sent, now)",
                "peer.stallDetector.detectsStall(heartbeat.sent, now) && peer.epoch < 0")
            .caughtBy(
                "SuspendedLeaderTest.leaderWithFrozenClocksServesNoStaleReads",
                "\"v\":{\"S\":\"old\"}"),
        mutant("mistakes peers that were suspended earlier for slow peers")
            .patch(
                "engine/paxos/ClockStallDetector.java",
                "if (isAsLate && isLeaseAgo) {",
                "if (isAsLate && isLeaseAgo && lease < 0) {")
            .caughtBy(
                "SuspendedLeaderTest.leaderSuspendedAfterItsPeersServesNoStaleReads",
                "\"v\":{\"S\":\"old\"}"),
        mutant("trusts its clock although the wall clock has moved ahead")
            .patch(
                "replication/storagenode/Ticker.java",
                "if (suspendDetector.detect()) {",
                "if (suspendDetector.detect() && closed) {")
            .caughtBy(
                "SuspendedLeaderTest.leaderWhoseWallClockAdvancedServesNoStaleReads",
                "\"v\":{\"S\":\"old\"}"),
        mutant("a leader with a full disk resigns when no other member can lead")
            .patch(
                "engine/paxos/LeaderEligibility.java",
                "now - unableSince >= participant.options.lease().toNanos() && canOthersLead(now)",
                "now - unableSince >= participant.options.lease().toNanos()")
            .caughtBy(
                "FullDisksTest.leaderServesReadsAndExplainsRejectionsWhenAllDisksAreFull",
                "the leader stays, since it might not be re-elected"));
  }

  private static List<Mutant> recovery() {
    return List.of(
        mutant("applies accepted but unchosen entries during recovery")
            .patch(
                "replication/replica/GroupRecovery.java",
                "while (!group.entries.isEmpty() && isSoleMember(state, self)) {",
                "while (!group.entries.isEmpty() && (isSoleMember(state, self) || "
                    + "state.isServing())) {")
            .caughtBy(
                "GroupRecoveryTest.aGapInTheLogIsAnErrorUnlessALaterMembershipDiscardsIt",
                "assertThat(recovered(noop(7, 6), noop(8, 7), marker, noop(1, 0), noop(2, 1)).applied())"),
        mutant("rejoins with an empty disk under its old identity")
            .patch(
                "replication/storagenode/NodeFile.java",
                "NodeIdentity.of(number, incarnation) :",
                "NodeIdentity.of(number, Math.min(incarnation, 1)) :")
            .caughtBy(
                "NodeFileTest.anEmptiedDirectoryHasANewIdentity",
                "assertThat(second.identity()).isNotEqualTo(first.identity())"),
        mutant("saves a state captured before its task runs")
            .patch(
                "replication/replica/StoreProgress.java",
                "replica .serial() .execute(() -> { ReplicaState state = replica.state();",
                "ReplicaState state = replica.state(); replica .serial() .execute(() -> {")
            .caughtBy(
                "StoreProgressTest.checkpointSavesTheStateAtTheTimeItRuns",
                "assertThat(requested)"),
        mutant("an embedded node loses its promises to peers when reopened")
            .patch(
                "replication/storagenode/NodeFile.java",
                "return new NodeFile(region, identity, startCount, true, expected, runs);",
                "return this;")
            .caughtBy(
                "StoreReopenerTest.reopenedNodeRejectsOtherCandidatesForAWhile",
                "assertThat(prepare(group, new Ballot(90, three)))"),
        mutant("recovers log entries of an earlier membership")
            .patch(
                "replication/storagenode/ReplicaLifecycle.java", "markNewMembership(request);", "")
            .caughtBy("RejoinTest.entriesOfTheEarlierMembershipAreDiscarded", "does not fit"),
        mutant("rejoins a group before its store is durable")
            .patch(
                "replication/storagenode/ReplicaLifecycle.java",
                "&& !callbacks.flush()",
                "&& closed")
            .caughtBy(
                "RejoinTest.votesOfTheNewMembershipAreKept",
                "assertThat(partition.node().replica(GROUP)).isNotNull()"));
  }

  private static List<Mutant> snapshotChunks() {
    return List.of(
        mutant("takes a snapshot's applied slot from its last chunk")
            .patch(
                "replication/replica/SnapshotInstaller.java",
                ": state.restoring(state.appliedSlot(), state.totals(),",
                ": state.restoring(Math.max(state.appliedSlot(), chunk.applied()), "
                    + "state.totals(),")
            .caughtBy(
                "LaggingReplicaTest.replicaIsRebuiltAlthoughHalfOfItsStoreWritesFail",
                "have counted"),
        mutant("ignores the configuration that comes with a log's new base")
            .patch(
                "replication/replica/StorageReplica.java",
                "StorageReplica.this.configuration = configuration;",
                "")
            .caughtBy(
                "StandInTest.idlePartitionIsCopiedToANodeThatMissedBecomingAMember",
                "the items are copied"),
        mutant("accepts a corrupt snapshot chunk")
            .patch(
                "replication/replica/SnapshotChunks.java",
                "&& checksum(chunk.pairs()) == chunk.checksum()",
                "")
            .caughtBy(
                "SnapshotTest.damagedChunkIsRefetchedAndNeverApplied",
                "replicas of group 2 differ"),
        mutant("skips a key between snapshot chunks")
            .patch(
                "replication/replica/SnapshotChunks.java",
                "return cursor.key();",
                "return StoredKeys.successor(cursor.key());")
            .caughtBy("SnapshotTest.chunksRespectTheRateLimit", "replicas of group 2 differ"),
        mutant("sends a snapshot without rate limiting")
            .patch(
                "replication/replica/ReplicaJobs.java",
                "repair().charge(bytes);",
                "repair().charge(0);")
            .caughtBy(
                "SnapshotTest.chunksRespectTheRateLimit",
                "assertThat(bytes / seconds).isLessThanOrEqualTo(1.01 * BYTES_PER_SECOND_MAX)"));
  }

  private static List<Mutant> snapshotInstallation() {
    return List.of(
        mutant("loses the command ordering state when installing a snapshot")
            .patch(
                "replication/replica/SnapshotInstaller.java",
                "new ReplicaState.Order(totals.getLong(), totals.getLong()),",
                "ReplicaState.Order.NONE,")
            .caughtBy("SnapshotTest.chunksRespectTheRateLimit", "scrub has a finding"),
        mutant("resets partition statistics when installing a snapshot")
            .patch(
                "replication/replica/SnapshotInstaller.java",
                "PartitionStats.decode(totals),",
                "PartitionStats.decode(totals).encodedBytes() > 0 ? PartitionStats.NONE : null,")
            .caughtBy("SnapshotTest.chunksRespectTheRateLimit", "scrub has a finding"),
        mutant("serves leftover data after a replica is reset")
            .patch(
                "replication/replica/ReplicaState.java",
                "Phase.RESTORING, 0, PartitionStats.NONE,",
                "Phase.SERVING, 0, PartitionStats.NONE,")
            .caughtBy(
                "LaggingReplicaTest.replicaWithAFullStoreIsRebuiltOnceSpaceIsFree",
                "replica state regresses"),
        mutant("installs a snapshot without clearing existing data")
            .patch(
                "replication/replica/SnapshotInstaller.java",
                "if (first) { preload",
                "if (first && at.isComplete()) { preload")
            .caughtBy(
                "LaggingReplicaTest.replicaWithAFullStoreIsRebuiltOnceSpaceIsFree",
                "replicas of group 2 differ"),
        mutant("reapplies entries that are already in the store")
            .patch(
                "replication/replica/SnapshotInstaller.java",
                "replica.applier().takeChosen();",
                "replica.applier().hasPendingTransactions();")
            .caughtBy(
                "LaggingReplicaTest.replicaIsRebuiltAlthoughHalfOfItsStoreWritesFail",
                "is applied after"));
  }

  private static List<Mutant> repairs() {
    return List.of(
        mutant("heals a group without removing the replaced member")
            .patch(
                "replication/storagenode/Healer.java",
                "participant.configuration().replacing(leaving, added)",
                "participant.configuration().with(added)")
            .caughtBy("SnapshotTest.chunksRespectTheRateLimit", "await(agreement::isQuiescent)"),
        mutant("keeps leading although all support arrives too late")
            .patch(
                "replication/storagenode/Healer.java",
                "if (!replica.serves() && lacksTimelySupport(configuration, now))",
                "if (false)")
            .caughtBy(
                "PartialCutTest.aNodeWithSlowLinksLeadsNothingUntilTheyRecover",
                "percentage of writes"),
        mutant("keeps polling a group that only waits")
            .patch(
                "replication/storagenode/Healer.java", "if (onlyWaits(replica, now))", "if (false)")
            .caughtBy("StandInTest.idlePartitionDoesLittleWorkWhileItWaits", "the healer rests"),
        mutant("takes back a stale member before it has caught up")
            .patch(
                "replication/storagenode/Healer.java",
                "&& lag >= 0 && lag <= LAG_MAX && participant.canCatchUp",
                "&& lag >= 0 && participant.canCatchUp")
            .caughtBy(
                "StandInTest.writesSurviveAnotherFailureWhileTheReturningNodeCatchesUp",
                "the pause of writes"),
        mutant("truncates the entries that an absent member needs")
            .patch(
                "replication/replica/StoreProgress.java",
                "participant.configuration().hasOnlyStorageReplicas() ?",
                "true ?")
            .caughtBy(
                "StandInTest.returningNodeTakesItsPlaceBackWithoutACopy", "isEqualTo(original)"),
        mutant("truncates the entries that a returned member needs before its promotion")
            .patch(
                "replication/replica/StoreProgress.java",
                "participant.configuration().hasOnlyStorageReplicas() ?",
                "participant.configuration().absent().isEmpty() ?")
            .caughtBy("StandInTest.nodeThatStallsAsItReturnsIsNotCopied", "bytes copied"),
        mutant("leaves two members of a group in one zone")
            .patch(
                "replication/storagenode/ZonePlacement.java",
                ".filter(peer -> !taken.contains(zones.of(peer)))",
                ".filter(_ -> false)")
            .caughtBy(
                "ZonePlacementTest.movesOneOfTwoMembersInAZoneToAnEmptyZone",
                "assertThat(PLACEMENT.move(GROUP, members(1, 2, 4), node(2), nodes(1, 2, 3, 4, 5)))"),
        mutant("a running check overwrites the right replica of an open finding")
            .patch(
                "service/scrub/ReplicaCheck.java",
                "findings.awaitsChoice(job.partition())",
                "wrong.isEmpty()")
            .caughtBy(
                "ScrubTest.checkThatOverlapsAFindingKeepsTheRightReplica",
                "the findings after the overlap"),
        mutant("a superseded check discards a replica")
            .patch("replication/replica/ScrubAccess.java", "slot != checkedSlot", "slot < 0")
            .caughtBy(
                "ScrubTest.aSupersededCheckCannotDiscardTheRightReplica", "the only right copy"),
        mutant("a repair accepts a replica that an earlier repair has overwritten")
            .patch(
                "service/scrub/ReplicaCheck.java", "rebuilt.contains(source)", "rebuilt.isEmpty()")
            .caughtBy(
                "ScrubTest.aReplicaThatWasOverwrittenCannotBeChosen",
                "the choice of an overwritten replica"),
        mutant("a later scrub ends an open finding")
            .patch(
                "service/scrub/ScrubCoordinator.java", "&& !open.isEmpty()", "&& open.size() < 0")
            .caughtBy(
                "ScrubTest.findingStaysOpenIfTheDifferenceVanishesWithoutARepair",
                "assertThat(findings(region.scrub())).containsExactly(\"archive open 0\")"));
  }

  private static List<Mutant> removals() {
    return List.of(
        mutant("ignores leader probes for the ballot of a removed replica")
            .patch(
                "replication/storagenode/ReplicaHandler.java",
                "message instanceof Message.LeaderProbe(var ballot) && ballot.node() == "
                    + "context.self()",
                "message instanceof Message.LeaderProbe(var ballot) && ballot.node() == 0")
            .caughtBy(
                "FormerMemberTest.nodeResignsItsBallotInAGroupOfWhichItHasNoReplica",
                "the response to the probe"),
        mutant("loses the promise of a removed replica")
            .patch(
                "replication/storagenode/ReplicaLifecycle.java",
                "replica.state().withPromise(promised).removed()",
                "replica.state().removed()")
            .caughtBy(
                "DroppedReplicaTest.keepsThePromiseWithoutACheckpoint",
                "assertThat(stored().promised()).isEqualTo(promised)"),
        mutant("stops tracking a replica that is still in the store")
            .patch("replication/storagenode/ReplicaLifecycle.java", "replicas.add(replica);", "")
            .caughtBy(
                "DroppedReplicaTest.staysRegisteredUntilTheStoreRecordsTheRemoval",
                "assertThat(partition.node().replica(group)).isSameAs(local)"),
        mutant("never deletes the replica of a replaced member")
            .patch(
                "replication/storagenode/ReplicaReconciler.java",
                "node.replicaRemover().requestRemoval(replica, peer)",
                "{}")
            .caughtBy("ZoneLossTest.replacedMemberDeletesItsReplica", "group.calls.await(() -> {"),
        mutant("never deletes a replica that missed its removal")
            .patch(
                "replication/storagenode/ReplicaReconciler.java",
                "context.messenger().send(peer, probe)",
                "{}")
            .caughtBy(
                "FormerMemberTest.replicaThatMissedItsRemovalIsStillDeleted",
                "simulator.await(() -> replica(former) == null, 70 * SECOND)"),
        mutant("reconciles only the replicas that differ from the map")
            .patch(
                "replication/storagenode/ReplicaReconciler.java",
                "routine.next(now).forEach(this::reconcile);",
                "")
            .caughtBy("LostMessagesTest.groupElectsALeaderAfterALostResignation", "has no leader"),
        mutant("reconciles any number of idle replicas at once")
            .patch("replication/storagenode/ReplicaRound.java", "|| batch.size() == batchMax", "")
            .caughtBy(
                "IdleRegionTest.manyIdleGroupsSendALimitedNumberOfMessages",
                "messages per second and node"),
        mutant("ignores leader probes for the ballot of a failed replica")
            .patch("replication/storagenode/ReplicaHandler.java", "&& !replica.hasFailed()", "")
            .caughtBy(
                "LostMessagesTest.groupElectsALeaderAfterTheLostResignationOfAFailedReplica",
                "has no leader"),
        mutant("reopens a replica of a deleted group")
            .patch("replication/storagenode/ReplicaLifecycle.java", "deleted.add(group);", "")
            .caughtBy(
                "LostMessagesTest.deletedGroupIsNotRevivedByALeaderThatMissedTheDeletion",
                "has no replica"));
  }

  private static Check.Seedable region(String faults) {
    return simulation(
        "region with " + faults,
        seed -> ZonedScenario.run(seed, RegionFaults.of(faults), new Telemetry()));
  }
}
