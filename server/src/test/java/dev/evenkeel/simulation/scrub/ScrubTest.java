package dev.evenkeel.simulation.scrub;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.findings;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.firstKey;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.get;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.key;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.request;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.replication.replica.SnapshotChunks;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.DiskFaults;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.MonitoringKey;
import dev.evenkeel.simulation.fault.DamagedStores;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Leaves in the stores what plausible bugs would, and checks what scrub reports and repairs.
@ExtendWith(Silence.class)
@Tag("extended")
class ScrubTest {
  private final ScrubbedRegion region = new ScrubbedRegion(3, Duration.ZERO);
  private final Calls calls = region.calls;
  private final long table = region.group("tab", null);
  private final byte[] item = key(table, "item-3");

  /// Overwrites the item, and returns its previous value.
  private byte[] overwrite(String value) throws IOException {
    byte[] before = Objects.requireNonNull(get(region.leader(table), item));
    region.put("item-3", value);
    calls.sleep(SECOND);
    return before;
  }

  @Test
  void intactRegionHasNoFindings() {
    assertThat(region.status()).contains("\"verified\":\"\"");

    String status = region.scrub();

    // The catalogue, the ledger, and two checks each for the table and its global index.
    assertThat(request(status))
        .contains("\"total\":6,\"equal\":6", "\"withArchive\":3", "\"unverifiedFiles\":[]");
    assertThat(findings(status)).isEmpty();
    assertThat(status).doesNotContain("\"verified\":\"\"");
  }

  @Test
  void followerThatSkippedAnEntryIsRebuiltAlone() throws IOException {
    ZonedNode follower = region.followers(table).getFirst();
    byte[] stale = overwrite("second");
    set(follower, item, stale);
    long rebuilt = calls.region.telemetry().probes().count("replica.restored");

    String status = region.run("StartScrub", "{'TableName':'tab'}");

    assertThat(findings(status)).containsExactly("replica resolved " + follower.number());
    assertThat(status).contains("\"keys\":[\"item item-3 / a\"]");
    assertThat(MonitoringKey.call(calls.region, "DescribeScrub", "{}"))
        .contains("\"keys\":[]")
        .doesNotContain("item-3");
    assertThat(calls.region.telemetry().probes().count("replica.restored")).isEqualTo(rebuilt + 1);
    String evidence =
        follower.machine().disk().files().stream()
            .filter(name -> name.startsWith("evidence/"))
            .findFirst()
            .orElseThrow();
    assertThat(follower.machine().disk().contents(evidence))
        .asString()
        .contains(HexFormat.of().formatHex(stale));
    region.assertAllEqual();
  }

  @Test
  void failedWriteLeavesNoPartialEvidence() throws IOException {
    ZonedNode follower = region.followers(table).getFirst();
    set(follower, item, overwrite("second"));
    DiskFaults faults = follower.machine().disk().faults();
    follower.whenReceived(message -> {
      if (message instanceof ScrubMessage.Poll poll
          && poll.task() instanceof ScrubMessage.Discard
          && faults.failed(DiskFaults.Operation.WRITE) == 0) {
        faults.failNext(DiskFaults.Operation.WRITE);
      }
      return message;
    });

    region.run("StartScrub", "{'TableName':'tab'}");

    assertThat(follower.machine().disk().files())
        .filteredOn(name -> name.startsWith("evidence/"))
        .singleElement(STRING)
        .endsWith(".txt.new");
    region.assertAllEqual();
  }

  @Test
  void leaderWithAWrongValueIsOutvoted() throws IOException {
    ZonedNode leader = region.leader(table);
    byte[] right = get(leader, item);
    set(leader, item, new byte[] {1, 2, 3});

    assertThat(findings(region.scrub())).containsExactly("replica resolved " + leader.number());
    assertThat(get(leader, item)).isEqualTo(right);
    region.assertAllEqual();
  }

