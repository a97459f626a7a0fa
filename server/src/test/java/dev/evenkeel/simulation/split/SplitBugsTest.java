package dev.evenkeel.simulation.split;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Bugs in partition splits (rule R9).
@Tag("slow")
@Tag("mutants")
class SplitBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(protocol(), replicas()).flatMap(List::stream).toList();
  }

  private static List<Mutant> protocol() {
    return List.of(
        mutant("keeps the lease of a group that has ended")
            .patch(
                "engine/paxos/Leader.java",
                "participant.endLease(); } if (gate != 0",
                "} if (gate != 0")
            .caughtBy(
                "SplitTest.leaseEndsBeforeSplitIsAnnounced",
                "assertThat(subject.holdsLease()).isFalse()"),
        mutant("reacquires a lease in a group that has ended")
            .patch(
                "engine/paxos/Leader.java",
                "participant.learner.chosen() < barrier || participant.learner.hasEnded()",
                "participant.learner.chosen() < barrier")
            .caughtBy(
                "SplitTest.leaseEndsBeforeSplitIsAnnounced",
                "assertThat(subject.holdsLease()).isFalse()"),
        mutant("proposes past a split that is not chosen")
            .patch(
                "engine/paxos/Leader.java",
                "return barrier != 0 && gate == 0 && !transfer.isInProgress();",
                "return barrier != 0 && !transfer.isInProgress();")
            .caughtBy(
                "SplitTest.nothingIsProposedAfterUnchosenSplit",
                "assertThat(subject.participant.propose(command(\"a\").bytes(), subject.now))"),
        mutant("splits a group before all members have caught up")
            .patch(
                "engine/paxos/Leader.java",
                "if (!isSettled || !areAllCaughtUp(participant.log.last())) {",
                "if (!isSettled) {")
            .caughtBy("SplitTest.splitsOnlyWhenAllMembersHaveCaughtUp", "C is behind"),
        mutant("lets a leader of any ballot inherit leadership of the children")
            .patch(
                "engine/paxos/Participant.java",
                "return role instanceof Leader && split.first().equals(acceptor.promised());",
                "return role instanceof Leader;")
            .caughtBy(
                "SplitTest.onlyLeaderOfSplitsFirstBallotInherits",
                "assertThat(subject.participant.inherits(new Value.Split(earlier, CHILDREN)))"),
        mutant("sends messages for a child before it is durable")
            .patch("engine/paxos/Acceptor.java", "this.promiseRecord = 1;", "")
            .caughtBy(
                "SplitTest.childSendsNothingBeforeFirstRecordIsDurable",
                "assertThat(child.sent).isEmpty()"),
        mutant("does not recover the ended state of a group")
            .patch(
                "engine/paxos/Participant.java",
                "recovered.stage() == Recovered.Stage.ENDED",
                "recovered.stage() == null")
            .caughtBy(
                "SplitTest.endedGroupStaysEndedAfterARestart",
                "assertThat(new Subject(ended, false).participant.hasEnded()).isTrue()"));
  }

  private static List<Mutant> replicas() {
    return List.of(
        mutant("takes a replica for saved although the flush has failed")
            .patch(
                "replication/storagenode/Checkpointer.java",
                "prepared.forEach(each -> each.progress.markUnsaved());",
                "")
            .caughtBy("PendingSplitTest.theParentIsDroppedAfterAFailedFlush", "the parent is gone"),
        mutant("never repeats a lost report of a split")
            .patch(
                "replication/storagenode/ReplicaReconciler.java",
                "participant.requestReports(now);",
                "")
            .caughtBy("PendingSplitTest.theParentIsDroppedAfterLostReports", "the parent is gone"),
        mutant("waits for the archive of a parent's later election")
            .patch(
                "service/archive/GroupArchiver.java",
                "if (leader.state().isSplit()) {",
                "if (leader.state().isSplit() && !hasEnd) {")
            .caughtBy(
                "PendingSplitTest.aParentWithoutAnArchivedLogIsNotHeldUpByAnElection",
                "the archive needs nothing more"),
        mutant("deletes the children's items with their parent")
            .patch(
                "replication/storagenode/ReplicaLifecycle.java",
                "? PartitionKeys.ofGroup(replica.partition())",
                "? PartitionKeys.everything(replica.partition())")
            .caughtBy(
                "SplitReplicaTest.droppingTheParentLeavesItsChildrenIntact",
                "assertThat(node.store().get(stored(key))).isNotNull()"),
        mutant("splits with a count that has missed a write")
            .patch("replication/partition/RangeCounter.java", "trackingFailure = e;", "")
            .caughtBy(
                "PendingSplitTest.aReadErrorDuringTheCountAffectsNeitherWritesNorTotals",
                "scrub has a finding"),
        mutant("splits a partition at a key outside its range")
            .patch(
                "replication/replica/SplitProposer.java",
                "if (!PartitionKeys.isWithin(replica.partition(), request.at())) {",
                "if (request.at() == null) {")
            .caughtBy(
                "SplitReplicaTest.rejectsSplitKeysOutsideThePartition",
                "assertThat(send(node, new Request.Split(LEFT, new Bytes(at), 30)))"));
  }
}
