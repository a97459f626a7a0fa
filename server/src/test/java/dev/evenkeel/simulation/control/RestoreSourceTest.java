package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.RestoreReport;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ForeignArchive;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedClock;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores from incomplete copies of an encrypted archive, and compares the result with what the
/// client wrote.
@Tag("extended")
@ExtendWith(Silence.class)
class RestoreSourceTest {

  private final Simulator simulator = new Simulator(1);
  private final ObservedObjects original = new ObservedObjects();
  private final ObservedObjects copy = new ObservedObjects();
  private final Calls target = cluster("target", 1);

  /// When each pair of items was written, in ms since the epoch.
  private final List<Long> written = new ArrayList<>();

  private EncryptionKeys sourceKeys = TestKeys.upTo(1);

  RestoreSourceTest() {
    Calls source = cluster("source", 3);
    source.region.clockError(0);
    source.region.archiveAll(original);
    Duration hour = Duration.ofHours(1);
    source.region.archiveOptions(
        new ArchiveOptions(
            true,
            new ArchiveOptions.Timing(
                Duration.ofMillis(500), hour, Duration.ofSeconds(2), hour, hour, hour, hour),
            1 << 20,
            1 << 20));
    source.region.encryption = _ -> () -> TestKeys.upTo(1);
    source.startRegion();
    source.create("orders");
    source.sleep(6 * SECOND);
    for (int i = 0; i < 30; i++) {
      source.ok(
          "TransactWriteItems",
          "{'TransactItems':[{'Put':{'TableName':'orders','Item':{'p':{'S':'a%d'}}}},{'Put':{'TableName':'orders','Item':{'p':{'S':'b%d'}}}}]}"
              .formatted(i, i));
      written.add((SimulatedClock.WALL_MICROS_AT_START + simulator.nowNanos() / 1_000) / 1_000);
      source.sleep(SECOND / 2);
      switch (i) {
        case 8, 22 -> source.ok("SnapshotArchive", "{}");
        case 12 -> source.ok("CreateBackup", "{'TableName':'orders','BackupName':'noon'}");
        case 15 -> source.ok("SplitPartition", "{'TableName':'orders','At':'4000'}");
        default -> {}
      }
    }
    source.sleep(6 * SECOND);
    source.region.nodes().forEach(ZonedNode::stop);
    target.region.restoreSources.put("copy", new ForeignArchive(copy, () -> sourceKeys));
    target.startRegion();
    copyIf(_ -> true);
  }

  private Calls cluster(String name, int nodes) {
    ZonedRegion region = ZonedRegion.growing(name, simulator, nodes, ZonedRegion.LOG);
    region.partitions(2);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    return new Calls(region);
  }

  private void copyIf(Predicate<String> hasArrived) {
    copy.objects = new MemoryObjectStore();
    original.names("").stream()
        .filter(hasArrived)
        .forEach(
            name -> copy.objects.put(name, Objects.requireNonNull(original.objects.get(name))));
  }

  private ClientResponse restore(String more) {
    return target.once(
        "RestoreFromSource", "{'Source':'copy','Tables':{'orders':'drill'}%s}".formatted(more));
  }

  private Set<String> take() {
    target.awaitActive("drill");
    Set<String> keys = target.scan("drill");
    target.delete("drill");
    return keys;
  }

  @Test
  void anyPartOfACopyRestoresToTheReportedTimeOrNamesWhatIsMissing() {
    Random random = new Random(1);
    Set<Integer> sizes = new TreeSet<>();
    for (int run = 0; run < 40; run++) {
      double lost = run * 0.005;
      copyIf(_ -> random.nextDouble() >= lost);
      // A restart discards the journals that were read from the previous copy.
      target.stopRegion();
      target.startRegion();
      ClientResponse response = restore("");
      if (!response.isOk()) {
        assertThat(response.body()).containsPattern("is missing .*partition|has no table orders");
        continue;
      }
      long millis =
          Instant.parse(response.body().replaceAll(".*as of (\\S+Z).*", "$1")).toEpochMilli();
      Set<String> keys = take();
      sizes.add(keys.size());
      for (int i = 0; i < written.size(); i++) {
        assertThat(keys.contains("a" + i)).isEqualTo(keys.contains("b" + i));
        if (Math.abs(written.get(i) - millis) > 300) {
          assertThat(keys.contains("a" + i))
              .as("item %d after %s", i, response)
              .isEqualTo(written.get(i) < millis);
        }
      }
    }
    assertThat(sizes).contains(60).hasSizeGreaterThan(3);
  }

