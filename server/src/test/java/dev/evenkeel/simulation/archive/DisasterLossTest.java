package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.replication.storagenode.ArchiveBacklog;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Compares the loss that `/status` announces with what a restore of the region then loses.
@ExtendWith(Silence.class)
@Tag("extended")
class DisasterLossTest {
  private static final HealthVerdict HEALTHY =
      new HealthVerdict(
          HealthVerdict.State.HEALTHY,
          HealthVerdict.FailureDomain.ZONE,
          List.of(),
          new TreeMap<>());

  /// In a healthy cluster, the figure rises to nine seconds in each archive interval.
  private static final int HEALTHY_SECONDS_MAX = 9;

  private final ObservedObjects archive = new ObservedObjects();
  private final Calls calls = new Calls(ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG));

  /// When each write was acknowledged, by key.
  private final Map<String, Long> acknowledged = new HashMap<>();

  private int keys;

  private void start(Consumer<ZonedRegion> setup) {
    calls.region.partitions(3);
    calls.region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    calls.region.archiveAll(archive);
    calls.region.archiveOptions(ArchiveOptions.DEFAULT);
    calls.region.addRouter();
    setup.accept(calls.region);
    calls.startRegion();
    calls.create("tab", "");
    write(12);
  }

  private ZonedNode process(int number) {
    return List.copyOf(calls.region.nodes()).get(number - 1);
  }

  /// Logs more than the replicas retain for the archive.
  private void overflowBacklog() {
    String filler =
        "{'TableName':'tab','Item':{'p':{'S':'filler'},'v':{'S':'%s'}}}"
            .formatted("x".repeat(20_000));
    for (int i = 0; i < 400; i++) {
      calls.ok("PutItem", filler);
    }
  }

  /// Writes five items per second through the router.
  private void write(int seconds) {
    for (int i = 0; i < 5 * seconds; i++) {
      String key = "k" + keys++;
      calls.send(
          process(4),
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'%s'}}}".formatted(key),
          response -> {
            if (response.isOk()) {
              acknowledged.put(key, calls.simulator.nowNanos());
            }
          });
      calls.sleep(SECOND / 5);
    }
  }

  private void leadFrom(int node) {
    Calls.members(calls.ok("ListPartitions", Calls.named("tab")), "partition")
        .forEach(partition ->
            calls.once(
                process(4),
                "TransferPartition",
                "{'Partition':'%s','To':%d}".formatted(partition, node)));
  }

  private void restart(ZonedNode node) {
    node.stop();
    node.resume(false);
    calls.await("the node serves", node::serves);
  }

  private String status(ZonedNode node) {
    Database database = Objects.requireNonNull(node.machine().service());
    return database.status("local", calls.region.zones()).summaryJson(HEALTHY);
  }

  private List<String> statuses() {
    return calls.region.nodes().stream().filter(ZonedNode::serves).map(this::status).toList();
  }

  /// Returns the figure of each process that has one.
  private List<Long> announced() {
    return statuses().stream()
        .flatMap(each -> Pattern.compile("\"lossSeconds\":(\\d+)").matcher(each).results())
        .map(match -> Long.parseLong(match.group(1)))
        .toList();
  }

  @Test
  void aNewEmptyClusterHasABoundAfterItsFirstUploads() {
    calls.region.archiveAll(archive);
    calls.region.archiveOptions(ArchiveOptions.DEFAULT);
    calls.startRegion();

    calls.sleep(HEALTHY_SECONDS_MAX * SECOND);

    assertThat(announced()).hasSize(3);
  }

  /// Loses all nodes, and checks that no process has announced less than the restore loses.
  ///
  /// @return the seconds since the earliest lost write was acknowledged
  private double assertHonest(int announcedMax) {
    List<Long> announced = announced();
    long now = calls.simulator.nowNanos();
    calls.region.nodes().forEach(ZonedNode::stop);
    archive.isUnreachable = false;
    archive.rejected = null;
    archive.onRequest = () -> {};
    Calls next = new Calls(calls.region.namesake());
    next.region.archiveAll(archive);
    next.startRegion();
    next.ok("RestoreRegion", "{}");
    next.awaitActive("tab");
    Set<String> restored = next.scan("tab");
    double lost =
        acknowledged.entrySet().stream()
            .filter(each -> !restored.contains(each.getKey()))
            .mapToDouble(each -> (double) (now - each.getValue()) / SECOND)
            .max()
            .orElse(0);
    // A simulated clock may run 5% slow.
    assertThat(announced)
        .isNotEmpty()
        .allSatisfy(
            each -> assertThat((double) each).isBetween(0.95 * lost, (double) announcedMax));
    return lost;
  }

  @Test
  void everyProcessOfAHealthyClusterAnnouncesAboutOneInterval() {
    start(_ -> {});
    for (int i = 0; i < 12; i++) {
      if (i == 2) {
        calls.create("new", "");
      } else if (i == 4) {
        calls.ok("SplitPartition", Calls.named("tab"));
      }
      write(1);
      assertThat(announced()).hasSize(4).allMatch(seconds -> seconds <= 12);
    }
    assertThat(statuses()).allMatch(each -> each.contains("\"archiveImpaired\":false"));
    assertHonest(HEALTHY_SECONDS_MAX);
  }

  @Test
  void restartDuringAnOutageDoesNotResetTheFigure() {
    start(_ -> {});
    archive.isUnreachable = true;
    write(20);
    restart(process(1));
    write(10);

    assertThat(status(process(1))).contains("\"loss\":\"unknown\",\"archiveImpaired\":true");
    assertThat(assertHonest(45)).isGreaterThan(29);
  }

  @Test
  void archiveThatHangsWithoutAnErrorIsAProblem() {
    start(_ -> {});
    archive.delay(calls.simulator, ".*", 3_600 * SECOND);
    write(62);

    assertThat(statuses())
        .allSatisfy(each ->
            assertThat(each)
                .contains("\"archiveImpaired\":true", "a disaster would lose up to 1 minute"));
    assertThat(assertHonest(70)).isGreaterThan(61);
  }

  @Test
  void leaderWithAWrongArchiveConfirmsNothing() {
    start(_ -> {});
    process(1).guards().useArchive("typo", new ObservedObjects());
    restart(process(1));
    leadFrom(1);
    write(12);

    assertThat(calls.ok("DescribeArchive", "{}").body()).containsPattern("warnings.*node 1");
    assertThat(assertHonest(30)).isGreaterThan(10);
  }

  @Test
  void leaderThatCannotWriteConfirmsNothing() {
    start(_ -> {});
    leadFrom(2);
    archive.rejected = "journal/0000000000000002/";
    write(14);

    assertThat(statuses()).allMatch(each -> each.contains("\"archiveImpaired\":true"));
    assertThat(assertHonest(22)).isGreaterThan(13);
  }

  /// The lag in the nodes' reports is low here, because the unreachable leader's report is missing.
  @Test
  void unreachableLeaderCountsUntilItsSuccessorHasArchived() {
    start(_ -> {});
    leadFrom(2);
    archive.rejected = "journal/0000000000000002/";
    write(8);
    calls.region.network().isolate(2);
    calls.region.network().breakConnections(2, 4);
    calls.sleep(SECOND / 5);

    assertThat(assertHonest(17)).isGreaterThan(6);
  }

  @Test
  void figureRecoversAfterALeaderIsLost() {
    start(_ -> {});
    leadFrom(2);
    process(2).stop();
    write(20);

    assertHonest(HEALTHY_SECONDS_MAX);
  }

  @Test
  void gapHasNoBoundUntilASnapshotEndsIt() {
    start(region ->
        region.storage(region.storage().withArchiveBacklog(new ArchiveBacklog(6, false))));
    archive.isUnreachable = true;
    write(5);
    overflowBacklog();
    archive.rejected = "/pairs/";
    archive.isUnreachable = false;
    write(40);
    assertThat(calls.region.telemetry().probes().count("archive.fault-gap")).isPositive();
    assertThat(statuses()).allMatch(each -> each.contains("\"loss\":\"unknown\""));

    archive.rejected = null;
    write(40);
    assertHonest(HEALTHY_SECONDS_MAX);
  }

  @Test
  void archiveThatCoversOnlyRecoverableTablesSavesNothing() {
    start(region -> region.archiveOptions(ArchiveOptions.DEFAULT.recoverableTablesOnly()));
    calls.recovery("tab", true);
    write(12);

    assertThat(statuses()).hasSize(4).allMatch(each -> each.contains("\"loss\":\"everything\""));
    calls.stopRegion();
    Calls next = new Calls(calls.region.namesake());
    next.region.archiveAll(archive);
    next.startRegion();
    assertThat(next.once(next.anyProcess(), "RestoreRegion", "{}").isOk()).isFalse();
  }

  @Test
  void onlyACompleteAndIntactBackupOfTheSameTableIsGood() {
    String none = "\"missing\":1,\"tables\":[{\"table\":\"tab\"}]";
    start(_ -> {});
    calls.create("unscheduled", "");
    archive.rejected = "backups/";
    calls.ok(
        "PutBackupSchedule",
        "{'Name':'daily','Tables':['tab'],'Cron':'0 3 * * ? *','KeepSeconds':999999}");
    awaitEverywhere(none);

    archive.rejected = null;
    awaitEverywhere("\"missing\":0,\"tables\":[{\"table\":\"tab\",\"created\":");
    calls.sleep(30 * SECOND);
    assertThat(status(process(4))).containsPattern("Z\",\"ageSeconds\":[3-9]\\d}]");

    String object = archive.names("backups/").getFirst();
    archive.flip(object);
    calls.ok("VerifyArchive", "{}");
    awaitEverywhere(none);

    archive.flip(object);
    calls.ok("VerifyArchive", "{}");
    awaitEverywhere("\"missing\":0");
    calls.delete("tab");
    calls.create("tab", "");
    awaitEverywhere(none);
  }

  private void awaitEverywhere(String text) {
    for (int i = 0; i < 60 && !statuses().stream().allMatch(each -> each.contains(text)); i++) {
      calls.sleep(SECOND);
    }
    assertThat(statuses()).hasSize(4).allSatisfy(each -> assertThat(each).contains(text));
  }
}
