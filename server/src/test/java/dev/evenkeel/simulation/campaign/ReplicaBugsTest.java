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
  private static final int HISTORIES = 40;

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
            "acknowledges a write that is only in the local log",
            "replication/replica/StorageReplica.java",
            "        participant.durable(sequence - foreignAppends, now);",
            "        participant.durable(sequence - foreignAppends, now);\n"
                + "        speculative.inSlotOrder().forEach(dev.evenkeel.replication.partition.Proposal::applied);"),
        withFaults(
            "ZonePartitions,Kills",
            "applies accepted but unchosen entries during recovery",
            "replication/replica/GroupRecovery.java",
            "while (!group.entries.isEmpty() && isSoleMember(state, self)) {",
            "while (!group.entries.isEmpty() && (isSoleMember(state, self) || state.isServing())) {"),
        // The single-leaseholder invariant calls the method that this bug changes, so it catches
        // the bug directly. The next bug shows only in the values that clients read.
        withFaults(
            "ZonePartitions",
            "serves requests after its lease expires",
            "replication/replica/StorageReplica.java",
            "            && lease.holds(environment.clock().monotonicNanos())\n        ? lease",
            "        ? lease"),
        withFaults(
            "ZonePartitions",
            "checks leadership instead of the lease on reads",
            "replication/replica/Reads.java",
            "Consumer<ReadOutcome> done) {\n    onArrival(timer);\n    Lease lease = consistent ? replica.lease() : null;\n"
                + "    if (cannotServe(consistent, lease) ||",
            "Consumer<ReadOutcome> done) {\n    onArrival(timer);\n    Lease lease = null;\n"
                + "    if (consistent && !replica.participant().leads() || !replica.state().isServing() ||"),
        withFaults(
            "ZonePartitions",
            "serves a consistent read from any replica",
            "replication/replica/Reads.java",
            "Consumer<ReadOutcome> done) {\n    onArrival(timer);\n    Lease lease = consistent ? replica.lease() : null;\n"
                + "    if (cannotServe(consistent, lease) ||",
            "Consumer<ReadOutcome> done) {\n    onArrival(timer);\n    Lease lease = null;\n"
                + "    if (!replica.state().isServing() ||"),
        withFaults(
            "ColdStore",
            "caches items and never invalidates them",
            "replication/replica/Reads.java",
            """
                switch (store.lookup(key)) {
                  case Lookup.Found found ->
                      done.accept(counted(key, new ReadOutcome.Item(BinaryItem.wrap(found.value())), lease));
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
                              key,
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
            "reports a failed condition before the write it depends on is chosen",
            "replication/replica/Writes.java",
            "    if (dependsOn != null) {",
            "    if (dependsOn != null && dependsOn.slot < 0) {"),
        withFaults(
            "DiskErrors",
            "reports pending writes as not applied after a log failure",
            "replication/replica/Applier.java",
            "    all.forEach(proposal -> proposal.lost(reason));",
            "    all.forEach(proposal -> proposal.displaced());"),
        withFaults(
            "BrokenConnections,Kills",
            "retries a write whose outcome is unknown",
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
            "rejoins with an empty disk under its old identity",
            "replication/storagenode/NodeFile.java",
            "NodeIdentity.of(number, incarnation) :",
            "NodeIdentity.of(number, Math.min(incarnation, 1)) :"),
        withFaults(
            "LostDisk",
            "takes a snapshot's applied slot from its last chunk",
            "replication/replica/SnapshotInstaller.java",
            ": state.restoring(state.appliedSlot(), state.totals(),",
            ": state.restoring(Math.max(state.appliedSlot(), chunk.applied()), state.totals(),"),
        withFaults(
            "LostDisk",
            "accepts a corrupt snapshot chunk",
            "replication/replica/SnapshotChunks.java",
            "            && checksum(chunk.pairs()) == chunk.checksum()",
            ""),
        withFaults(
            "LostDisk",
            "skips a key between snapshot chunks",
            "replication/replica/SnapshotChunks.java",
            "          return cursor.key();",
            "          return StoredKeys.successor(cursor.key());"),
        withFaults(
            "LostDisk",
            "loses the command ordering state when installing a snapshot",
            "replication/replica/SnapshotInstaller.java",
            "new ReplicaState.Order(totals.getLong(), totals.getLong()),",
            "ReplicaState.Order.NONE,"),
        withFaults(
            "LostDisk",
            "resets partition statistics when installing a snapshot",
            "replication/replica/SnapshotInstaller.java",
            "                PartitionStats.decode(totals),",
            "                PartitionStats.decode(totals).encodedBytes() > 0 ? PartitionStats.NONE : null,"),
        withFaults(
            "LostDisk",
            "heals a group without removing the replaced member",
            "replication/storagenode/Healer.java",
            "participant.configuration().replacing(leaving, added)",
            "participant.configuration().with(added)"),
        withFaults(
            "OrderlyRestarts",
            "timestamps change records with the local clock",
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
                "serves leftover data after a replica is reset",
                "replication/replica/ReplicaState.java",
                "        Phase.RESTORING,\n        0,\n        PartitionStats.NONE,",
                "        Phase.SERVING,\n        0,\n        PartitionStats.NONE,"),
            LaggingReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "installs a snapshot without clearing existing data",
                "replication/replica/SnapshotInstaller.java",
                "      if (first) {\n        preload",
                "      if (first && at.isComplete()) {\n        preload"),
            LaggingReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "reapplies entries that are already in the store",
                "replication/replica/SnapshotInstaller.java",
                "        replica.applier().takeChosen();",
                "        replica.applier().hasPendingTransactions();"),
            LaggingReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "saves a state captured before its task runs",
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
                "ignores leader probes for the ballot of a removed replica",
                "replication/storagenode/ReplicaHandler.java",
                "message instanceof Message.LeaderProbe(var ballot)\n        && ballot.node() == context.self()",
                "message instanceof Message.LeaderProbe(var ballot)\n        && ballot.node() == 0"),
            FormerMemberTest.class),
        new BugWithTest(
            new InjectedBug(
                "trusts its clock although its peers' clocks have moved ahead",
                "engine/paxos/Support.java",
                "peer.stallDetector.detectsStall(heartbeat.sent, now)",
                "peer.stallDetector.detectsStall(heartbeat.sent, now) && peer.epoch < 0"),
            SuspendedLeaderTest.class),
        new BugWithTest(
            new InjectedBug(
                "mistakes peers that were suspended earlier for slow peers",
                "engine/paxos/ClockStallDetector.java",
                "if (isAsLate && isLeaseAgo) {",
                "if (isAsLate && isLeaseAgo && lease < 0) {"),
            SuspendedLeaderTest.class),
        new BugWithTest(
            new InjectedBug(
                "trusts its clock although the wall clock has moved ahead",
                "replication/storagenode/Ticker.java",
                "    if (suspendDetector.detect()) {",
                "    if (suspendDetector.detect() && closed) {"),
            SuspendedLeaderTest.class),
        new BugWithTest(
            new InjectedBug(
                "loses the promise of a removed replica",
                "replication/storagenode/ReplicaLifecycle.java",
                "replica.state().withPromise(promised).removed()",
                "replica.state().removed()"),
            DroppedReplicaTest.class),
        new BugWithTest(
            new InjectedBug(
                "stops tracking a replica that is still in the store",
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
                "an embedded node loses its promises to peers when reopened",
                "replication/storagenode/NodeFile.java",
                "return new NodeFile(region, identity, startCount, true, expected);",
                "return this;"),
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
                "does not recheck its lease after a read",
                "replication/replica/Reads.java",
                "    return isValid(lease) ? outcome : notLeader();",
                "    return outcome;"),
            LeaseReadTest.class),
        new BugWithTest(
            new InjectedBug(
                "reuses a condition result after the item has changed",
                "replication/partition/PendingEvaluation.java",
                "if (item == null || !Objects.equals(item, state.item())) {",
                "if (item == null) {"),
            PendingEvaluationTest.class),
        new BugWithTest(
            new InjectedBug(
                "a leader with a full disk resigns when no other member can lead",
                "engine/paxos/LeaderEligibility.java",
                "now - unableSince >= participant.options.lease().toNanos() && canOthersLead(now)",
                "now - unableSince >= participant.options.lease().toNanos()"),
            FullDisksTest.class),
        new BugWithTest(
            new InjectedBug(
                "never deletes the replica of a replaced member",
                "replication/storagenode/ReplicaRemover.java",
                ".forEach(other -> requestRemoval(replica, other));",
                ".forEach(_ -> {});"),
            ZoneLossTest.class),
        new BugWithTest(
            new InjectedBug(
                "never deletes a replica that missed its removal",
                "replication/storagenode/ReplicaRemover.java",
                ".forEach(other -> probeLeader(replica, other));",
                ".forEach(_ -> {});"),
            FormerMemberTest.class),
        new BugWithTest(
            new InjectedBug(
                "sends a snapshot without rate limiting",
                "replication/replica/ReplicaJobs.java",
                "    repair().charge(Math.max(0, bytes));",
                "    repair().charge(0);"),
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
