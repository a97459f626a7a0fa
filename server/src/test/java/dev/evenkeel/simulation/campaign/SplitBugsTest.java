package dev.evenkeel.simulation.campaign;

import dev.evenkeel.engine.paxos.SplitTest;
import dev.evenkeel.replication.replica.SplitReplicaTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects bugs into partition splits (rule R9), one at a time, and checks that a test catches
/// each.
class SplitBugsTest {
  static Stream<ReplicaBugsTest.BugWithTest> bugs() {
    return Stream.concat(protocolBugs(), replicaBugs());
  }

  private static Stream<ReplicaBugsTest.BugWithTest> protocolBugs() {
    return Stream.of(
            new InjectedBug(
                "keeps the lease of a group that has ended",
                "engine/paxos/Leader.java",
                "      participant.endLease();\n    }\n    if (gate != 0",
                "    }\n    if (gate != 0"),
            new InjectedBug(
                "reacquires a lease in a group that has ended",
                "engine/paxos/Leader.java",
                "participant.learner.chosen() < barrier || participant.learner.hasEnded()",
                "participant.learner.chosen() < barrier"),
            new InjectedBug(
                "proposes past a split that is not chosen",
                "engine/paxos/Leader.java",
                "return barrier != 0 && gate == 0 && !transfer.isInProgress();",
                "return barrier != 0 && !transfer.isInProgress();"),
            new InjectedBug(
                "splits a group before all members have caught up",
                "engine/paxos/Leader.java",
                "if (!isSettled || !areAllCaughtUp()) {",
                "if (!isSettled) {"),
            new InjectedBug(
                "lets a leader of any ballot inherit leadership of the children",
                "engine/paxos/Participant.java",
                "return role instanceof Leader && split.first().equals(acceptor.promised());",
                "return role instanceof Leader;"),
            new InjectedBug(
                "sends messages for a child before it is durable",
                "engine/paxos/Acceptor.java",
                "      this.promiseRecord = 1;\n",
                ""),
            new InjectedBug(
                "does not recover the ended state of a group",
                "engine/paxos/Participant.java",
                "recovered.stage() == Recovered.Stage.ENDED",
                "recovered.stage() == null"))
        .map(bug -> new ReplicaBugsTest.BugWithTest(bug, SplitTest.class));
  }

  private static Stream<ReplicaBugsTest.BugWithTest> replicaBugs() {
    return Stream.of(
            new InjectedBug(
                "deletes the children's items with their parent",
                "replication/storagenode/ReplicaLifecycle.java",
                "? PartitionKeys.ofGroup(replica.partition())",
                "? PartitionKeys.everything(replica.partition())"),
            new InjectedBug(
                "splits a partition at a key outside its range",
                "replication/replica/SplitProposer.java",
                "if (!PartitionKeys.isWithin(replica.partition(), request.at())) {",
                "if (request.at() == null) {"))
        .map(bug -> new ReplicaBugsTest.BugWithTest(bug, SplitReplicaTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByATest(ReplicaBugsTest.BugWithTest mutant) throws Exception {
    BugHunt.requireCaughtByTests(mutant.bug(), mutant.test());
  }
}
