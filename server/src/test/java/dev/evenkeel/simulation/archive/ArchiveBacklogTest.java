package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.replication.storagenode.ArchiveBacklog;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests an archive outage during which more data is written than the log retains for the archive.
@ExtendWith(Silence.class)
@Tag("extended")
class ArchiveBacklogTest {
  private static final int SEGMENTS_MAX = 6;

  /// Enough writes to overflow [#SEGMENTS_MAX] segments.
  private static final int WRITES = 400;

  private static final String VALUE = "x".repeat(20_000);
  private static final String GAP = "archive.fault-gap";

  private final ObservedObjects archive = new ObservedObjects();

  /// Starts a region, then makes its archive unreachable.
  private Calls begin(boolean rejectsWrites) {
    Calls region =
        Calls.start(
            5,
            3,
            1,
            each -> {
              each.archiveAll(archive);
              each.storage(
                  each.storage()
                      .withArchiveBacklog(new ArchiveBacklog(SEGMENTS_MAX, rejectsWrites)));
            });
    region.create("tab");
    region.recovery("tab", true);
    assertThat(put(region, 0).isOk()).isTrue();
    region.sleep(10 * Calls.SECOND);
    archive.isUnreachable = true;
    return region;
  }

  private static ClientResponse put(Calls region, int key) {
    return region.once(
        "PutItem",
        "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
            .formatted(key % 10, VALUE));
  }

  @Test
  void rejectsWritesWhenGapsAreNotAllowed() {
    Calls region = begin(true);
    int key = 0;
    ClientResponse response = put(region, key);
    while (response.isOk() && key < WRITES) {
      response = put(region, ++key);
    }
    assertThat(response.body()).contains("the archive is too far behind");
    assertThat(region.ok("GetItem", "{\"TableName\":\"tab\",\"Key\":{\"p\":{\"S\":\"1\"}}}").body())
        .contains("xxx");
    archive.isUnreachable = false;
    region.sleep(10 * Calls.SECOND);
    assertThat(put(region, key).body()).isEqualTo("{}");
    assertThat(region.region.telemetry().probes().counts()).doesNotContainKey(GAP);
  }

  @Test
  void reportsAGapWhenGapsAreAllowed() {
    Calls region = begin(false);
    long before = region.seconds() - 6;
    String expected = region.items("tab");
    put(region, 1);
    region.sleep(4 * Calls.SECOND);
    long missing = region.seconds() - 2;
    for (int key = 0; key < WRITES; key++) {
      assertThat(put(region, key).isOk()).isTrue();
    }
    archive.isUnreachable = false;
    region.sleep(30 * Calls.SECOND);

    assertThat(region.region.telemetry().probes().count(GAP)).isPositive();
    assertThat(region.once("RestoreTableToPointInTime", Calls.asOf("tab", "copy", missing)).error())
        .isEqualTo("InvalidRestoreTimeException");
    assertThat(region.ok("DescribeArchive", "{}").body()).contains("no replica has the entries");
    String period = region.ok("DescribeContinuousBackups", "{\"TableName\":\"tab\"}").body();
    assertThat(
            Double.parseDouble(
                period.replaceAll(".*EarliestRestorableDateTime\":([0-9.E]+).*", "$1")))
        .isGreaterThan((double) missing);
    region.ok("VerifyArchive", "{}");
    region.untilOk("DescribeArchive", "{}", "known gap in table tab");
    region.restore("tab", "before", before);
    assertThat(region.items("before")).isEqualTo(expected);
    region.restore("tab", "after", region.seconds() - 2);
    assertThat(region.items("after")).isEqualTo(region.items("tab"));
    for (ZonedNode node : region.region.nodes()) {
      region.await(() ->
          Objects.requireNonNull(node.storage()).replicas().stream()
              .noneMatch(each -> each.progress().archived().isBehind()));
    }
  }

  @Test
  void returningLeaderRecordsNoGapForASnapshotThatAnotherHasTaken() {
    Calls region = begin(false);
    for (int key = 0; key < WRITES; key++) {
      put(region, key);
    }
    archive.rejected = "snapshots/";
    archive.isUnreachable = false;
    region.sleep(30 * Calls.SECOND);
    long group =
        Long.parseLong(
            region
                .ok("ListPartitions", "{'TableName':'tab'}")
                .body()
                .replaceAll("(?s).*?\"partition\":\"?(\\d+).*", "$1"));
    ZonedNode first = Objects.requireNonNull(region.region.leader(group));
    lead(
        region,
        group,
        region.region.nodes().stream().filter(node -> node != first).findFirst().orElseThrow());
    archive.rejected = null;
    region.sleep(40 * Calls.SECOND);
    List<String> gaps = archive.names("gaps/");

    lead(region, group, first);
    put(region, 1);
    region.sleep(40 * Calls.SECOND);

    assertThat(archive.names("gaps/")).isNotEmpty().isEqualTo(gaps);
  }

  private static void lead(Calls region, long group, ZonedNode node) {
    StorageNode leader =
        Objects.requireNonNull(Objects.requireNonNull(region.region.leader(group)).storage());
    Objects.requireNonNull(leader.replica(group))
        .transfer(Objects.requireNonNull(node.storage()).self());
    region.await(() -> region.region.leader(group) == node);
  }

