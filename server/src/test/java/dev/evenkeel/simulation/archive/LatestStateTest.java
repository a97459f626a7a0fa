package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.archive.RecoverableRegion.HOUR_MICROS;
import static dev.evenkeel.simulation.archive.RecoverableRegion.assertWhole;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that restores and exports keep their promises under wrong clocks and a slow archive.
@ExtendWith(Silence.class)
@Tag("extended")
class LatestStateTest {
  private static void setClocks(RecoverableRegion region, int hours, boolean restarts) {
    if (restarts) {
      region.calls.stopRegion();
    }
    region.calls.region.clockError(hours * HOUR_MICROS);
    region.calls.startRegion();
    region.calls.sleep(4 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clockThatWasAheadFalsifiesNothing(boolean restarts) throws IOException {
    RecoverableRegion region = new RecoverableRegion(1);
    long before = region.quietTime();
    region.calls.sleep(4 * SECOND);
    region.put(5);
    setClocks(region, 2, restarts);
    region.put(1);
    long unshown = region.quietTime() - 2 * 3_600;
    region.calls.sleep(8 * SECOND);
    setClocks(region, 0, restarts);
    region.put(20);

    assertThat(region.restoreLatest()).isEqualTo(region.written);
    assertThat(region.export()).isEqualTo(region.written);
    region.assertRejects(region.quietTime());
    region.assertRejects(unshown);
    assertThat(region.restore(before)).containsExactly("k0");
    assertThat(region.calls.ok("DescribeArchive", "{}").body()).contains("clock was set back");
    assertThat(region.verify()).contains("known gap in all tables");
    assertThat(region.restoreRegion()).isEqualTo(region.written);
  }

  @Test
  void anIdleTimeBeforeAWrongClockStaysRestorable() {
    RecoverableRegion region = new RecoverableRegion(1);
    region.calls.sleep(10 * SECOND);
    long idle = region.quietTime();
    region.calls.sleep(6 * SECOND);
    for (int hours : List.of(2, 0)) {
      setClocks(region, hours, true);
      region.put(5);
      region.calls.sleep(8 * SECOND);
    }

    assertThat(region.restore(idle)).containsExactly("k0");
  }

  /// Only the commit times in the log then show when the clock became wrong.
  @Test
  void aCorrectionCoversAStepThatWasNeverRecorded() {
    RecoverableRegion region = new RecoverableRegion(1);
    long before = region.quietTime();
    region.calls.sleep(4 * SECOND);
    region.put(5);
    // A node that holds only the catalogue starts the gap at the catalogue's last commit.
    region.calls.create("other");
    setClocks(region, 2, true);
    region.put(1);
    long hidden = region.quietTime() - 2 * 3_600;
    region.calls.sleep(8 * SECOND);
    region.calls.stopRegion();
    region.archive.objects.delete(region.archive.names("/gaps/7fff"));
    setClocks(region, 0, false);
    region.put(1);

    assertThat(region.restoreLatest()).isEqualTo(region.written);
    region.assertRejects(hidden);
    assertThat(region.restore(before)).containsExactly("k0");
  }

  @Test
  void startOfArchivingInsideAClockGapIsNoLostLog() throws IOException {
    RecoverableRegion region = new RecoverableRegion(1);
    region.calls.sleep(6 * SECOND);
    for (int hours : List.of(2, 0)) {
      setClocks(region, hours, false);
      region.put(1);
      region.calls.sleep(5 * SECOND);
    }
    String clock = "/gaps/7fffffffffffffff";
    String ofTable =
        region.archive.names(clock).getFirst().replace(clock, "/gaps/%016x".formatted(2));
    region.archive.objects.put(ofTable, new byte[0]);

    assertThat(region.verify())
        .contains("known gap in all tables")
        .doesNotContain("missing the log");
  }

  /// Release 0.3.0 leaves such an archive.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clockErrorThatWasNeverRecordedFalsifiesNothing(boolean splits) {
    RecoverableRegion region = new RecoverableRegion(8);
    Calls calls = region.calls;
    long before = region.quietTime();
    Set<String> early = Set.copyOf(region.written);
    region.put(8);
    calls.region.clockError(30_000_000);
    calls.sleep(3 * SECOND);
    region.put(8);
    for (String at : splits ? List.of("4000", "c000") : List.<String>of()) {
      calls.ok("SplitPartition", "{'TableName':'tab','At':'%s'}".formatted(at));
    }
    setClocks(region, 0, false);
    region.put(1);
    long hidden = region.quietTime();
    calls.sleep(30 * SECOND);
    calls.stopRegion();
    region.archive.objects.delete(region.archive.names("/gaps/7fff"));
    calls.startRegion();

    calls.ok("RestoreTableToPointInTime", Calls.asOf("tab", "hidden", hidden));
    calls.until(
        "DescribeTable",
        Calls.named("hidden"),
        response -> response.error().equals("ResourceNotFoundException"));
    String export =
        new ExportedTables(calls)
            .startExport(
                "tab",
                "hidden",
                ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%d}"
                    .formatted(hidden));
    assertThat(
            calls
                .until(
                    "DescribeExport",
                    "{'ExportArn':'%s'}".formatted(export),
                    response -> response.isOk() && !response.body().contains("IN_PROGRESS"))
                .body())
        .contains("FAILED", "a clock was set back");
    assertThat(region.restore(before)).isEqualTo(early);
    assertThat(region.restore(region.quietTime())).isEqualTo(region.written);
    Calls next = region.replace();
    assertThat(next.once("RestoreRegion", "{'At':%d}".formatted(hidden)).body())
        .contains("a clock was set back");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void regionThatIsLostWithItsClockAheadRejectsSkippedTimes(boolean restarts) {
    RecoverableRegion region = new RecoverableRegion(9);
    long before = region.quietTime();
    region.calls.sleep(2 * SECOND);
    setClocks(region, 2, restarts);
    region.put(1);
    long skipped = region.quietTime() - 2 * 3_600;
    Calls next = region.replace();
    String request = "{'At':%d,'DryRun':true}";
    next.region.clockError(0);
    assertThat(next.once("RestoreRegion", request.formatted(skipped)).body())
        .contains("ValidationException", "clock was ahead, and skipped from");

    // Once that time has passed, the jump cannot be told from a period in which the region was
    // down.
    next.region.clockError(3 * HOUR_MICROS);
    assertThat(next.ok("RestoreRegion", request.formatted(skipped)).body())
        .containsPattern("\"problems\":.*clock skipped from");
    assertThat(next.ok("RestoreRegion", request.formatted(before)).body())
        .doesNotContain("missing");
  }

  @Test
  void recoveryThatWasEnabledWhileTheClockWasAheadHasTheLatestState() {
    RecoverableRegion region = new RecoverableRegion(7, Duration.ofMinutes(2));
    setClocks(region, 2, false);
    Calls calls = new Calls(region.calls.region);
    calls.recovery("tab", false);
    calls.recovery("tab", true);
    setClocks(region, 0, false);
    region.put(3);
    region.calls.ok("SnapshotArchive", "{}");
    region.calls.sleep(15 * SECOND);

    assertThat(region.restoreLatest()).isEqualTo(region.written);
  }

  @Test
  void deletedTableIsTheLastOfItsNameWhateverTheClocksShow() {
    RecoverableRegion region = new RecoverableRegion(10);
    region.calls.delete("tab");
    setClocks(region, -2, false);
    new ExportedTables(region.calls).createRecoverable("tab");
    region.put(1);
    region.calls.sleep(6 * SECOND);
    region.calls.delete("tab");

    assertThat(region.restoreLatest()).containsExactly("k1");
  }

  @Test
  void earlierStepDoesNotHideTheStartOfAnError() {
    RecoverableRegion region = new RecoverableRegion(1);
    setClocks(region, 12, false);
    region.put(1);
    region.calls.sleep(6 * SECOND);
    setClocks(region, 14, false);
    region.put(1);
    long unshown = region.quietTime() - 2 * 3_600;
    region.calls.sleep(8 * SECOND);
    setClocks(region, 12, false);
    region.put(1);

    region.assertRejects(unshown);
  }

  @Test
  void clockThatWasBehindFalsifiesNothing() throws IOException {
    RecoverableRegion region = new RecoverableRegion(2);
    long before = region.quietTime();
    setClocks(region, -2, false);
    region.put(10);
    assertThat(region.export()).isEqualTo(region.written);
    setClocks(region, 0, false);
    region.put(10);

    region.assertRejects(before);
    region.calls.sleep(2 * SECOND);
    assertThat(region.restore(region.quietTime())).isEqualTo(region.written);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clockThatIsAheadExpiresNoHistory(boolean restarts) {
    RecoverableRegion region = new RecoverableRegion(3);
    long before = region.quietTime();
    region.put(10);
    region.calls.ok("SnapshotArchive", "{}");
    region.calls.sleep(5 * SECOND);
    setClocks(region, 40 * 24, restarts);
    region.calls.sleep(15 * SECOND);
    setClocks(region, 0, restarts);

    assertThat(region.restore(before)).containsExactly("k0");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void latestStateHasWholeTransactions(int seed) throws IOException {
    RecoverableRegion region = new RecoverableRegion(seed);
    setClocks(region, seed % 2, false);
    region.put(1);
    setClocks(region, 0, false);
    region.startTransactions();
    region.calls.ok("SplitPartition", Calls.named("tab"));
    region.calls.sleep(SECOND);
    Set<String> acknowledged = new TreeSet<>(region.written);

    for (Set<String> keys :
        List.of(region.export(), region.restoreLatest(), region.restoreRegion())) {
      assertThat(keys).containsAll(acknowledged);
      assertWhole(keys);
    }
  }

  @Test
  void journalsAreCompactedAfterAClockWasAhead() {
    RecoverableRegion region = new RecoverableRegion(1);
    setClocks(region, 1, false);
    setClocks(region, 0, false);

    region.calls.sleep(200 * SECOND);

    // Four nodes write an object per second, and compact them after 20 seconds.
    assertThat(region.archive.names("/journal/")).hasSizeLessThan(4 * 60);
  }

  @Test
  void exportEndsAtAWholeSecond() {
    ExportedTables exports = new ExportedTables(new RecoverableRegion(1).calls);
    assertThat(exports.awaitExport(exports.startExport("tab", "export", "")).body())
        .as("the AWS CLI drops the fraction of ExportTime")
        .containsPattern("\"ExportTime\":\\d+(\\.0+)?[,}]");
  }

  @Test
  void gracefulStopArchivesEveryAcknowledgedWrite() {
    RecoverableRegion region = new RecoverableRegion(4, Duration.ofMinutes(2));
    region.startTransactions();
    region.calls.sleep(SECOND);
    region.calls.stopRegion();

    Set<String> keys = region.restoreRegion();
    assertThat(keys).containsAll(region.written);
    assertWhole(keys);
  }

  @Test
  void slowBucketDoesNotMakeTheLatestStateOlder() throws IOException {
    RecoverableRegion region = new RecoverableRegion(5);
    region
        .calls
        .region
        .nodes()
        .forEach(node -> region.calls.once(node, "DescribeContinuousBackups", Calls.named("tab")));
    region.delayArchive(".*", 600);
    region.put(20);
    region.calls.sleep(35 * SECOND);

    assertThat(region.export()).isEqualTo(region.written);
  }

  @Test
  void longIntervalDoesNotMakeTheLatestStateOlder() throws IOException {
    RecoverableRegion region = new RecoverableRegion(6, Duration.ofMinutes(2));
    region.put(20);
    region.calls.sleep(35 * SECOND);

    assertThat(region.export()).isEqualTo(region.written);
  }
}