  @Test
  void saysThatTheLastWritesAreLeftOut() {
    assertThat(restore("").body()).doesNotContain("WITHOUT");
    assertThat(take()).hasSize(60);
    long end = (written.getLast() + 1_000) * 1_000;
    copyIf(name -> !name.contains("/journal/") || journalMicros(name) < end);
    target.stopRegion();
    target.startRegion();

    assertThat(restore("").body()).contains("WITHOUT its later writes");
    assertThat(take()).hasSizeLessThan(60);
  }

  @Test
  void theLatestBackupOfAnOutdatedCopyNamesTheTimeOfItsCatalogue() {
    long endMillis = written.get(27);
    copyIf(name -> !name.contains("/journal/") || journalMicros(name) < endMillis * 1_000);

    String message = restore(",'Backup':'latest'").body();

    assertThat(message).contains("from backup noon", "the latest as of");
    assertThat(Instant.parse(message.replaceAll(".*as of (\\S+Z).*", "$1")).toEpochMilli())
        .isBetween(written.get(22), endMillis);
    assertThat(target.once("RestoreFromSource", "{'Source':'copy'}").body())
        .contains("table orders", "listed " + message.replaceAll(".*(as of \\S+Z).*", "$1"));
  }

  @Test
  void theListGivesEachTablesTimeAndMarksDamagedBackups() {
    String request = "{'Source':'copy'}";
    String time = restore(",'DryRun':true").body().replaceAll(".*(as of \\S+Z).*", "$1");
    assertThat(target.ok("RestoreFromSource", request).body())
        .contains("table orders: restorable " + time, "backup noon")
        .doesNotContain("DAMAGED");

    copyIf(name -> !name.startsWith("backups/"));

    assertThat(target.ok("RestoreFromSource", request).body())
        .containsPattern("backup noon .*: DAMAGED, because the archive is missing backups/");
  }

  @Test
  void aMissingFirstWriteDoesNotHideTheIdleTimeBeforeIt() {
    long first = written.getFirst() * 1_000;
    copyIf(name ->
        !name.contains("/snapshots/")
            && !(name.contains("/journal/")
                && Math.abs(journalMicros(name) - first - 500_000) < 600_000));
    assertThat(restore("").body()).contains("because the source is missing the log");
    assertThat(take()).isEmpty();
  }

  @Test
  void aRestoreOnlyReadsAndNeedsTheKeyAndAllObjects() {
    assertThat(restore(",'Backup':'noon'").body()).contains("from backup noon", "the latest as of");
    assertThat(take()).hasSize(26);
    assertThat(restore(",'At':" + BigDecimal.valueOf(written.get(4) + 250, 3)).isOk()).isTrue();
    assertThat(take()).hasSize(10);
    assertThat(restore(",'At':" + (written.getLast() / 1_000 + 60)).body())
        .contains("the nearest earlier time is");
    target.sleep(10 * SECOND);
    assertThat(copy.puts).isZero();
    assertThat(copy.names("")).isEqualTo(original.names(""));
    copyIf(name -> !name.startsWith("backups/"));
    assertThat(restore(",'Backup':'latest'").body()).contains("is missing backups/");
    sourceKeys = EncryptionKeys.NONE;
    assertThat(restore("").body()).contains("encrypted with key " + TestKeys.key(1).id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'Backup':'latest'"})
  void itFailsIfTheSourceDeletesAnObjectMeanwhile(String more) {
    target.ok("SetJobPace", "{'Pace':'paused','Seconds':5}");
    assertThat(restore(more).isOk()).isTrue();
    copyIf(_ -> false);
    target.sleep(30 * SECOND);
    target.until(
        "ListJobs", "{}", jobs -> jobs.body().matches(".*\"failed\".*the source is incomplete.*"));
    target.until("ListTables", "{}", tables -> !tables.body().contains("drill"));
  }

  @Test
  void itFailsIfTheSourceRecordsAGapMeanwhile() {
    target.ok("SetJobPace", "{'Pace':'paused','Seconds':5}");
    String timeline = copy.names("regions/").getFirst().split("/", -1)[1];
    long micros = Objects.requireNonNull(restore("").as(RestoreReport.class).time()) * 1_000_000;
    copy.objects.put(
        "regions/%s/gaps/%016x-%016x-%016x-%016x"
            .formatted(timeline, Long.MAX_VALUE, 0, micros - 1, micros + 1),
        new byte[0]);
    // A restart discards what was read from the source before.
    target.stopRegion();
    target.startRegion();

    target.until(
        "ListJobs", "{}", jobs -> jobs.body().matches(".*\"failed\".*clock was set back.*"));
    target.until("ListTables", "{}", tables -> !tables.body().contains("drill"));
    assertThat(target.ok("DescribeArchive", "{}").body()).doesNotContain("clock was set back");
  }

  private static long journalMicros(String name) {
    return Long.parseLong(name.replaceAll(".*/|-.*", ""), 16);
  }
}
