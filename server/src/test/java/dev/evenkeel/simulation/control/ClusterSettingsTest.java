package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ArchiveProgress;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.client.Responses;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks the effect of stored settings, and the comparison of the processes.
@Tag("extended")
@ExtendWith(Silence.class)
class ClusterSettingsTest {
  private final ZonedRegion region =
      ZonedRegion.growing(new Simulator(1), 3, LogOptions.DEFAULT.inMemory());
  private final Calls calls = new Calls(region);

  private final Map<ZonedNode, Opened> processes = new HashMap<>();

  private record Opened(Environment environment, Database database) {}

  ClusterSettingsTest() {
    region.whenOpened(
        (node, environment, database) -> processes.put(node, new Opened(environment, database)));
    region.partitions(1);
    region.partitionBytesMax(0);
    region.archiveAll(new MemoryObjectStore());
    region.scrubOptions(ZonedRegion.SCRUB.withInterval(Duration.ZERO));
  }

  @Test
  void everyProcessCreatesTablesWithTheStoredNumberOfPartitions() {
    region.join("");
    calls.startRegion();
    set("partitions", "3");

    for (ZonedNode process : region.nodes()) {
      String table = "table" + process.number();
      calls.until(() -> process, "CreateTable", Calls.creation(table, ""), ClientResponse::isOk);
      calls.awaitActive(table);
      assertThat(partitions(table)).isEqualTo(3);
    }
  }

