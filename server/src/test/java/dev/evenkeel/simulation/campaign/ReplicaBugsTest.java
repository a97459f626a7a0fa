package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.ReopeningTest;
import dev.evenkeel.partition.TrialTest;
import dev.evenkeel.replica.DroppedReplicaTest;
import dev.evenkeel.replica.RejoinTest;
import dev.evenkeel.replica.StoreProgressTest;
import dev.evenkeel.telemetry.Telemetry;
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
  record Hunted(PlantedBug bug, String faults) {
    @Override
    public String toString() {
      return bug + " (" + faults + ")";
    }
  }

  static Stream<Hunted> bugs() {
    return Stream.of(
        hunted(
            "LostDisk",
            "acknowledges a write when its own log has it",
            "replica/StorageReplica.java",
            "        participant.durable(sequence - foreignAppends, now);",
            "        participant.durable(sequence - foreignAppends, now);\n"
                + "        newest.inSlotOrder().forEach(dev.evenkeel.partition.Proposal::applied);"),
        hunted(
            "ZonePartitions,Kills",
            "applies at recovery what is accepted and not chosen",
            "replica/GroupRecovery.java",
            "while (!group.entries.isEmpty() && isAlone(state, self)) {",
            "while (!group.entries.isEmpty() && (isAlone(state, self) || state.isServing())) {"),
        // The single-leaseholder invariant calls the method that this bug changes, so it catches
        // the bug directly. The next bug shows only in the values that clients read.
        hunted(
            "ZonePartitions",
            "serves while its lease does not hold any more",
            "replica/StorageReplica.java",
            "            && lease.holds(environment.clock().monotonicNanos())\n        ? lease",
            "        ? lease"),
        hunted(
            "ZonePartitions",
            "takes its office for a lease when it reads",
            "replica/Reads.java",
            "Consumer<ReadOutcome> done) {\n    Lease lease = consistent ? replica.lease() : null;\n"
                + "    if (mayNotBegin(consistent, lease) ||",
            "Consumer<ReadOutcome> done) {\n    Lease lease = null;\n"
                + "    if (consistent && !replica.participant().leads() || !replica.state().isServing() ||"),
        hunted(
            "ZonePartitions",
            "answers a consistent read at any replica",
            "replica/Reads.java",
            "Consumer<ReadOutcome> done) {\n    Lease lease = consistent ? replica.lease() : null;\n"
                + "    if (mayNotBegin(consistent, lease) ||",
            "Consumer<ReadOutcome> done) {\n    Lease lease = null;\n"
                + "    if (!replica.state().isServing() ||"),
        hunted(
            "ColdStore",
            "keeps items that it has read, and hears of no write",
            "replica/Reads.java",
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
        hunted(
            "ZonePartitions,Kills",
            "answers a failed condition before what it saw is chosen",
            "replica/Writes.java",
            "    if (dependsOn != null) {",
            "    if (dependsOn != null && dependsOn.slot < 0) {"),
        hunted(
            "DiskErrors",
            "takes what a log that failed leaves open for not done",
            "replica/Applier.java",
            "    all.forEach(proposal -> proposal.lost(reason));",
            "    all.forEach(proposal -> proposal.displaced());"),
        hunted(
            "BrokenConnections,Kills",
            "asks again for a write that may have been heard",
            "router/Attempts.java",
            "if (reason.isUnknown() && request instanceof Request.Change) {",
            "if (reason.isUnknown() && request == null) {"),
        hunted(
            "PowerLosses",
            "releases the log before the store is flushed",
            "storagenode/Checkpoints.java",
            "      store.flush();",
            "      store.gauges();\n      if (routine.isClosed()) {\n        throw new IOException();\n      }"),
        hunted(
            "LostDisk",
            "comes back with an empty disk under its old identity",
            "storagenode/NodeFile.java",
            "NodeIdentity.of(number, drawn) :",
            "NodeIdentity.of(number, Math.min(drawn, 1)) :"),
        hunted(
            "LostDisk",
            "takes a snapshot for as new as its last piece",
            "replica/Restore.java",
            ": state.restoring(state.appliedSlot(), state.totals(),",
            ": state.restoring(Math.max(state.appliedSlot(), piece.applied()), state.totals(),"),
        hunted(
            "LostDisk",
            "takes a damaged piece of a snapshot",
            "replica/SnapshotPieces.java",
            "            && checksum(piece.pairs()) == piece.checksum()",
            ""),
        hunted(
            "LostDisk",
            "begins the next piece of a snapshot one key late",
            "replica/SnapshotPieces.java",
            "          return cursor.key();",
            "          return StoredKeys.successor(cursor.key());"),
        hunted(
            "LostDisk",
            "forgets at a restore which leader's commands count",
            "replica/Restore.java",
            "new ReplicaState.Order(totals.getLong(), totals.getLong()),",
            "ReplicaState.Order.NONE,"),
        hunted(
            "LostDisk",
            "counts from nothing after a restore",
            "replica/Restore.java",
            "                Growth.decode(totals),",
            "                Growth.decode(totals).encodedBytes() > 0 ? Growth.NONE : null,"),
        hunted(
            "LostDisk",
            "heals a group by one member more, for ever",
            "storagenode/Healing.java",
            "participant.configuration().replacing(leaving, added)",
            "participant.configuration().with(added)"),
        hunted(
            "OrderlyRestarts",
            "applies by the clock of its own node",
            "partition/Command.java",
            "ChangeRecord.encode(commitMicros, before,",
            "ChangeRecord.encode(System.nanoTime() / 1_000, before,"));
  }

  private static Hunted hunted(
      String faults, String name, String file, String right, String wrong) {
    return new Hunted(new PlantedBug(name, file, right, wrong), faults);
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
    return bugs().map(Hunted::faults).distinct();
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
  void isCaughtWithinSomeSeeds(Hunted hunted) throws Exception {
    BugHunt.requireCaught(hunted.bug, ReplicaBugsTest.class, 1, SEEDS_MAX, hunted.faults);
  }

  /// @param test a scripted test that exposes the bug, which random faults trigger too rarely
  record Met(PlantedBug bug, Class<?> test) {
    @Override
    public String toString() {
      return bug + " (" + test.getSimpleName() + ")";
    }
  }

  static Stream<Met> bugsOfOneHistory() {
    return Stream.of(
        new Met(
            new PlantedBug(
                "shows what is left of it when it begins anew",
                "replica/ReplicaState.java",
                "        Phase.RESTORING,\n        0,\n        Growth.NONE,",
                "        Phase.SERVING,\n        0,\n        Growth.NONE,"),
            LaggingReplicaTest.class),
        new Met(
            new PlantedBug(
                "lays a snapshot over what was there",
                "replica/Restore.java",
                "      if (first) {\n        preload",
                "      if (first && at.ended()) {\n        preload"),
            LaggingReplicaTest.class),
        new Met(
            new PlantedBug(
                "applies again what the store has taken",
                "replica/Restore.java",
                "        replica.applier().takeChosen();",
                "        replica.applier().hasUnsettled();"),
            LaggingReplicaTest.class),
        new Met(
            new PlantedBug(
                "saves what was applied before its turn",
                "replica/StoreProgress.java",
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
        new Met(
            new PlantedBug(
                "says nothing of the ballot of a replica that is gone",
                "storagenode/NodeReceiver.java",
                "message instanceof Message.Hears(var ballot)\n        && ballot.node() == parts.self()",
                "message instanceof Message.Hears(var ballot)\n        && ballot.node() == 0"),
            FormerMemberTest.class),
        new Met(
            new PlantedBug(
                "trusts its clock though the clocks of others have gone on",
                "paxos/Support.java",
                "peer.standstill.isSeen(heartbeat.sent, now)",
                "peer.standstill.isSeen(heartbeat.sent, now) && peer.epoch < 0"),
            SuspendedLeaderTest.class),
        new Met(
            new PlantedBug(
                "takes machines that were held before it for slow ones",
                "paxos/Standstill.java",
                "if (isAsLate && isLeaseAgo) {",
                "if (isAsLate && isLeaseAgo && lease < 0) {"),
            SuspendedLeaderTest.class),
        new Met(
            new PlantedBug(
                "trusts its clock though the wall clock has gone on",
                "storagenode/Ticker.java",
                "    if (suspension.isSeen()) {",
                "    if (suspension.isSeen() && closed) {"),
            SuspendedLeaderTest.class),
        new Met(
            new PlantedBug(
                "forgets what a replica promised that is removed",
                "storagenode/Openings.java",
                "replica.state().withPromise(promised).removed()",
                "replica.state().removed()"),
            DroppedReplicaTest.class),
        new Met(
            new PlantedBug(
                "lets go of a replica that its store still has",
                "storagenode/Openings.java",
                "          replicas.add(replica);\n",
                ""),
            DroppedReplicaTest.class),
        new Met(
            new PlantedBug(
                "writes items into the partition of a deleted table",
                "replica/Writes.java",
                "judge.isRetired() ? ApiException.resourceNotFound() : overload",
                "overload"),
            RecreatedTableTest.class),
        new Met(
            new PlantedBug(
                "reads items from the partition of a deleted table",
                "replica/Reads.java",
                "replica.holds(lease) && !replica.schema().isRetired()",
                "replica.holds(lease)"),
            RecreatedTableTest.class),
        new Met(
            new PlantedBug(
                "forgets what it has promised to others when it is opened anew among them",
                "node/LocalNode.java",
                "number, true).amongOthers();",
                "number, true);"),
            ReopeningTest.class),
        new Met(
            new PlantedBug(
                "leaves two members of a group in one zone",
                "storagenode/ZonePlacement.java",
                ".filter(peer -> !taken.contains(zones.of(peer)))",
                ".filter(_ -> false)"),
            ZoneLossTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugsOfOneHistory")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWhereItShows(Met met) throws Exception {
    BugHunt.requireCaught(met.bug, met.test, HISTORIES);
  }

  /// Returns bugs that are caught by the assertions of an ordinary test.
  static Stream<Met> bugsOfOneFact() {
    return Stream.of(
        // Such a read returns a value that was correct when it began, so no history check can
        // detect it.
        new Met(
            new PlantedBug(
                "does not look at its lease again after a read",
                "replica/Reads.java",
                "    return counts(lease) ? outcome : notLeader();",
                "    return outcome;"),
            LeaseReadTest.class),
        new Met(
            new PlantedBug(
                "takes a condition to hold of an item that has changed since it was judged",
                "partition/Trial.java",
                "if (item == null || !Objects.equals(item, newest.item())) {",
                "if (item == null) {"),
            TrialTest.class),
        new Met(
            new PlantedBug(
                "a leader with a full disk gives way to nobody",
                "paxos/Ability.java",
                "now - unableSince >= me.options.lease().toNanos() && canOthersLead(now)",
                "now - unableSince >= me.options.lease().toNanos()"),
            FullDisksTest.class),
        new Met(
            new PlantedBug(
                "keeps for ever what a member had that gave way",
                "storagenode/Departures.java",
                ".forEach(other -> ask(replica, other));",
                ".forEach(_ -> {});"),
            ZoneLossTest.class),
        new Met(
            new PlantedBug(
                "keeps for ever a replica that has missed its removal",
                "storagenode/Departures.java",
                ".forEach(other -> askForLeader(replica, other));",
                ".forEach(_ -> {});"),
            FormerMemberTest.class),
        new Met(
            new PlantedBug(
                "sends a snapshot as fast as it can",
                "replica/CopyPace.java",
                "    if (ahead > 0) {",
                "    if (ahead < 0) {"),
            SnapshotTest.class),
        new Met(
            new PlantedBug(
                "recovers log entries of an earlier membership",
                "storagenode/Openings.java",
                "      markNewMembership(request);\n",
                ""),
            RejoinTest.class),
        new Met(
            new PlantedBug(
                "rejoins a group before its store is durable",
                "storagenode/Openings.java",
                "former != null && !node.flush()",
                "former != null && closed"),
            RejoinTest.class));
  }

  @ParameterizedTest
  @MethodSource("bugsOfOneFact")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtByATest(Met met) throws Exception {
    BugHunt.requireCaughtByTests(met.bug, met.test);
  }
}
