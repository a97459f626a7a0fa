package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.function.Consumer;

/// Three nodes and a router that archive everything, with a table `tab` that has point-in-time
/// recovery. Two regions with the same seed are copies of each other until they are used
/// differently.
final class ArchivedRegion {
  final ObservedObjects archive = new ObservedObjects();
  final Calls calls;

  ArchivedRegion(long seed) {
    this(seed, _ -> {});
  }

  ArchivedRegion(long seed, Consumer<ZonedRegion> before) {
    calls =
        Calls.start(
            seed,
            3,
            2,
            region -> {
              region.archiveAll(archive);
              region.addRouter();
              before.accept(region);
            });
    calls.create("tab");
    calls.recovery("tab", true);
    put("first", 10);
  }

  /// Writes items, and waits until they are archived.
  void put(String prefix, int count) {
    for (int i = 0; i < count; i++) {
      calls.ok(
          "PutItem",
          "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%s-%d\"}}}".formatted(prefix, i));
    }
    calls.sleep(5 * SECOND);
  }

  /// Returns a recent time, by which all items were written.
  long now() {
    return calls.seconds() - 2;
  }

  void stop() {
    calls.region.nodes().forEach(ZonedNode::stop);
  }

  void start() {
    calls.region.nodes().forEach(node -> node.resume(false));
    calls.await(calls.region::serves);
  }

  /// Restores the table to the latest time, which must yield its current items.
  void assertRestoresLatest(String copy) {
    calls.ok(
        "RestoreTableToPointInTime",
        "{\"SourceTableName\":\"tab\",\"TargetTableName\":\"%s\",\"UseLatestRestorableTime\":true}"
            .formatted(copy));
    calls.awaitActive(copy);
    assertThat(calls.items(copy)).isEqualTo(calls.items("tab"));
  }

  /// Creates a backup and returns its ARN as a JSON member.
  String backUp() {
    String arn =
        calls
            .ok("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"monday\"}")
            .body()
            .replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "$1");
    calls.untilOk("DescribeBackup", "{" + arn + "}", "AVAILABLE");
    return arn;
  }

  /// Waits until the archive's status contains the text.
  void awaitStatus(String text) {
    calls.untilOk("DescribeArchive", "{}", text);
  }

  /// Audits the whole archive, and returns its status.
  String verify() {
    awaitRequest("VerifyArchive", "auditsUpTo");
    return calls.ok("DescribeArchive", "{}").body();
  }

  void snapshot() {
    awaitRequest("SnapshotArchive", "snapshotsUpTo");
  }

  private void awaitRequest(String operation, String progress) {
    long request = calls.ok(operation, "{}").integer("request");
    while (calls.ok("DescribeArchive", "{}").integer(progress) < request) {
      assertThat(calls.simulator.nowNanos())
          .as("the time in %s", operation)
          .isLessThan(600 * SECOND);
      calls.sleep(SECOND / 10);
    }
  }

  long faults(String kind) {
    return calls.region.telemetry().probes().count("archive.fault-" + kind);
  }
}
