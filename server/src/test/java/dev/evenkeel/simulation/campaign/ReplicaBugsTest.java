package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.StoreReopenerTest;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.partition.PendingEvaluationTest;
import dev.evenkeel.replication.replica.DroppedReplicaTest;
import dev.evenkeel.replication.replica.RejoinTest;
import dev.evenkeel.replication.replica.StoreProgressTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects replica bugs one at a time, and checks that the multi-node simulation catches each
/// within a limited number of seeds, under the faults that expose it.
@ExtendWith(Silence.class)
class ReplicaBugsTest {
  /// The number of seeds to try, since a scripted test does not expose its bug with every seed.
  private static final int HISTORIES = 12;

  private static final int SEEDS_MAX = 60;

  /// @param faults the faults that expose the bug
  record BugWithFaults(InjectedBug bug, String faults) {
    @Override
    public String toString() {
      return bug + " (" + faults + ")";
    }
  }

  static Stream<BugWithFaults> bugs() {
    return Stream.of(
        withFaults(
            "LostDisk",
            "acknowledges a write when its own log has it",
            "replication/replica/StorageReplica.java",
            "        participant.durable(sequence - foreignAppends, now);",
            "        participant.durable(sequence - foreignAppends, now);\n"
                + "        speculative.inSlotOrder().forEach(dev.evenkeel.replication.partition.Proposal::applied);"),
        withFaults(
            "ZonePartitions,Kills",
            "applies at recovery what is accepted and not chosen",
            "replication/replica/GroupRecovery.java",
            "while (!group.entries.isEmpty() && isSoleMember(state, self)) {",
            "while (!group.entries.isEmpty() && (isSoleMember(state, self) || state.isServing())) {"),
        // The single-leaseholder invariant calls the method that this bug changes, so it catches
        // the bug directly. The next bug shows only in the values that clients read.
        withFaults(
            "ZonePartitions",
            "serves while its lease does not hold any more",
            "replication/replica/StorageReplica.java",
            "            && lease.holds(environment.clock().monotonicNanos())\n        ? lease",
            "        ? lease"),
        withFaults(
            "ZonePartitions",
            "takes its office for a lease when it reads",
            "replication/replica/Reads.java",
            "Consumer<ReadOutcome> done) {\n    Lease lease = consistent ? replica.lease() : null;\n"
                + "    if (cannotServe(consistent, lease) ||",
            "Consumer<ReadOutcome> done) {\n    Lease lease = null;\n"
                + "    if (consistent && !replica.participant().leads() || !replica.state().isServing() ||"),
        withFaults(
            "ZonePartitions",
            "answers a consistent read at any replica",
            "replication/replica/Reads.java",
            "Consumer<ReadOutcome> done) {\n    Lease lease = consistent ? replica.lease() : null;\n"
                + "    if (cannotServe(consistent, lease) ||",
            "Consumer<ReadOutcome> done) {\n    Lease lease = null;\n"
                + "    if (!replica.state().isServing() ||"),
        withFaults(
            "ColdStore",
            "keeps items that it has read, and hears of no write",
            "replication/replica/Reads.java",
            """
                switch (store.lookup(key)) {
                  case Lookup.Found found ->
                      done.accept(counted(new ReadOutcome.Item(BinaryItem.wrap(found.value())), lease));
            """,
            """
                record Kept() {
                  static final java.util.Map<String, BinaryItem> ITEMS =
                      new java.util.concurrent.ConcurrentHashMap<>();
                }
                switch (store.lookup(key)) {
                  case Lookup.Found found ->
                      done.accept(
                          counted(
                              new ReadOutcome.Item(
                                  lease != null
                                      ? BinaryItem.wrap(found.value())
                                      : Kept.ITEMS.computeIfAbsent(
                                          System.identityHashCode(store) + java.util.Arrays.toString(key),
                                          _ -> BinaryItem.wrap(found.value()))),
                              lease));
            """),
        withFaults(
            "ZonePartitions,Kills",
            "answers a failed condition before what it saw is chosen",
            "replication/replica/Writes.java",
            "    if (dependsOn != null) {",
            "    if (dependsOn != null && dependsOn.slot < 0) {"),
        withFaults(
            "DiskErrors",
            "takes what a log that failed leaves open for not done",
            "replication/replica/Applier.java",
            "    all.forEach(proposal -> proposal.lost(reason));",
            "    all.forEach(proposal -> proposal.displaced());"),
        withFaults(
            "BrokenConnections,Kills",
            "asks again for a write that may have been heard",
            "cluster/router/RetryingCall.java",
            "if (reason.isUnknown() && request instanceof Request.Change) {",
            "if (reason.isUnknown() && request == null) {"),
        withFaults(
            "PowerLosses",
            "releases the log before the store is flushed",
            "replication/storagenode/Checkpointer.java",
            "      store.flush();",
            "      store.gauges();\n      if (task.isStopped()) {\n        throw new IOException();\n      }"),
        withFaults(
            "LostDisk",
            "comes back with an empty disk under its old identity",
            "replication/storagenode/NodeFile.java",
            "NodeIdentity.of(number, incarnation) :",
            "NodeIdentity.of(number, Math.min(incarnation, 1)) :"),
        withFaults(
            "LostDisk",
            "takes a snapshot for as new as its last piece",
            "replication/replica/SnapshotInstaller.java",
            ": state.restoring(state.appliedSlot(), state.totals(),",
            ": state.restoring(Math.max(state.appliedSlot(), chunk.applied()), state.totals(),"),
        withFaults(
            "LostDisk",
            "takes a damaged piece of a snapshot",
            "replication/replica/SnapshotChunks.java",
            "            && checksum(chunk.pairs()) == chunk.checksum()",
            ""),
        withFaults(
            "LostDisk",
            "begins the next piece of a snapshot one key late",
            "replication/replica/SnapshotChunks.java",
            "          return cursor.key();",
            "          return StoredKeys.successor(cursor.key());"),
        withFaults(
            "LostDisk",
            "forgets at a restore which leader's commands count",
            "replication/replica/SnapshotInstaller.java",
            "new ReplicaState.Order(totals.getLong(), totals.getLong()),",
            "ReplicaState.Order.NONE,"),
        withFaults(
            "LostDisk",
            "counts from nothing after a restore",
            "replication/replica/SnapshotInstaller.java",
            "                PartitionStats.decode(totals),",
            "                PartitionStats.decode(totals).encodedBytes() > 0 ? PartitionStats.NONE : null,"),
        withFaults(
            "LostDisk",
            "heals a group by one member more, for ever",
            "replication/storagenode/Healer.java",
            "participant.configuration().replacing(leaving, added)",
            "participant.configuration().with(added)"),
        withFaults(
            "OrderlyRestarts",
            "applies by the clock of its own node",
            "replication/partition/Command.java",
            "ChangeRecord.encode(commitMicros, before,",
            "ChangeRecord.encode(System.nanoTime() / 1_000, before,"));
  }

