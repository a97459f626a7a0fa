package dev.evenkeel.simulation.campaign;

import dev.evenkeel.paxos.SplitTest;
import dev.evenkeel.replica.SplitReplicaTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects bugs into partition splits (rule R9), one at a time, and checks that a test catches
/// each.
class SplitBugsTest {
  static Stream<ReplicaBugsTest.Met> bugs() {
    return Stream.concat(bugsOfTheProtocol(), bugsOfTheReplica());
  }

  private static Stream<ReplicaBugsTest.Met> bugsOfTheProtocol() {
    return Stream.of(
            new PlantedBug(
                "keeps the lease of a group that has ended",
                "paxos/Leader.java",
                "      me.endLease();\n    }\n    if (gate != 0",
                "    }\n    if (gate != 0"),
            new PlantedBug(
                "takes a lease again in a group that has ended",
                "paxos/Leader.java",
                "me.learner.chosen() < barrier || me.learner.hasEnded()",
                "me.learner.chosen() < barrier"),
            new PlantedBug(
                "proposes behind a split that is open",
                "paxos/Leader.java",
                "return barrier != 0 && gate == 0 && !transfer.isUnderWay();",
                "return barrier != 0 && !transfer.isUnderWay();"),
            new PlantedBug(
                "splits a group whose members are not level",
                "paxos/Leader.java",
                "if (!isSettled || !areAllLevel()) {",
                "if (!isSettled) {"),
            new PlantedBug(
                "lets any leader that counts the split inherit",
                "paxos/Participant.java",
                "return role instanceof Leader && split.first().equals(acceptor.promised());",
                "return role instanceof Leader;"),
            new PlantedBug(
                "speaks for a child before it is durable",
                "paxos/Acceptor.java",
                "      this.promiseRecord = 1;\n",
                ""),
            new PlantedBug(
                "forgets that the group has ended",
                "paxos/Participant.java",
                "recovered.stage() == Recovered.Stage.ENDED",
                "recovered.stage() == null"))
        .map(bug -> new ReplicaBugsTest.Met(bug, SplitTest.class));
  }

  private static Stream<ReplicaBugsTest.Met> bugsOfTheReplica() {
    return Stream.of(
            new PlantedBug(
                "deletes the children's items with their parent",
                "storagenode/Openings.java",
                "? PartitionKeys.ofGroup(replica.partition())",
                "? PartitionKeys.everything(replica.partition())"),
            new PlantedBug(
                "splits a partition where it does not reach",
                "replica/Splitting.java",
                "if (!PartitionKeys.isWithin(replica.partition(), request.at())) {",
                "if (request.at() == null) {"))
        .map(bug -> new ReplicaBugsTest.Met(bug, SplitReplicaTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByATest(ReplicaBugsTest.Met met) throws Exception {
    BugHunt.requireCaughtByTests(met.bug(), met.test());
  }
}
