package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a point-in-time restore either reproduces the table's contents or reports why it
/// cannot.
@ExtendWith(Silence.class)
@Tag("extended")
class RestorationTest {

  private Calls region;
  private int written;

  @BeforeEach
  void setUp() {
    region = Calls.start(3, 3, 1, each -> each.capacity(CapacityMode.ENFORCE));
    region.create("tab");
  }

  private void put(int key, int bytes) {
    region.ok(
        "PutItem",
        "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%d%s\"}}}"
            .formatted(key, written++, "x".repeat(bytes)));
  }

  /// Writes more data than the log retains, slowly enough to avoid a split.
  private void writeMuch(int keys) {
    for (int i = 0; i < 400; i++) {
      put(i % keys, 20_000);
      region.sleep(SECOND / 20);
    }
  }

  /// Returns a time with no writes shortly before or after it.
  private long quietSecond() {
    region.sleep(4 * SECOND);
    return region.seconds() - 2;
  }

  private List<String> batches() throws IOException {
    return region.region.archive().list("regions/", "").stream()
        .filter(name -> name.contains("/log/"))
        .toList();
  }

  /// Writes an item, waits for it to be archived, and returns the name of its batch.
  private String archived(int key) throws IOException {
    List<String> before = batches();
    // A batch of 300 KB is an object of its own.
    for (int i = 0; i < 3; i++) {
      put(key, 100_000);
    }
    for (int i = 0; i < 1_000 && batches().equals(before); i++) {
      region.sleep(SECOND / 1_000);
    }
    return batches().stream().filter(name -> !before.contains(name)).findFirst().orElseThrow();
  }

  private long faults(String kind) {
    return region.region.telemetry().probes().count("archive.fault-" + kind);
  }

  @Test
  void aRestoreToNowOutlivesTheDeletionOfItsSource() {
    region.recovery("tab", true);
    put(1, 10);
    region.sleep(4 * SECOND);
    String expected = region.items("tab");
    region.region.call(
        "RestoreTableToPointInTime",
        "{\"SourceTableName\":\"tab\",\"TargetTableName\":\"copy\",\"UseLatestRestorableTime\":true}",
        _ -> {});
    region.untilOk("ListTables", "{}", "copy");
    region.recovery("tab", false);
    region.delete("tab");
    region.awaitActive("copy");
    assertThat(region.items("copy")).isEqualTo(expected);
  }

  @Test
  void reenablingRecoveryStartsANewWindowWithoutAnAlarm() {
    region.recovery("tab", true);
    put(1, 10);
    long first = quietSecond();
    region.recovery("tab", false);
    region.sleep(16 * SECOND);
    writeMuch(5);
    region.recovery("tab", true);
    String expected = region.items("tab");
    long second = quietSecond();
    put(1, 10);

    region.restore("tab", "copy", second);

    assertThat(region.items("copy")).isEqualTo(expected);
    assertThat(region.once("RestoreTableToPointInTime", Calls.asOf("tab", "early", first)).error())
        .isEqualTo("InvalidRestoreTimeException");
    assertThat(faults("gap")).isZero();
  }

  @Test
  void restoreDoesNotNeedTheLogOfAnEarlierSplit() {
    writeMuch(5);
    region.ok("SplitPartition", "{\"TableName\":\"tab\"}");
    region.sleep(5 * SECOND);
    region.recovery("tab", true);
    put(1, 10);
    String expected = region.items("tab");
    long time = quietSecond();
    put(2, 10);

    region.restore("tab", "copy", time);

    assertThat(region.items("copy")).isEqualTo(expected);
  }

  @Test
  void restoreWaitsForAMissingLogTail() throws IOException {
    region.recovery("tab", true);
    ObjectStore archive = region.region.archive();
    String last = archived(1);
    long time = quietSecond();
    byte[] content = Objects.requireNonNull(archive.get(last));
    archive.delete(List.of(last));

    region.ok("RestoreTableToPointInTime", Calls.asOf("tab", "copy", time));

    region.untilOk("ListJobs", "{}", "the archive is missing the log");
    archive.put(last, content);
    region.awaitActive("copy");
    assertThat(region.items("copy")).isEqualTo(region.items("tab"));
  }

  @Test
  void restoreReportsCorruptionAndCanBeCanceled() throws IOException {
    region.recovery("tab", true);
    region.region.archive().put(archived(1), new byte[3]);

    region.ok("RestoreTableToPointInTime", Calls.asOf("tab", "copy", quietSecond()));

    region.untilOk("ListJobs", "{}", "is damaged");
    region.delete("copy");
    region.untilOk("ListJobs", "{}", body -> !body.contains("restore"));
  }

  @Test
  void lostBatchIsReportedAndRewrittenByAFollower() throws IOException {
    region.recovery("tab", true);
    region.region.archive().delete(List.of(archived(1)));
    archived(2);

    region.restore("tab", "copy", quietSecond());

    assertThat(region.items("copy")).isEqualTo(region.items("tab"));
    assertThat(faults("hole")).isPositive();
  }

  @Test
  void followerDetectsMismatchedBatch() throws IOException {
    region.recovery("tab", true);
    ObjectStore archive = region.region.archive();
    String name = archived(1);
    archive.put(
        name.substring(0, name.length() - 8) + "00000000",
        Objects.requireNonNull(archive.get(name)));
    archive.delete(List.of(name));
    archived(2);

    region.sleep(3 * SECOND);

    assertThat(faults("mismatch")).isPositive();
  }

  @Test
  void followersAgreeWithTheArchivedChain() {
    region.recovery("tab", true);

    writeMuch(400);

    assertThat(faults("mismatch")).isZero();
  }

  @Test
  void restoreIsNotThrottledByTableCapacity() {
    writeMuch(400);
    region.recovery("tab", true);
    long time = quietSecond();
    long startNanos = region.simulator.nowNanos();

    region.restore("tab", "copy", time);

    assertThat(region.simulator.nowNanos() - startNanos)
        .as("virtual time for 8,000 capacity units")
        .isLessThan(4 * SECOND);
  }
}
