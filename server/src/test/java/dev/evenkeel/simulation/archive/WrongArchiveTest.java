package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedFork;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a process whose archive is not its cluster's costs no backup and no restorable time,
/// and that a cluster can still change its archive on purpose.
@ExtendWith(Silence.class)
@Tag("extended")
class WrongArchiveTest {
  private static final String FOREIGN = "archive is not the cluster's";
  private static final String COPY = "archive is only a copy of the cluster's";
  private static final String HEALTHY = "\"problem\":\"\"";
  private static final String CLEAN = "\"findings\":[]";

  private final ObservedObjects other = new ObservedObjects();
  private ArchivedRegion region = new ArchivedRegion(1);

  private Calls calls() {
    return region.calls;
  }

  private List<ZonedNode> processes() {
    return List.copyOf(calls().region.nodes());
  }

  private void restart(ZonedNode node, String setting, @Nullable ObjectStore archive) {
    node.stopGracefully();
    calls().await(() -> !node.machine().isUp());
    node.guards().useArchive(setting, archive);
    node.resume(false);
    calls().await(calls().region::serves);
    calls().sleep(2 * SECOND);
  }

  private void restartAllAtOnce(String setting, ObjectStore archive) {
    region.stop();
    processes().forEach(node -> node.guards().useArchive(setting, archive));
    processes().forEach(node -> node.resume(false));
    SimulatedFork.run(calls(), ForkNotice.Way.MOVED);
  }

  /// Makes a node the system leader and the leader of the table, and writes items.
  private void writeThrough(ZonedNode node, String prefix) {
    String request = "{\"Partition\":\"%s\",\"To\":" + node.number() + "}";
    calls().once("TransferPartition", request.formatted("1"));
    Calls.members(calls().ok("ListPartitions", "{\"TableName\":\"tab\"}"), "partition")
        .forEach(partition -> calls().once("TransferPartition", request.formatted(partition)));
    region.put(prefix, 30);
  }

  private String timeline() {
    return Calls.member(calls().ok("DescribeArchive", "{}"), "timeline");
  }

  /// A state of the table, and a time at which it had that state.
  private record State(long seconds, String items) {}

  private State state() {
    return new State(region.now(), calls().items("tab"));
  }

  private void assertRestores(State state) {
    calls().restore("tab", "at-" + state.seconds, state.seconds);
    assertThat(calls().items("at-" + state.seconds)).isEqualTo(state.items);
  }

  private void assertRestores(String backup, State state) {
    calls().ok("RestoreTableFromBackup", "{" + backup + ",\"TargetTableName\":\"saved\"}");
    calls().awaitActive("saved");
    assertThat(calls().items("saved")).isEqualTo(state.items);
  }

  private void assertRestoresRegion(ObjectStore archive) {
    String items = calls().items("tab");
    region.stop();
    Calls restored = Calls.start(2, 3, 2, each -> each.archiveAll(archive));
    restored.ok("RestoreRegion", "{}");
    restored.awaitActive("tab");
    assertThat(restored.items("tab")).isEqualTo(items);
  }