  @Test
  void aStoredSizeLimitStartsSplits() {
    calls.startRegion();
    calls.create("tab");
    for (int i = 0; i < 15; i++) {
      calls.ok(
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'%d'},'v':{'S':'%s'}}}"
              .formatted(i, "x".repeat(100_000)));
    }
    calls.sleep(5 * SECOND);
    assertThat(partitions("tab")).isEqualTo(1);

    set("partition-max", "1MB");
    calls.sleep(5 * SECOND);

    assertThat(partitions("tab")).isGreaterThan(1);
  }

  @Test
  void scrubCyclesStartAndStop() {
    calls.startRegion();
    calls.create("tab");
    set("scrub-interval", "3s");
    calls.sleep(10 * SECOND);
    calls.ok("ResetSetting", "{'Name':'scrub-interval'}");
    calls.sleep(2 * SECOND);
    long cycles = scrubCycle();
    calls.sleep(10 * SECOND);

    assertThat(cycles).isGreaterThan(2);
    assertThat(scrubCycle()).isEqualTo(cycles);
  }

  @Test
  void leadersMoveToTheStoredZone() {
    calls.startRegion();
    calls.create("tab");

    for (ZonedNode node : region.nodes()) {
      set("leader-zones", node.zone());
      calls.untilOk("ListPartitions", Calls.named("tab"), "\"leader\":" + node.number());
    }
    assertThat(calls.once("SetSetting", "{'Name':'leader-zones','Value':'x'}").body())
        .contains("but the zones are a, b, c");
  }

  @Test
  void uploadsFollowTheStoredInterval() {
    List<ArchiveProgress> uploads = new ArrayList<>();
    region.whenReceived(message -> {
      if (message instanceof ArchiveProgress progress) {
        uploads.add(progress);
      }
      return message;
    });
    calls.startRegion();
    calls.create("tab");

    set("archive-interval", "300");
    calls.sleep(10 * SECOND);
    uploads.clear();
    calls.sleep(10 * SECOND);
    assertThat(uploads).isEmpty();

    set("archive-interval", "1");
    calls.sleep(3 * SECOND);
    assertThat(uploads).hasSizeGreaterThan(3).allMatch(each -> each.intervalMillis() == 1_000);
  }

  @Test
  void availabilityReportsFollowTheStoredValues() {
    calls.startRegion();
    set("availability-target", "95");
    set("availability-days", "7");

    for (ZonedNode process : region.nodes()) {
      assertThat(calls.once(process, "DescribeAvailability", "{}").body())
          .contains("\"target\":95.0000", "\"history\":\"on\"");
    }
  }

  /// Records the alarms that it accepts, as `host name`.
  private record Receiver(URI url, Set<String> received) implements AlarmReceiver {
    @Override
    public void send(List<Alarm> alarms) {
      alarms.forEach(alarm -> received.add(url.getHost() + " " + alarm.symptom().name()));
    }
  }

  @Test
  void alarmsFollowTheStoredReceiversWithoutARestart() {
    Set<String> received = new TreeSet<>();
    region.receiverAt = url -> new Receiver(url, received);
    calls.startRegion();
    set("alertmanager", "http://old.test");
    set("alarm-webhook", "http://hook.test/secret");
    region.machines().getLast().store().full(true);
    calls.create("tab");
    calls.sleep(60 * SECOND);
    calls.await(() -> received.containsAll(List.of("old.test DiskFull", "hook.test DiskFull")));

    set("alertmanager", "http://first.test, http://second.test");
    calls.sleep(3 * SECOND);
    assertThat(received).contains("first.test DiskFull", "second.test DiskFull");

    set("alertmanager", "http://second.test");
    set("alarm-webhook", "");
    received.clear();
    region.machines().getLast().store().full(false);
    calls.await(() -> !received.isEmpty());
    calls.sleep(5 * SECOND);
    assertThat(received).allMatch(each -> each.startsWith("second.test"));
  }

  @Test
  void receiversAreStoredOnlyAfterTheUpgradeIsFinalized() {
    region.nodes().forEach(node -> node.runVersion(Feature.OLDEST));
    calls.startRegion();
    region.nodes().forEach(node -> node.runVersion(Feature.NEWEST));
    calls.stopRegion();
    calls.startRegion();

    set("tables-max", "9");
    assertThat(calls.once("SetSetting", "{'Name':'alertmanager','Value':'http://a.test'}").body())
        .contains("evenkeel upgrade finalize");
    calls.ok("FinalizeUpgrade", "{}");
    set("alertmanager", "http://a.test");
  }

  @Test
  void everyProcessNamesARouterWithAnotherKeyAndANodeThatIsDown() {
    ZonedNode router = region.join("");
    ZonedNode otherRouter = region.join("");
    EncryptionKey first = TestKeys.key(1);
    EncryptionKey second = TestKeys.key(2);
    EncryptionKeys both = EncryptionKeys.NONE.plus(first).plus(second);
    region.encryption = node -> () -> both.activating(node == router.number() ? second : first);
    calls.startRegion();
    calls.sleep(2 * SECOND);
    List<StatusReport.Difference> differences =
        List.of(
            new StatusReport.Difference(
                "active-encryption-key", List.of("router " + router.number())));

    for (ZonedNode process : region.nodes()) {
      assertThat(compare(process)).isEqualTo(new StatusReport.Settings(5, List.of(), differences));
    }
    List.copyOf(region.nodes()).get(1).stop();
    calls.sleep(5 * SECOND);
    assertThat(compare(otherRouter))
        .isEqualTo(new StatusReport.Settings(4, List.of("node 2"), differences));
  }

  private StatusReport.Settings compare(ZonedNode process) {
    List<StatusReport.Settings> result = new ArrayList<>();
    Opened opened = Objects.requireNonNull(processes.get(process));
    opened.environment.tasks().fork("status", () -> result.add(opened.database.compareSettings()));
    calls.await(() -> !result.isEmpty());
    return result.getFirst();
  }

  /// Stores a value, and waits the time in which every process must apply it.
  private void set(String name, String value) {
    calls.ok("SetSetting", "{'Name':'%s','Value':'%s'}".formatted(name, value));
    calls.sleep(2 * SECOND);
  }

  private long scrubCycle() {
    return Responses.number(
        Responses.members(calls.ok("DescribeScrub", "{}").json().get("cycle")).get("number"));
  }

  private int partitions(String table) {
    return Calls.members(calls.ok("ListPartitions", Calls.named(table)), "partition").size();
  }
}
