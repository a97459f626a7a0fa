package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.replication.storagenode.ArchiveBacklog;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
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
  private RegionCalls begin(boolean rejectsWrites) {
    RegionCalls region =
        RegionCalls.start(
            5,
            3,
            1,
            each -> {
              each.archiveAll(archive);
              each.storage(
                  each.storage()
                      .withArchiveBacklog(new ArchiveBacklog(SEGMENTS_MAX, rejectsWrites)));
            });
    region.createTable("tab");
    region.recovery("tab", true);
    assertThat(put(region, 0).isOk()).isTrue();
    region.sleep(10 * RegionCalls.SECOND);
    archive.isUnreachable = true;
    return region;
  }

  private static ClientResponse put(RegionCalls region, int key) {
    return region.once(
        "PutItem",
        "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
            .formatted(key % 10, VALUE));
  }

  @Test
  void rejectsWritesWhenGapsAreNotAllowed() {
    RegionCalls region = begin(true);
    int key = 0;
    ClientResponse response = put(region, key);
    while (response.isOk() && key < WRITES) {
      response = put(region, ++key);
    }
    assertThat(response.body()).contains("the archive is too far behind");
    assertThat(
            region.call("GetItem", "{\"TableName\":\"tab\",\"Key\":{\"p\":{\"S\":\"1\"}}}").body())
        .contains("xxx");
    archive.isUnreachable = false;
    region.sleep(10 * RegionCalls.SECOND);
    assertThat(put(region, key).body()).isEqualTo("{}");
    assertThat(region.region().telemetry().probes().counts()).doesNotContainKey(GAP);
  }

  @Test
  void reportsAGapWhenGapsAreAllowed() {
    RegionCalls region = begin(false);
    long before = region.seconds() - 6;
    String expected = region.scan("tab");
    put(region, 1);
    region.sleep(4 * RegionCalls.SECOND);
    long missing = region.seconds() - 2;
    for (int key = 0; key < WRITES; key++) {
      assertThat(put(region, key).isOk()).isTrue();
    }
    archive.isUnreachable = false;
    region.sleep(30 * RegionCalls.SECOND);

    assertThat(region.region().telemetry().probes().count(GAP)).isPositive();
    assertThat(
            region
                .once("RestoreTableToPointInTime", RegionCalls.asOf("tab", "copy", missing))
                .error())
        .isEqualTo("InvalidRestoreTimeException");
    assertThat(region.call("DescribeArchive", "{}").body()).contains("no replica has the entries");
    String period = region.call("DescribeContinuousBackups", "{\"TableName\":\"tab\"}").body();
    assertThat(
            Double.parseDouble(
                period.replaceAll(".*EarliestRestorableDateTime\":([0-9.E]+).*", "$1")))
        .isGreaterThan((double) missing);
    region.call("VerifyArchive", "{}");
    region.until("DescribeArchive", "{}", body -> body.contains("known gap in table tab"));
    region.restore("tab", "before", before);
    assertThat(region.scan("before")).isEqualTo(expected);
    region.restore("tab", "after", region.seconds() - 2);
    assertThat(region.scan("after")).isEqualTo(region.scan("tab"));
    for (ZonedNode node : region.region().nodes()) {
      region.await(() ->
          Objects.requireNonNull(node.storage()).replicas().stream()
              .noneMatch(each -> each.progress().archived().isBehind()));
    }
  }

  @Test
  void jobsFailOnceTheirLogIsLost() {
    RegionCalls region = begin(false);
    archive.isUnreachable = false;
    archive.isFull = true;
    for (int key = 0; key < WRITES; key++) {
      put(region, key);
    }
    Calls calls = new Calls(region.region());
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
    region.until("ListTables", "{}", body -> !body.contains("copy"));
    region.until("DescribeArchive", "{}", body -> body.contains("restore of table copy failed"));
    region.sleep(120 * RegionCalls.SECOND);
    assertThat(region.call("ListJobs", "{}").body())
        .containsPattern("restore[^}]*copy[^}]*failed[^}]*is lost");
    assertThat(calls.ok("VerifyArchive", "{}").body()).contains("restore of table copy failed");
    assertThat(calls.ok("VerifyArchive", "{}").body()).doesNotContain("copy");
  }

  @Test
  void verificationWaitsForTheArchiveWithoutAnAlarm() {
    RegionCalls region = begin(false);
    region.sleep(60 * RegionCalls.SECOND);
    put(region, 1);
    region.sleep(60 * RegionCalls.SECOND);
    Probes probes = region.region().telemetry().probes();
    long verified = probes.count("archive.rehearsed");

    archive.isUnreachable = false;
    region.sleep(20 * RegionCalls.SECOND);

    assertThat(probes.count("archive.rehearsed")).isGreaterThan(verified);
    assertThat(probes.counts()).doesNotContainKey("archive.fault-rehearsal");
  }

  private static String backUp(RegionCalls region) {
    return region
        .call("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"first\"}")
        .body()
        .replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "{$1}");
  }

  @Test
  void backupReportsWhyItIsWaitingAndResumes() {
    RegionCalls region = begin(false);
    String backup = backUp(region);

    assertThat(region.call("ListJobs", "{}").body())
        .contains("\"backup\"", "\"waiting\"", "the object store does not answer");

    archive.isUnreachable = false;
    region.until("DescribeBackup", backup, body -> body.contains("AVAILABLE"));
    assertThat(region.call("ListJobs", "{}").body()).doesNotContain("\"backup\"");
  }

  @Test
  void waitingBackupCanBeDeleted() throws IOException {
    RegionCalls region = begin(false);
    String backup = backUp(region);

    assertThat(region.once("DeleteBackup", backup).body()).contains("DELETED");

    archive.isUnreachable = false;
    region.sleep(5 * RegionCalls.SECOND);
    assertThat(region.call("ListBackups", "{}").body()).doesNotContain("first");
    assertThat(archive.list("backups/", "")).isEmpty();
  }

  @Test
  void unarchivedTimesAreNotRestorable() {
    RegionCalls region = begin(false);
    long gone = region.seconds();
    region.sleep(60 * RegionCalls.SECOND);

    Matcher latest =
        Pattern.compile("LatestRestorableDateTime\":([0-9.E]+)")
            .matcher(region.call("DescribeContinuousBackups", "{\"TableName\":\"tab\"}").body());

    assertThat(latest.find()).isTrue();
    assertThat(Double.parseDouble(latest.group(1))).isLessThan((double) gone);
    assertThat(
            region
                .once("RestoreTableToPointInTime", RegionCalls.asOf("tab", "copy", gone + 30))
                .isOk())
        .isFalse();
  }

  @Test
  void tableThatIsDeletedDuringAnOutageKeepsItsEarlierTimes() {
    RegionCalls region = begin(false);
    long before = region.seconds() - 6;
    String expected = region.scan("tab");
    region.call("DeleteTable", "{\"TableName\":\"tab\"}");
    region.sleep(5 * RegionCalls.SECOND);
    archive.rejected = "/gaps/";
    archive.isUnreachable = false;
    region.until("ListTables", "{}", body -> !body.contains("\"tab\""));
    region.sleep(5 * RegionCalls.SECOND);
    archive.rejected = null;

    region.restore("tab", "copy", before);

    assertThat(region.scan("copy")).isEqualTo(expected);
  }

  @Test
  void backlogSurvivesARestartOfAllNodes() {
    RegionCalls region = begin(true);
    put(region, 1);
    String expected = region.scan("tab");
    region.sleep(4 * RegionCalls.SECOND);
    long time = region.seconds() - 2;
    put(region, 2);
    region.sleep(RegionCalls.SECOND);
    region.region().nodes().forEach(node -> Objects.requireNonNull(node.storage()).requestFlush());
    region.sleep(RegionCalls.SECOND);
    region.region().nodes().forEach(node -> node.machine().kill());
    region.await(region.region()::serves);
    archive.isUnreachable = false;

    region.restore("tab", "copy", time);

    assertThat(region.scan("copy")).isEqualTo(expected);
    assertThat(region.region().telemetry().probes().counts()).doesNotContainKey(GAP);
  }
}