  private static BugWithFaults withFaults(
      String faults, String name, String file, String right, String wrong) {
    return new BugWithFaults(new InjectedBug(name, file, right, wrong), faults);
  }

  /// Runs the scenario for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long seed, String faults) {
    try {
      ZonedScenario.run(seed, RegionFaults.of(faults), new Telemetry());
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  static Stream<String> faults() {
    return bugs().map(BugWithFaults::faults).distinct();
  }

  /// Confirms that failures are caused by the injected bugs and not by the faults alone.
  @ParameterizedTest
  @MethodSource("faults")
  @Tag("slow")
  @Tag("mutants")
  void nothingIsFoundWithoutABug(String faults) {
    assertThat(verdict(1, faults)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeSeeds(BugWithFaults mutant) throws Exception {
    BugHunt.requireCaught(mutant.bug, ReplicaBugsTest.class, 1, SEEDS_MAX, mutant.faults);
  }

  /// @param test a scripted test that exposes the bug, which random faults trigger too rarely
  record BugWithTest(InjectedBug bug, Class<?> test) {
    @Override
    public String toString() {
      return bug + " (" + test.getSimpleName() + ")";
    }
  }

  static Stream<BugWithTest> bugsOfOneHistory() {
    return Stream.of(
        new BugWithTest(
            new InjectedBug(
                "shows what is left of it when it begins anew",
                "replication/replica/ReplicaState.java",
                "        Phase.RESTORING,\n        0,\n        PartitionStats.NONE,",
                "        Phase.SERVING,\n        0,\n        PartitionStats.NONE,"),
            LaggingReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "lays a snapshot over what was there",
                "replication/replica/SnapshotInstaller.java",
                "      if (first) {\n        preload",
                "      if (first && at.isComplete()) {\n        preload"),
            LaggingReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "applies again what the store has taken",
                "replication/replica/SnapshotInstaller.java",
                "        replica.applier().takeChosen();",
                "        replica.applier().hasPendingTransactions();"),
            LaggingReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "saves what was applied before its turn",
                "replication/replica/StoreProgress.java",
                """
                    replica
                        .serial()
                        .execute(() -> {
                          ReplicaState state = replica.state();
                """,
                """
                    ReplicaState state = replica.state();
                    replica
                        .serial()
                        .execute(() -> {
                """),
            StoreProgressTest.class),
        new BugWithTest(
            new InjectedBug(
                "says nothing of the ballot of a replica that is gone",
                "replication/storagenode/ReplicaHandler.java",
                "message instanceof Message.LeaderProbe(var ballot)\n        && ballot.node() == context.self()",
                "message instanceof Message.LeaderProbe(var ballot)\n        && ballot.node() == 0"),
            FormerMemberTest.class),
        new BugWithTest(
            new InjectedBug(
                "trusts its clock though the clocks of others have gone on",
                "engine/paxos/Support.java",
                "peer.stallDetector.detectsStall(heartbeat.sent, now)",
                "peer.stallDetector.detectsStall(heartbeat.sent, now) && peer.epoch < 0"),
            SuspendedLeaderTest.class),
        new BugWithTest(
            new InjectedBug(
                "takes machines that were held before it for slow ones",
                "engine/paxos/ClockStallDetector.java",
                "if (isAsLate && isLeaseAgo) {",
                "if (isAsLate && isLeaseAgo && lease < 0) {"),
            SuspendedLeaderTest.class),
        new BugWithTest(
            new InjectedBug(
                "trusts its clock though the wall clock has gone on",
                "replication/storagenode/Ticker.java",
                "    if (suspendDetector.detect()) {",
                "    if (suspendDetector.detect() && closed) {"),
            SuspendedLeaderTest.class),
        new BugWithTest(
            new InjectedBug(
                "forgets what a replica promised that is removed",
                "replication/storagenode/ReplicaLifecycle.java",
                "replica.state().withPromise(promised).removed()",
                "replica.state().removed()"),
            DroppedReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "lets go of a replica that its store still has",
                "replication/storagenode/ReplicaLifecycle.java",
                "          replicas.add(replica);\n",
                ""),
            DroppedReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "writes items into the partition of a deleted table",
                "replication/replica/Writes.java",
                "evaluator.isRetired() ? ApiException.resourceNotFound() : overloadError",
                "overloadError"),
            RecreatedTableTest.class),
        new BugWithTest(
            new InjectedBug(
                "reads items from the partition of a deleted table",
                "replication/replica/Reads.java",
                "replica.holds(lease) && !replica.schema().isRetired()",
                "replica.holds(lease)"),
            RecreatedTableTest.class),
        new BugWithTest(
            new InjectedBug(
                "forgets what it has promised to others when it is opened anew among them",
                "node/topology/EmbeddedNode.java",
                "number, true).forReopen();",
                "number, true);"),
            StoreReopenerTest.class),
        new BugWithTest(
            new InjectedBug(
                "leaves two members of a group in one zone",
                "replication/storagenode/ZonePlacement.java",
                ".filter(peer -> !taken.contains(zones.of(peer)))",
                ".filter(_ -> false)"),
            ZoneLossTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugsOfOneHistory")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByItsScriptedTest(BugWithTest mutant) throws Exception {
    BugHunt.requireCaught(mutant.bug, mutant.test, HISTORIES);
  }