  /// The snapshot is taken from the leader.
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void snapshotOfAWrongReplicaIsNotRestored(boolean isLeader, boolean isWrittenSince)
      throws IOException {
    calls.recovery("tab", true);
    region.scrub();
    ZonedNode wrong = isLeader ? region.leader(table) : region.followers(table).getFirst();
    set(wrong, item, null);
    region.calls.ok("SnapshotArchive", "{}");
    calls.sleep(3 * SECOND);
    if (isWrittenSince) {
      region.put("item-4", "second");
    }

    String status = region.scrub();

    assertThat(findings(status)).containsExactly("replica resolved " + wrong.number());
    region.calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'tab','TargetTableName':'copy','UseLatestRestorableTime':true}");
    calls.awaitActive("copy");
    assertThat(calls.items("copy")).contains("item-3", "\"Count\":10");
    calls.sleep(3 * SECOND);
    assertThat(region.calls.ok("DescribeArchive", "{}").body().contains("from a wrong replica"))
        .isEqualTo(isLeader);
    assertThat(status).containsPattern("backups and exports since 20\\S+ may have");
    region.assertAllEqual();
  }

  @Test
  void findingSaysIfTheArchiveMayShareTheFaultOfAReplica() throws IOException {
    region.scrub();
    set(region.leader(table), item, null);
    region.calls.ok("SplitPartition", "{'TableName':'tab'}");
    calls.sleep(5 * SECOND);

    assertThat(region.scrub()).contains(" = archive", "may share its fault");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3", "archive"})
  void choiceIsRejectedIfTheRightReplicaHasBeenReplaced(String source) throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, null);
    assertThat(region.scrub()).contains("node 3 = archive").doesNotContain("may share its fault");
    // This is what a rebuild from the other two leaves.
    set(nodes.get(2), item, null);

    String status = region.repair(table, source);

    assertThat(findings(status)).containsExactly("replica open 0");
    assertThat(status).contains("have changed", "(node 1 = node 2 = node 3, archive)");
    assertThat(findings(region.repair(table, "archive"))).containsExactly("replica resolved 0");
    assertThat(get(nodes.get(0), item)).isEqualTo(right);
    region.assertAllEqual();
  }

  @Test
  void wrongLeaderGivesNoCopyToTheFollowerThatIsRebuiltBeforeIt() throws IOException {
    ZonedNode leader = region.leader(table);
    List<ZonedNode> followers = region.followers(table);
    byte[] right = get(leader, item);
    set(leader, item, null);
    set(followers.getFirst(), item, null);
    region.scrub();
    List<String> refusals = new ArrayList<>();
    calls.region.whenReceived(message -> {
      if (message instanceof ScrubMessage.Report report
          && report.outcome() == ScrubMessage.Outcome.REBUILDING
          && refusals.isEmpty()) {
        StorageReplica wrong =
            Objects.requireNonNull(Objects.requireNonNull(leader.storage()).replica(table));
        refusals.add(
            assertDoesNotThrow(() -> SnapshotChunks.read(wrong.store(), wrong, new byte[0], 1))
                .problem());
      }
      return message;
    });

    region.repair(table, String.valueOf(followers.getLast().number()));

    assertThat(refusals).containsExactly("this replica is being rebuilt itself");
    assertThat(get(followers.getFirst(), item)).isEqualTo(right);
    region.assertAllEqual();
  }

  @Test
  void rejectedChoiceStaysRejectedIfItsCheckIsRepeated() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, null);
    region.scrub();
    set(nodes.get(2), item, null);
    AtomicBoolean isLost = new AtomicBoolean();
    calls.region.whenReceived(message ->
        message instanceof ScrubMessage.Report && !isLost.getAndSet(true)
            ? ScrubMessage.Report.notCompared("the report was lost")
            : message);

    String status = region.repair(table, "3");

    assertThat(isLost).isTrue();
    assertThat(findings(status)).containsExactly("replica open 0");
  }

  @Test
  void differenceAmongManyKeysIsNarrowedToItsKey() throws IOException {
    for (int batch = 0; batch < 60; batch++) {
      String puts =
          IntStream.range(25 * batch, 25 * batch + 25)
              .mapToObj(
                  i -> "{'PutRequest':{'Item':" + ScrubbedRegion.item("more-" + i, "v") + "}}")
              .collect(Collectors.joining(","));
      region.calls.ok("BatchWriteItem", "{'RequestItems':{'tab':[" + puts + "]}}");
    }
    calls.sleep(SECOND);
    set(region.followers(table).getFirst(), key(table, "more-777"), null);

    assertThat(region.scrub()).contains("\"keys\":[\"item more-777 / a\"]");
  }

  @Test
  void systemTableIsIncluded() throws IOException {
    ZonedNode leader = region.leader(SystemPartition.ID);
    ZonedNode follower = region.followers(SystemPartition.ID).getFirst();
    set(
        follower,
        StoredKeys.item(SystemPartition.ID, new AttributeValue.S("stray"), null),
        get(leader, item));

    assertThat(findings(region.scrub())).containsExactly("replica resolved " + follower.number());
    region.assertAllEqual();
  }

  @Test
  void entryThatAllReplicasAppliedWronglyIsFoundThroughTheArchive() throws IOException {
    region.scrub();
    byte[] stale = overwrite("second");
    byte[] right = get(region.leader(table), item);
    region.setEverywhere(item, stale);
    // This snapshot inherits the fault, so it must not serve as the reference.
    region.calls.ok("SnapshotArchive", "{}");
    calls.sleep(3 * SECOND);

    String status = region.scrub();

    assertThat(findings(status)).containsExactly("archive open 0");
    assertThat(status).contains("\"keys\":[\"item item-3 / a\"]");
    assertThat(get(region.leader(table), item)).as("nothing is changed").isEqualTo(stale);
    assertThat(region.calls.ok("DescribeArchive", "{}").body())
        .contains("differs from the stored data");

    assertThat(findings(region.repair(table, "archive"))).containsExactly("archive resolved 0");
    assertThat(get(region.leader(table), item)).isEqualTo(right);
    region.assertAllEqual();
  }

  @Test
  void operatorMayPreferTheReplicasToTheArchive() throws IOException {
    region.setEverywhere(item, null);
    assertThat(findings(region.scrub())).containsExactly("archive open 0");

    assertThat(findings(region.repair(table, "1"))).contains("archive resolved 0");

    assertThat(get(region.leader(table), item)).isNull();
    region.assertAllEqual();
  }

  @Test
  void withoutAMajorityNothingChangesUntilTheOperatorChooses() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, new byte[] {1});

    String status = region.scrub();

    assertThat(findings(status)).containsExactly("replica open 0");
    assertThat(status)
        .contains(
            "no majority (node 1, node 2, node 3 = archive)", "evenkeel scrub repair " + table);
    assertThat(get(nodes.get(0), item)).isNull();
    String drain = "{'Node':3,'DryRun':true}";
    region.calls.until("DrainNode", drain, each -> each.body().contains("scrub repair " + table));

    assertThat(findings(region.repair(table, "3")))
        .allMatch(each -> each.startsWith("replica resolved"));
    region.calls.until("DrainNode", drain, ClientResponse::isOk);
    assertThat(get(nodes.get(0), item)).isEqualTo(right);
    region.assertAllEqual();
  }

  /// The partition's leader dates a finding, and the system leader resolves it.
  @Test
  void findingDatedByAFastClockIsResolved() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, new byte[] {1});
    region.scrub();
    while (region.leader(table) == region.leader(SystemPartition.ID)) {
      region.leader(table).machine().kill();
      calls.sleep(10 * SECOND);
    }
    region.leader(table).machine().jumpClock(20_000_000);

    String status = region.repair(table, "3");

    assertThat(findings(status))
        .containsExactlyInAnyOrder(
            "replica resolved 0", "replica resolved 1", "replica resolved 2");
  }

  @Test
  void majorityThatContradictsTheArchiveDoesNotWin() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, null);

    assertThat(region.scrub())
        .contains("the majority differs from the archive (node 1 = node 2, node 3 = archive)");
    assertThat(get(nodes.get(2), item)).isEqualTo(right);

    region.repair(table, "archive");
    assertThat(get(nodes.get(0), item)).isEqualTo(right);
    region.assertAllEqual();
  }

  @Test
  void wrongMajorityDoesNotWinDuringAnArchiveOutage() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, null);
    region.scrub();

    region.archive.isUnreachable = true;
    String status = region.run("StartScrub", "{'TableName':'tab'}");
    assertThat(get(nodes.get(2), item)).isEqualTo(right);
    assertThat(findings(status)).containsExactly("replica open 0");

    region.archive.isUnreachable = false;
    region.repair(table, "3");
    assertThat(get(nodes.get(0), item)).isEqualTo(right);
  }

  /// The coordinator starts no check while a finding is open, but the check of a scheduled cycle
  /// may already be running. The test produces such a check by removing the choice from a repair.
  @Test
  void checkThatOverlapsAFindingKeepsTheRightReplica() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, null);
    region.scrub();
    AtomicBoolean isChanged = new AtomicBoolean();
    calls.region.whenReceived(message -> {
      if (message instanceof ScrubMessage.Poll(long id, long group, ScrubMessage.CheckReplicas _)) {
        isChanged.set(true);
        return new ScrubMessage.Poll(
            id, group, new ScrubMessage.CheckReplicas(true, ScrubMessage.CheckReplicas.MAJORITY));
      }
      return message;
    });

    region.archive.isUnreachable = true;
    String status = region.repair(table, "3");

    assertThat(isChanged).isTrue();
    assertThat(findings(status))
        .as("the findings after the overlap")
        .containsExactly("replica open 0");
    assertThat(get(nodes.get(2), item)).isEqualTo(right);
  }

  /// The request of a stalled check arrives after a later one has found that the majority is wrong.
  @Test
  void aSupersededCheckCannotDiscardTheRightReplica() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    AtomicReference<ScrubMessage.@Nullable Poll> late = new AtomicReference<>();
    calls.region.whenReceived(message -> {
      if (message instanceof ScrubMessage.Poll poll
          && poll.task() instanceof ScrubMessage.Discard) {
        late.compareAndSet(null, poll);
      }
      return message;
    });
    ZonedNode victim =
        nodes.stream().filter(node -> node != calls.region.leader(table)).findFirst().orElseThrow();
    set(victim, item, null);
    region.scrub();
    region.assertAllEqual();
    List<ZonedNode> others = nodes.stream().filter(node -> node != victim).toList();
    for (ZonedNode other : others) {
      set(other, item, null);
    }
    assertThat(findings(region.scrub())).contains("replica open 0");

    Objects.requireNonNull(others.getFirst().storage())
        .messenger()
        .call(
            Objects.requireNonNull(victim.storage()).self(),
            Objects.requireNonNull(late.get()),
            Duration.ofSeconds(5),
            _ -> {});
    calls.sleep(10 * SECOND);

    assertThat(get(victim, item)).as("the only right copy").isEqualTo(right);
  }

  @Test
  void aReplicaThatWasOverwrittenCannotBeChosen() throws IOException {
    List<ZonedNode> nodes = region.storageNodes();
    byte[] right = get(nodes.get(2), item);
    set(nodes.get(0), item, null);
    set(nodes.get(1), item, null);
    region.scrub();
    // Without the archive, the mistaken repair stays unverified.
    region.archive.isUnreachable = true;
    region.repair(table, "1");
    region.archive.isUnreachable = false;
    calls.sleep(30 * SECOND);

    assertThat(region.repair(table, "3"))
        .as("the choice of an overwritten replica")
        .contains("have changed", "(node 1 = node 2 = node 3, archive)");

    region.repair(table, "archive");
    assertThat(get(nodes.get(2), item)).isEqualTo(right);
    region.assertAllEqual();
  }

  /// The archive of a split's children starts from a snapshot of the wrong data.
  @ParameterizedTest
  @CsvSource({"2, replica", "3, archive"})
  void findingStaysOpenAfterASplit(int wrongReplicas, String kind) throws IOException {
    for (ZonedNode node : region.storageNodes().subList(0, wrongReplicas)) {
      set(node, item, null);
    }
    byte[] third = get(region.storageNodes().get(2), item);
    region.scrub();
    region.calls.ok("SplitPartition", "{'TableName':'tab'}");
    calls.sleep(5 * SECOND);

    assertThat(findings(region.scrub())).containsExactly(kind + " open 0");
    String status = region.repair(table, "archive");
    assertThat(findings(status)).containsExactly(kind + " open 0");
    assertThat(request(status)).contains("the archive no longer has");

    assertThat(findings(region.repair(table, "3"))).contains(kind + " resolved 0");
    assertThat(get(region.storageNodes().get(0), item)).isEqualTo(third);
    region.assertAllEqual();
  }

  /// Without a restart, the archive appears to change in the middle of the repair.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void snapshotTakenAfterTheFindingIsNoSourceForARepair(boolean restarts) throws IOException {
    region.scrub();
    ZonedNode intact = region.followers(table).getFirst();
    byte[] right = get(intact, item);
    set(region.leader(table), item, null);
    set(region.followers(table).getLast(), item, get(intact, key(table, "item-4")));
    assertThat(region.scrub()).contains("no majority", intact.number() + " = archive");
    calls.sleep(5 * SECOND);
    for (String kind : List.of("/log/", "/journal/", "/snapshots/")) {
      region.archive.objects.delete(region.archive.names(kind));
    }
    region.calls.ok("VerifyArchive", "{}");
    calls.sleep(15 * SECOND);
    // The old log may have been archived again meanwhile, and would be a separate copy.
    for (String kind : List.of("/log/", "/journal/")) {
      region.archive.objects.delete(region.archive.names(kind));
    }
    if (restarts) {
      region.storageNodes().forEach(ZonedNode::stop);
      region.storageNodes().forEach(node -> node.resume(false));
      calls.sleep(5 * SECOND);
    }
    region.scrub();

    String status = region.repair(table, "archive");

    assertThat(get(intact, item)).isEqualTo(right);
    assertThat(request(status)).contains("the archive no longer has");
  }

  @Test
  void findingStaysOpenIfTheDifferenceVanishesWithoutARepair() throws IOException {
    byte[] right = get(region.leader(table), item);
    region.setEverywhere(item, null);
    region.scrub();
    region.setEverywhere(item, right);

    assertThat(findings(region.scrub())).containsExactly("archive open 0");
    assertThat(request(region.repair(table, "archive"))).contains("the archive no longer has");
    assertThat(findings(region.repair(table, "1"))).contains("archive resolved 0");
  }

  @Test
  void findingOfADeletedTableIsResolved() throws IOException {
    region.setEverywhere(item, null);
    region.scrub();
    calls.delete("tab");
    calls.sleep(3 * SECOND);
    assertThat(findings(region.scrub())).containsExactly("archive resolved 0");
  }

  @Test
  void repairNeedsAnOpenFinding() {
    assertThat(
            calls
                .once("RepairPartition", "{\"Partition\":\"" + table + "\",\"From\":\"1\"}")
                .body())
        .contains("has no open finding");
  }

  @Test
  void indexThatMissedADeletionOrAPutIsRepairedFromItsTable() throws IOException {
    long index = region.group("tab", "global");
    ZonedNode any = region.leader(index);
    byte[] entry = firstKey(any, index, StoredKeys.Kind.ITEM);
    byte[] value = get(any, entry);
    region.calls.ok("DeleteItem", "{'TableName':'tab','Key':{'p':{'S':'item-0'},'s':{'S':'a'}}}");
    calls.sleep(SECOND);
    region.setEverywhere(firstKey(any, index, StoredKeys.Kind.ITEM), null);
    region.setEverywhere(entry, value);

    assertThat(findings(region.scrub())).containsExactly("global-index resolved 0");
    region.assertAllEqual();
  }

  @Test
  void restoredReplicaThatLacksAnItemIsFound() throws IOException {
    calls.recovery("tab", true);
    calls.sleep(3 * SECOND);
    region.calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'tab','TargetTableName':'copy','UseLatestRestorableTime':true}");
    calls.awaitActive("copy");
    calls.sleep(3 * SECOND);
    long copy = region.group("copy", null);
    ZonedNode follower = region.followers(copy).getLast();
    set(follower, key(copy, "item-5"), null);

    assertThat(findings(region.scrub())).containsExactly("replica resolved " + follower.number());
    region.assertAllEqual();
  }

  @Test
  void unreachableReplicaIsNeverCountedAsEqual() {
    region.storageNodes().getFirst().stop();
    calls.sleep(SECOND);

    String status = region.scrub();

    assertThat(request(status))
        .contains("\"equal\":0", "\"notCompared\":6", "node 1 has not read its files");
    assertThat(status).contains("\"verified\":\"\"");
  }

  @Test
  void tableDeletedBeforeItsChecksIsReportedAsNotCompared() {
    region.calls.ok("StartScrub", "{'TableName':'tab'}");
    region.calls.ok("DeleteTable", "{'TableName':'tab'}");
    calls.untilOk("DescribeScrub", "{}", status -> request(status).contains("\"running\":false"));

    assertThat(request(region.status()))
        .contains("the table has been deleted")
        .doesNotContain("\"notCompared\":0");
  }

  /// The third node missed the latest writes, so only the logs of the other two still have them.
  @Test
  void twoNodesThatLoseThePartitionLoseNoWrite() {
    List<ZonedNode> nodes = region.storageNodes();
    nodes.get(2).stop();
    region.put("item-3", "latest");
    calls.sleep(SECOND / 5);
    nodes.subList(0, 2).forEach(node -> Objects.requireNonNull(node.storage()).requestFlush());
    calls.sleep(SECOND / 5);
    nodes.subList(0, 2).forEach(ZonedNode::stop);
    assertThat(
            DamagedStores.lose(
                nodes.get(0), new StoredKeys.Range(item, StoredKeys.successor(item))))
        .isTrue();
    assertThat(DamagedStores.lose(nodes.get(1), StoredKeys.all(table, StoredKeys.Kind.ITEM)))
        .isTrue();

    nodes.forEach(node -> node.resume(false));

    assertThat(calls.items("tab")).contains("latest", "\"Count\":10");
    calls.await(calls.region::serves);
    assertThat(findings(region.scrub())).isEmpty();
    region.assertAllEqual();
  }
}
