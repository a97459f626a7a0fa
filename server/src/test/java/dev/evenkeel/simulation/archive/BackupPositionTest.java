package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.scrub.ScrubOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import dev.evenkeel.simulation.scrub.ScrubbedRegion;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a backup has the items from the time of CreateBackup, however late it is written.
@ExtendWith(Silence.class)
@Tag("extended")
class BackupPositionTest {
  private static final String CREATE = "{'TableName':'tab','BackupName':'monday'}";

  private final ObservedObjects archive = new ObservedObjects();
  private final ZonedRegion region = new ZonedRegion(new Simulator(1), 4);
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());
  private final ZonedNode router = region.addRouter();
  private final Calls calls = new Calls(region);
  private Set<String> before = Set.of();
  private String arn = "";

  private void start(boolean archivesLog, int partitions) {
    region.partitions(partitions);
    region.archiveAll(archive);
    if (!archivesLog) {
      region.archiveOptions(ArchiveOptions.DEFAULT.recoverableTablesOnly());
    }
    region.start();
    calls.await("all processes serve", region::serves);
    calls.create("tab");
    put("before");
    before = calls.scan("tab");
    archive.rejected = "backups/";
  }

  private void backUp() {
    arn = Calls.member(calls.ok("CreateBackup", CREATE), "BackupArn");
  }

  private void put(String prefix) {
    for (int i = 0; i < 10; i++) {
      calls.ok("PutItem", "{'TableName':'tab','Item':{'p':{'S':'%s-%d'}}}".formatted(prefix, i));
    }
  }

  /// Flushes first, because a node that replays the digest entry takes its snapshot again.
  private void restart(List<ZonedNode> victims) {
    calls.sleep(SECOND);
    victims.forEach(node -> Objects.requireNonNull(node.storage()).requestFlush());
    calls.sleep(SECOND);
    victims.forEach(ZonedNode::stop);
    victims.forEach(node -> node.resume(false));
    calls.await("all processes serve", region::serves);
  }

  private ClientResponse awaitEnd() {
    archive.rejected = null;
    return calls.until(
        "DescribeBackup",
        "{'BackupArn':'%s'}".formatted(arn),
        response ->
            response.body().contains("\"AVAILABLE\"")
                || response.error().equals("BackupNotFoundException"));
  }

  private String restoreRequest() {
    return "{'BackupArn':'%s','TargetTableName':'copy'}".formatted(arn);
  }

  private void assertHasEarlierItems() {
    assertThat(awaitEnd().body()).contains("AVAILABLE");
    calls.ok("RestoreTableFromBackup", restoreRequest());
    calls.awaitActive("copy");
    assertThat(calls.scan("copy")).isEqualTo(before);
  }

  private void awaitNoCopy() {
    calls.until("ListTables", "{}", tables -> tables.isOk() && !tables.body().contains("copy"));
  }

  @ParameterizedTest
  @ValueSource(ints = {Feature.OLDEST, Feature.NEWEST})
  void waitingBackupHasNoLaterWrite(int version) {
    region.nodes().forEach(node -> node.runVersion(version));
    start(false, 2);
    backUp();
    backUp();
    put("after");

    assertHasEarlierItems();
  }

  /// The leader pauses before it stores a position, and its successor takes another.
  @ParameterizedTest
  @CsvSource({"6,4", "6,12", "7,4", "7,12"})
  void formerLeaderDoesNotChangeTheBackup(int version, int pauseSeconds) {
    region.nodes().forEach(node -> node.runVersion(version));
    start(false, 1);
    long group =
        Long.parseLong(Calls.member(calls.ok("ListPartitions", Calls.named("tab")), "partition"));
    ZonedNode leader = Objects.requireNonNull(region.leader(group));
    StorageReplica replica =
        Objects.requireNonNull(Objects.requireNonNull(leader.storage()).replica(group));
    long slot = replica.state().appliedSlot();
    ClientResponse[] created = new ClientResponse[1];
    calls.send(router, "CreateBackup", CREATE, response -> created[0] = response);
    calls.await("the leader takes a position", () -> replica.state().appliedSlot() > slot);
    leader.machine().pause(pauseSeconds * SECOND);
    calls.await("CreateBackup responds", () -> created[0] != null);
    arn = Calls.member(created[0], "BackupArn");
    put("after");
    calls.sleep((pauseSeconds + 2) * SECOND);

    assertThat(Calls.time(awaitEnd(), "BackupCreationDateTime"))
        .as("after the pause")
        .isEqualTo(Calls.time(created[0], "BackupCreationDateTime"));
    assertHasEarlierItems();
  }

  @Test
  void manyPartitionsAreFixedInBatches() {
    start(false, 150);
    backUp();
    put("after");

    assertHasEarlierItems();
  }

  @Test
  void followerSavesTheSnapshotAfterASplitAndAMove() {
    start(false, 4);
    backUp();
    put("after");
    calls.ok("SplitPartition", Calls.named("tab"));
    calls.ok("DrainNode", "{'Node':1}");
    calls.sleep(40 * SECOND);
    restart(nodes.subList(1, 3));

    assertHasEarlierItems();
  }

  @Test
  void archivedLogReplacesLostSnapshotsOfADeletedTable() {
    start(true, 2);
    backUp();
    put("after");
    calls.ok("SplitPartition", Calls.named("tab"));
    calls.sleep(3 * SECOND);
    calls.ok("DeleteTable", Calls.named("tab"));
    restart(nodes);

    assertHasEarlierItems();
    calls.delete("tab");
  }

  @Test
  void unchangedTableNeedsNoSnapshot() {
    // Scrub's entry in the log would count as a change.
    region.scrubOptions(
        new ScrubOptions(
            Duration.ZERO, ZonedRegion.SCRUB.bytesPerSecond(), ZonedRegion.SCRUB.pollInterval()));
    start(false, 2);
    backUp();
    restart(nodes);

    assertHasEarlierItems();
  }

  @Test
  void lostStateFailsTheBackupAndItsRestore() {
    start(false, 40);
    backUp();
    calls.ok("RestoreTableFromBackup", restoreRequest());
    put("after");
    restart(nodes);

    assertThat(awaitEnd().body()).contains("Backup failed", "no longer on any node");
    awaitNoCopy();
    assertThat(calls.ok("ListJobs", "{}").body())
        .contains("monday: the state of partition")
        .containsPattern("restore[^}]*copy[^}]*its backup has failed: the state");
    assertThat(calls.ok("ListBackups", "{}").body()).doesNotContain("monday");
    calls.delete("tab");
    assertThat(archive.names("backups/")).isEmpty();
  }

  @Test
  void backupThatAnEarlierReleaseLeftInProgressFails() throws IOException {
    region.expectFindings();
    start(false, 2);
    backUp();
    put("after");
    String key = "backup-positions" + arn.substring(arn.lastIndexOf('/'));
    for (ZonedNode node : nodes) {
      ScrubbedRegion.set(
          node, StoredKeys.item(SystemPartition.ID, new AttributeValue.S(key), null), null);
    }
    restart(nodes);

    assertThat(awaitEnd().body()).contains("Backup failed", "not captured in time");
  }

  @Test
  void restoreEndsIfItsRouterCrashesWhileTheBackupIsDeleted() {
    start(false, 1);
    byte[] copy = StoredKeys.item(SystemPartition.ID, new AttributeValue.S("table/copy"), null);
    boolean[] isCreated = new boolean[1];
    nodes.forEach(node ->
        node.machine().store().whenPut((key, _) -> isCreated[0] |= Arrays.equals(key, copy)));
    for (int delay = 0; delay < 12; delay++) {
      backUp();
      awaitEnd();
      isCreated[0] = false;
      boolean[] hasResponded = new boolean[1];
      calls.send(nodes.getFirst(), "DeleteBackup", "{'BackupArn':'%s'}".formatted(arn), _ -> {});
      calls.sleep(delay * Calls.MILLI / 4);
      calls.send(router, "RestoreTableFromBackup", restoreRequest(), _ -> hasResponded[0] = true);
      calls.await("the table is created", () -> isCreated[0] || hasResponded[0]);
      router.stop();
      calls.sleep(SECOND);
      router.resume(false);
      calls.await("all processes serve", region::serves);

      calls.until(
          "ListJobs",
          "{}",
          jobs ->
              jobs.isOk() && List.of("done", "failed").containsAll(Calls.members(jobs, "state")));
      calls.delete("copy");
    }
  }
}