  /// Returns bugs that are caught by the assertions of an ordinary test.
  static Stream<BugWithTest> bugsOfOneFact() {
    return Stream.of(
        // Such a read returns a value that was correct when it began, so no history check can
        // detect it.
        new BugWithTest(
            new InjectedBug(
                "does not look at its lease again after a read",
                "replication/replica/Reads.java",
                "    return isValid(lease) ? outcome : notLeader();",
                "    return outcome;"),
            LeaseReadTest.class),
        new BugWithTest(
            new InjectedBug(
                "takes a condition to hold of an item that has changed since it was judged",
                "replication/partition/PendingEvaluation.java",
                "if (item == null || !Objects.equals(item, state.item())) {",
                "if (item == null) {"),
            PendingEvaluationTest.class),
        new BugWithTest(
            new InjectedBug(
                "a leader with a full disk gives way to nobody",
                "engine/paxos/LeaderEligibility.java",
                "now - unableSince >= participant.options.lease().toNanos() && canOthersLead(now)",
                "now - unableSince >= participant.options.lease().toNanos()"),
            FullDisksTest.class),
        new BugWithTest(
            new InjectedBug(
                "keeps for ever what a member had that gave way",
                "replication/storagenode/ReplicaRemover.java",
                ".forEach(other -> requestRemoval(replica, other));",
                ".forEach(_ -> {});"),
            ZoneLossTest.class),
        new BugWithTest(
            new InjectedBug(
                "keeps for ever a replica that has missed its removal",
                "replication/storagenode/ReplicaRemover.java",
                ".forEach(other -> probeLeader(replica, other));",
                ".forEach(_ -> {});"),
            FormerMemberTest.class),
        new BugWithTest(
            new InjectedBug(
                "sends a snapshot as fast as it can",
                "replication/replica/SnapshotRateLimiter.java",
                "    if (waitNanos > 0) {",
                "    if (waitNanos < 0) {"),
            SnapshotTest.class),
        new BugWithTest(
            new InjectedBug(
                "recovers log entries of an earlier membership",
                "replication/storagenode/ReplicaLifecycle.java",
                "      markNewMembership(request);\n",
                ""),
            RejoinTest.class),
        new BugWithTest(
            new InjectedBug(
                "rejoins a group before its store is durable",
                "replication/storagenode/ReplicaLifecycle.java",
                "former != null && !callbacks.flush()",
                "former != null && closed"),
            RejoinTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugsOfOneFact")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByATest(BugWithTest mutant) throws Exception {
    BugHunt.requireCaughtByTests(mutant.bug, mutant.test);
  }
}
