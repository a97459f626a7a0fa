package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.runtime.MemoryObjects;
import dev.evenkeel.simulation.Answer;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.storagenode.ArchiveBacklog;
import dev.evenkeel.telemetry.Probes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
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

  private final Switched archive = new Switched();

  /// An object store that can be made unreachable.
  private static final class Switched implements ObjectStore {
    private final MemoryObjects objects = new MemoryObjects();
    private boolean isAway;

    private MemoryObjects there() throws IOException {
      if (isAway) {
        throw new IOException("the object store does not answer");
      }
      return objects;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
      there().put(name, content);
    }

    @Override
    public byte @Nullable [] get(String name) throws IOException {
      return there().get(name);
    }

    @Override
    public List<String> list(String folder, String after) throws IOException {
      return there().list(folder, after);
    }

    @Override
    public void delete(List<String> names) throws IOException {
      there().delete(names);
    }

    @Override
    public void deleteAll(String folder) throws IOException {
      there().deleteAll(folder);
    }
  }

  /// Starts a region, then makes its archive unreachable.
  private RegionCalls begin(boolean refusesWrites) {
    RegionCalls region =
        RegionCalls.begin(
            5,
            3,
            1,
            each -> {
              each.archiveAll(archive);
              each.storage(
                  each.storage().archived(new ArchiveBacklog(SEGMENTS_MAX, refusesWrites)));
            });
    region.createTable("tab");
    region.recovery("tab", true);
    assertThat(put(region, 0).isOk()).isTrue();
    region.rest(10 * RegionCalls.SECOND);
    archive.isAway = true;
    return region;
  }

  private static Answer put(RegionCalls region, int key) {
    return region.once(
        "PutItem",
        "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
            .formatted(key % 10, VALUE));
  }

  @Test
  void clientsWaitWhereNothingMayBeMissing() {
    RegionCalls region = begin(true);
    int key = 0;
    Answer answer = put(region, key);
    while (answer.isOk() && key < WRITES) {
      answer = put(region, ++key);
    }
    assertThat(answer.body()).contains("the archive is too far behind");
    assertThat(
            region.call("GetItem", "{\"TableName\":\"tab\",\"Key\":{\"p\":{\"S\":\"1\"}}}").body())
        .contains("xxx");
    archive.isAway = false;
    region.rest(10 * RegionCalls.SECOND);
    assertThat(put(region, key).body()).isEqualTo("{}");
    assertThat(region.region().telemetry().probes().counts()).doesNotContainKey(GAP);
  }

  @Test
  void elseTheArchiveGetsAGapThatIsTold() {
    RegionCalls region = begin(false);
    long before = region.seconds() - 6;
    String had = region.scan("tab");
    put(region, 1);
    region.rest(4 * RegionCalls.SECOND);
    long missing = region.seconds() - 2;
    for (int key = 0; key < WRITES; key++) {
      assertThat(put(region, key).isOk()).isTrue();
    }
    archive.isAway = false;
    region.rest(30 * RegionCalls.SECOND);

    assertThat(region.region().telemetry().probes().count(GAP)).isPositive();
    assertThat(
            region
                .once("RestoreTableToPointInTime", RegionCalls.asOf("tab", "copy", missing))
                .error())
        .isEqualTo("InvalidRestoreTimeException");
    region.restore("tab", "before", before);
    assertThat(region.scan("before")).isEqualTo(had);
    region.restore("tab", "after", region.seconds() - 2);
    assertThat(region.scan("after")).isEqualTo(region.scan("tab"));
    for (ZonedNode node : region.region().nodes()) {
      region.await(() ->
          Objects.requireNonNull(node.storage()).replicas().stream()
              .noneMatch(each -> each.progress().archived().isBehind()));
    }
  }

  @Test
  void aRehearsalWaitsForTheArchiveAndRaisesNoAlarm() {
    RegionCalls region = begin(false);
    region.rest(60 * RegionCalls.SECOND);
    put(region, 1);
    region.rest(60 * RegionCalls.SECOND);
    Probes probes = region.region().telemetry().probes();
    long rehearsed = probes.count("archive.rehearsed");

    archive.isAway = false;
    region.rest(20 * RegionCalls.SECOND);

    assertThat(probes.count("archive.rehearsed")).isGreaterThan(rehearsed);
    assertThat(probes.counts()).doesNotContainKey("archive.fault-rehearsal");
  }

  private static String backUp(RegionCalls region) {
    return region
        .call("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"first\"}")
        .body()
        .replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "{$1}");
  }

  @Test
  void aBackupSaysWhatItWaitsForAndGoesOn() {
    RegionCalls region = begin(false);
    String backup = backUp(region);

    assertThat(region.call("ListJobs", "{}").body())
        .contains("\"backup\"", "\"waiting\"", "the object store does not answer");

    archive.isAway = false;
    region.until("DescribeBackup", backup, said -> said.contains("AVAILABLE"));
    assertThat(region.call("ListJobs", "{}").body()).doesNotContain("\"backup\"");
  }

  @Test
  void aBackupThatWaitsCanBeGivenUp() throws IOException {
    RegionCalls region = begin(false);
    String backup = backUp(region);

    assertThat(region.once("DeleteBackup", backup).body()).contains("DELETED");

    archive.isAway = false;
    region.rest(5 * RegionCalls.SECOND);
    assertThat(region.call("ListBackups", "{}").body()).doesNotContain("first");
    assertThat(archive.list("backups/", "")).isEmpty();
  }

  @Test
  void noTimeIsPromisedThatTheArchiveLacks() {
    RegionCalls region = begin(false);
    long gone = region.seconds();
    region.rest(60 * RegionCalls.SECOND);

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
  void whatTheArchiveLacksOutlivesAStopOfAllNodes() {
    RegionCalls region = begin(true);
    put(region, 1);
    String had = region.scan("tab");
    region.rest(4 * RegionCalls.SECOND);
    long time = region.seconds() - 2;
    put(region, 2);
    region.rest(RegionCalls.SECOND);
    region.region().nodes().forEach(node -> Objects.requireNonNull(node.storage()).writeOut());
    region.rest(RegionCalls.SECOND);
    region.region().nodes().forEach(node -> node.machine().kill());
    region.await(region.region()::serves);
    archive.isAway = false;

    region.restore("tab", "copy", time);

    assertThat(region.scan("copy")).isEqualTo(had);
    assertThat(region.region().telemetry().probes().counts()).doesNotContainKey(GAP);
  }
}
