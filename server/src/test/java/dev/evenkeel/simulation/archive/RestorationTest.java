package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /// Writes an item, waits for its journal to be compacted, and returns the name of its batch.
  private String archived(int key) throws IOException {
    List<String> before = batches();
    put(key, 10);
    for (int i = 0; i < 1_000 && batches().equals(before); i++) {
      region.sleep(SECOND / 100);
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoreFailsIfALogBatchIsLostOrDamaged(boolean isLost) throws IOException {
    // A scrub would leave a copy of the journals in memory, which can replace the lost batch.
    region = Calls.start(3, 3, 1, each -> each.scrubOptions(ZonedRegion.DAILY_SCRUB));
    region.create("tab");
    region.recovery("tab", true);
    ObjectStore archive = region.region.archive();
    String last = archived(1);
    long time = quietSecond();
    // Without a later write, a new snapshot could serve that time.
    put(2, 10);
    if (isLost) {
      archive.delete(List.of(last));
    } else {
      archive.put(last, new byte[3]);
    }

    region.ok("RestoreTableToPointInTime", Calls.asOf("tab", "copy", time));

    region.untilOk("ListJobs", "{}", "the archive has no log for that time");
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