  private void assertNothingWasLost() {
    assertThat(region.verify()).contains(CLEAN, HEALTHY);
    assertThat(List.of("audit", "gap", "hole", "timeline")).allMatch(it -> region.faults(it) == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty prefix", "empty mount point", "other cluster", "copy"})
  void leaderWithAWrongArchiveLeavesNoHole(String mistake) {
    State first = state();
    String backup = region.backUp();
    if (mistake.equals("copy")) {
      region.archive.copyTo(other.objects);
    } else if (mistake.equals("other cluster")) {
      new ArchivedRegion(3).archive.copyTo(other.objects);
    }
    List<String> before = other.names("");
    ZonedNode node = processes().getFirst();

    restart(node, mistake.equals("empty mount point") ? "" : "typo", other);
    writeThrough(node, "during");
    State during = state();
    calls().ok("VerifyArchive", "{}");
    calls().sleep(20 * SECOND);
    String status = calls().ok("DescribeArchive", "{}").body();
    restart(node, "", null);
    region.put("after", 5);

    assertRestores(during);
    assertRestores(backup, first);
    assertNothingWasLost();
    assertRestoresRegion(region.archive.objects);
    assertThat(other.names("")).isEqualTo(before);
    assertThat(status).contains(mistake.equals("copy") ? COPY : FOREIGN, "--archive", "(node 1)");
  }

  @Test
  void backupWaitsForALeaderWithAWrongArchive() {
    ZonedNode node = processes().getFirst();
    restart(node, "typo", other);
    writeThrough(node, "during");
    State during = state();
    String backup =
        "\"BackupArn\":\"%s\""
            .formatted(
                Calls.member(
                    calls().ok("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"one\"}"),
                    "BackupArn"));
    calls().sleep(5 * SECOND);
    restart(node, "", null);

    calls().untilOk("DescribeBackup", "{" + backup + "}", "AVAILABLE");
    assertRestores(backup, during);
  }

  @Test
  void nodeThatIsNewCannotBringItsOwnArchive() {
    ZonedNode node = processes().getFirst();
    node.guards().useArchive("typo", other);
    node.loseDisk();
    calls().sleep(20 * SECOND);
    writeThrough(node, "during");
    region.awaitStatus(FOREIGN);
    restart(node, "", null);

    assertRestoresRegion(region.archive.objects);
    assertThat(other.names("")).isEmpty();
  }

  @Test
  void newClusterUsesTheArchiveOfMostNodes() {
    region =
        new ArchivedRegion(
            1, each -> each.nodes().iterator().next().guards().useArchive("typo", other));

    region.awaitStatus("(node 1)");
    restart(processes().getFirst(), "", null);
    region.put("after", 5);

    assertNothingWasLost();
    assertRestoresRegion(region.archive.objects);
    assertThat(other.names("")).isEmpty();
  }

  @Test
  void routerWithAWrongArchiveIsReported() {
    ZonedNode router = processes().getLast();

    restart(router, "typo", other);

    region.awaitStatus(FOREIGN);
    region.awaitStatus("(node " + router.number() + ")");
    assertThat(calls().once(router, "RestoreRegion", "{}").body()).contains(FOREIGN);
    assertThat(calls().once(router, "AdoptArchive", "{}").body()).contains("[1, 2, 3]");
    assertThat(other.names("")).isEmpty();
  }

  @Test
  void directoryThatIsUnmountedEverywhereIsAnOutage() {
    State first = state();
    String backup = region.backUp();
    MemoryObjectStore mounted = region.archive.objects;

    region.archive.objects = new MemoryObjectStore();
    calls().ok("VerifyArchive", "{}");
    region.put("running", 30);
    State running = state();
    region.stop();
    region.start();
    region.put("restarted", 30);
    State restarted = state();
    region.archive.objects = mounted;
    region.put("after", 5);

    assertRestores(running);
    assertRestores(restarted);
    assertRestores(backup, first);
    assertNothingWasLost();
  }

  @Test
  void typoThatIsRolledOutToAllNodesIsAnOutage() {
    processes().forEach(node -> restart(node, "typo", other));
    region.put("during", 30);
    region.stop();
    region.start();
    region.put("restarted", 5);
    State during = state();
    processes().forEach(node -> restart(node, "", null));

    assertRestores(during);
    assertNothingWasLost();
    assertThat(other.names("")).isEmpty();
  }

  @Test
  void nodeWithACopyIsOutvotedAfterAPowerFailure() {
    region.archive.copyTo(other.objects);
    ZonedNode node = processes().getFirst();
    region.stop();
    node.guards().useArchive("typo", other);
    region.start();
    writeThrough(node, "during");
    State during = state();
    region.awaitStatus(COPY);
    restart(node, "", null);

    assertRestores(during);
    assertNothingWasLost();
  }

  @Test
  void moveToACopyKeepsBackupsAndHistory() {
    region.archive.copyTo(other.objects);
    region.put("second", 10);
    State second = state();
    String backup = region.backUp();
    String timeline = timeline();

    for (ZonedNode node : processes()) {
      restart(node, "new", other);
      writeThrough(node, "moved-" + node.number());
    }
    State during = state();
    region.awaitStatus(COPY);
    region.archive.copyTo(other.objects);
    region.archive.isUnreachable = true;
    calls().ok("AdoptArchive", "{}");
    region.put("after", 5);

    assertThat(timeline()).isEqualTo(timeline);
    assertRestores(second);
    assertRestores(during);
    assertRestores(backup, second);
    assertNothingWasLost();
    region.archive.isUnreachable = false;
    restart(processes().getFirst(), "", null);
    region.awaitStatus(FOREIGN);
    assertRestoresRegion(other.objects);
  }

  @Test
  void moveToAnEmptyArchiveStartsATimeline() {
    String timeline = timeline();
    processes().forEach(node -> restart(node, "new", other));

    calls().ok("AdoptArchive", "{}");
    region.put("after", 5);

    assertThat(timeline()).isNotEqualTo(timeline);
    region.awaitStatus("an archive without its history");
    assertThat(region.verify()).contains(CLEAN);
    assertRestoresRegion(other.objects);
  }

  /// This is what a clone and the procedure for a lost key do.
  @Test
  void clusterThatStartsWithAnEmptyArchiveAdoptsIt() {
    String backup = region.backUp();

    restartAllAtOnce("new", other);
    region.put("after", 5);

    calls().untilOk("DescribeBackup", "{" + backup + "}", "DAMAGED");
    region.assertRestoresLatest("restored");
    assertRestoresRegion(other.objects);
  }

  @Test
  void clusterThatStartsWithTheArchiveOfAnotherWaits() {
    new ArchivedRegion(3).archive.copyTo(other.objects);
    List<String> before = other.names("");

    restartAllAtOnce("typo", other);
    region.put("during", 30);
    State during = state();
    region.awaitStatus(FOREIGN);
    restartAllAtOnce("", region.archive);
    region.put("after", 5);

    assertRestores(during);
    assertThat(other.names("")).isEqualTo(before);
  }
}