  @Test
  void jobsFailOnceTheirLogIsLost() {
    Calls region = begin(false);
    archive.isUnreachable = false;
    archive.isFull = true;
    for (int key = 0; key < WRITES; key++) {
      put(region, key);
    }
    Calls calls = new Calls(region.region);
    String export = new ExportedTables(calls).startExport("tab", "lost", "");
    calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'tab','TargetTableName':'copy','UseLatestRestorableTime':true}");
    put(region, 1);
    archive.isFull = false;

    calls.until(
        "DescribeExport",
        "{'ExportArn':'%s'}".formatted(export),
        response -> response.body().contains("FAILED") && response.body().contains("is lost"));
    region.untilOk("ListTables", "{}", body -> !body.contains("copy"));
    region.untilOk("DescribeArchive", "{}", "restore of table copy failed");
    region.sleep(120 * Calls.SECOND);
    assertThat(region.ok("ListJobs", "{}").body())
        .containsPattern("restore[^}]*copy[^}]*failed[^}]*is lost");
    assertThat(calls.ok("VerifyArchive", "{}").body()).contains("restore of table copy failed");
    assertThat(calls.ok("VerifyArchive", "{}").body()).doesNotContain("copy");
  }

  @Test
  void verificationWaitsForTheArchiveWithoutAnAlarm() {
    Calls region = begin(false);
    region.sleep(60 * Calls.SECOND);
    put(region, 1);
    region.sleep(60 * Calls.SECOND);
    Probes probes = region.region.telemetry().probes();
    long verified = probes.count("archive.rehearsed");

    archive.isUnreachable = false;
    region.sleep(20 * Calls.SECOND);

    assertThat(probes.count("archive.rehearsed")).isGreaterThan(verified);
    assertThat(probes.counts()).doesNotContainKey("archive.fault-rehearsal");
  }

  private static String backUp(Calls region) {
    return region
        .ok("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"first\"}")
        .body()
        .replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "{$1}");
  }

  @Test
  void backupReportsWhyItIsWaitingAndResumes() {
    Calls region = begin(false);
    String backup = backUp(region);

    assertThat(region.ok("ListJobs", "{}").body())
        .contains("\"backup\"", "\"waiting\"", "the object store does not answer");

    archive.isUnreachable = false;
    region.untilOk("DescribeBackup", backup, "AVAILABLE");
    assertThat(region.ok("ListJobs", "{}").body()).doesNotContain("\"backup\"");
  }

  @Test
  void waitingBackupCanBeDeleted() throws IOException {
    Calls region = begin(false);
    String backup = backUp(region);

    assertThat(region.once("DeleteBackup", backup).body()).contains("DELETED");

    archive.isUnreachable = false;
    region.sleep(5 * Calls.SECOND);
    assertThat(region.ok("ListBackups", "{}").body()).doesNotContain("first");
    assertThat(archive.list("backups/", "")).isEmpty();
  }

  @Test
  void unarchivedTimesAreNotRestorable() {
    Calls region = begin(false);
    long gone = region.seconds();
    region.sleep(60 * Calls.SECOND);

    Matcher latest =
        Pattern.compile("LatestRestorableDateTime\":([0-9.E]+)")
            .matcher(region.ok("DescribeContinuousBackups", "{\"TableName\":\"tab\"}").body());

    assertThat(latest.find()).isTrue();
    assertThat(Double.parseDouble(latest.group(1))).isLessThan((double) gone);
    assertThat(
            region.once("RestoreTableToPointInTime", Calls.asOf("tab", "copy", gone + 30)).isOk())
        .isFalse();
  }

  @Test
  void tableThatIsDeletedDuringAnOutageKeepsItsEarlierTimes() {
    Calls region = begin(false);
    long before = region.seconds() - 6;
    String expected = region.items("tab");
    region.ok("DeleteTable", "{\"TableName\":\"tab\"}");
    region.sleep(5 * Calls.SECOND);
    archive.rejected = "/gaps/";
    archive.isUnreachable = false;
    region.untilOk("ListTables", "{}", body -> !body.contains("\"tab\""));
    region.sleep(5 * Calls.SECOND);
    archive.rejected = null;

    region.restore("tab", "copy", before);

    assertThat(region.items("copy")).isEqualTo(expected);
  }

  @Test
  void backlogSurvivesARestartOfAllNodes() {
    Calls region = begin(true);
    put(region, 1);
    String expected = region.items("tab");
    region.sleep(4 * Calls.SECOND);
    long time = region.seconds() - 2;
    put(region, 2);
    // Released entries stay readable until their segment is freed, so fill some segments.
    for (int round = 0; round < 3; round++) {
      for (int key = 0; key < WRITES / 16; key++) {
        assertThat(put(region, key).isOk()).isTrue();
      }
      region.region.nodes().forEach(node -> Objects.requireNonNull(node.storage()).requestFlush());
      region.sleep(Calls.SECOND);
    }
    region.region.nodes().forEach(node -> node.machine().kill());
    region.await(region.region::serves);
    archive.isUnreachable = false;

    region.restore("tab", "copy", time);

    assertThat(region.items("copy")).isEqualTo(expected);
    assertThat(region.region.telemetry().probes().counts()).doesNotContainKey(GAP);
  }
}
