package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedKinesis;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.List;
import java.util.random.RandomGenerator;

/// Changes and breaks a region using the documented procedures, and trusts the health that any
/// process reports.
///
/// It checks that a healthy region survives the loss of any one zone: as soon as a process reports
/// the region healthy, it stops a zone and checks the [Witness].
final class Operator {
  /// The duration of a fault that the region cannot repair on its own.
  private static final long FAULT_NANOS = 3 * Calls.SECOND;

  final Administration admin;
  private final Calls calls;
  private final ZonedRegion region;
  private final Witness witness;
  private final RandomGenerator random;

  Operator(Calls calls, Witness witness) {
    this.calls = calls;
    this.region = calls.region;
    this.witness = witness;
    this.random = calls.simulator.stream("operator");
    this.admin = new Administration(calls, random);
  }

  /// Adds nodes in three zones to a single-node region, then decommissions the original node.
  void outgrowFounder() {
    ZonedNode founder = admin.anyNode();
    List.of("a", "b", "c").forEach(region::join);
    calls.await("the new nodes serve", region::serves);
    admin.retire(founder);
    loseZoneWhenHealthy();
  }

  /// Performs one random action and waits until the region is healthy again.
  void act() {
    ZonedNode node = admin.anyNode();
    switch (random.nextInt(9)) {
      case 0, 1 -> node.loseDisk();
      case 2 -> fillStore(node);
      case 3 -> node.losePower(CrashLoss.ARBITRARY, FAULT_NANOS);
      case 4 -> restartWhenSafe(node);
      case 5 -> admin.replace(node);
      case 6 -> admin.moveAround(node, Witness.TABLE);
      case 7 -> witness.split();
      default -> witness.checkBackup();
    }
    loseZoneWhenHealthy();
  }

  /// Splits, backs up and moves replicas while the releases are mixed. No zone is stopped, because
  /// the health of older nodes is only an estimate.
  void actAmidUpgrade() {
    calls.once("SetLogLevel", "{'Level':'warn'}");
    admin.tryOnce("SetSetting", "{'Name':'slow-request','Value':'1s'}");
    admin.tryOnce("ResetSetting", "{'Name':'tables-max'}");
    calls.once("ListSettings", "{}");
    admin.tryOnce(
        "EnableKinesisStreamingDestination",
        "{'TableName':'%s','StreamArn':'%s'}".formatted(Witness.TABLE, SimulatedKinesis.ARN));
    new SizeLimits(calls).checkOldImages();
    witness.split();
    witness.checkBackup();
    admin.tryOnce("VerifyArchive", "{}");
    admin.tryOnce("SnapshotArchive", "{}");
    admin.tryOnce("DescribeExpiredData", "{'Refresh':true}");
    admin.tryOnce("AdoptArchive", "{}");
    admin.tryOnce("StartBulkPutItems", BulkPuts.request(Witness.TABLE, "early", ""));
    admin.tryOnce("StartScrub", "{}");
    admin.tryOnce("DescribeSlowRequests", "{}");
    admin.tryOnce("InvitePeer", "{'Url':'https://local'}");
    ZonedNode node = admin.anyNode();
    switch (random.nextInt(3)) {
      case 0 -> node.loseDisk();
      case 1 -> admin.replace(node);
      default -> admin.moveAround(node, Witness.TABLE);
    }
    admin.awaitHealthy();
  }

  /// Prunes the archive, takes new snapshots and audits it. Nothing has damaged or copied it, so
  /// neither this audit nor an earlier one may have a finding.
  void checkArchive() {
    if (calls.okOr("ValidationException", "DescribeExpiredData", "{}").isOk()) {
      pruneArchive();
    }
    admin.tryOnce("AdoptArchive", "{}");
    String own = Calls.member(calls.ok("DescribeArchive", "{}"), "timeline");
    assertThat(calls.once("DeleteTimeline", "{'Timeline':'%s'}".formatted(own)).isOk())
        .as("the cluster offers to delete its own timeline")
        .isFalse();
    admin.request("SnapshotArchive", "snapshotsUpTo");
    admin.request("VerifyArchive", "auditsUpTo");
    assertThat(calls.ok("DescribeArchive", "{}").body()).contains("\"findings\":[]");
    assertThat(region.telemetry().probes().counts())
        .doesNotContainKeys(
            "archive.fault-audit", "archive.fault-timeline", "archive.fault-mismatch");
  }

  private void pruneArchive() {
    ExpiredData expired = new ExpiredData(calls);
    for (String id : ExpiredData.ids(expired.list(), "the history of")) {
      admin.tryOnce("KeepExpiredData", "{'Id':'%s'}".formatted(id));
      calls.okOr("ValidationException", "ReleaseExpiredData", "{'Id':'%s'}".formatted(id));
    }
    expired.prune(expired.list());
  }

  /// Reports a failed call through any process, and checks that every process shows it once.
  void checkAvailability() {
    ZonedNode first = calls.anyProcess();
    String report =
        "{'Id':'report','Observations':[{'Kind':'call','Operation':'GetItem','Table':'%s','Error':'Timeout','Micros':1}]}"
            .formatted(Witness.TABLE);
    calls.until(() -> first, "ReportObservations", report, ClientResponse::isOk);
    calls.once(first, "ReportObservations", report);
    calls.ok("TestAlarms", "{}");
    calls.ok("SetLogLevel", "{'Level':'debug'}");
    calls.ok("ListLogLevels", "{}");
    calls.okOr("ValidationException", "SetSetting", "{'Name':'latency-target','Value':'1s'}");
    calls.ok("ListSettings", "{}");
    calls.ok("ResetSetting", "{'Name':'latency-target'}");
    calls.ok("SilenceAlarm", "{'Alarm':'CanarySilent','Seconds':600}");
    for (ZonedNode process : region.nodes()) {
      calls.until(
          () -> process,
          "DescribeAvailability",
          Calls.named(Witness.TABLE),
          response ->
              response
                  .body()
                  .contains("\"source\":\"client\",\"access\":\"read\",\"requests\":1,"));
      calls.until(
          () -> process,
          "ListAlarms",
          "{}",
          response -> response.body().contains("\"alarm\":\"CanarySilent\""));
    }
    calls.ok("DescribeCanaries", "{}");
    calls.ok("DescribeTriggers", "{}");
    checkTestControlsAreRejected();
    calls.ok("DescribeSlowRequests", "{}");
    calls.until("DescribeActivity", "{}", response -> response.body().contains("\"processes\":"));
    calls.until(
        "DescribeHealth", "{}", response -> response.body().contains("\"state\":\"sound\""));
  }

  private void checkTestControlsAreRejected() {
    for (String operation :
        List.of(
            "Reset",
            "AddFault",
            "ListFaults",
            "ClearFaults",
            "CloseShards",
            "Save",
            "ListRequests",
            "ReportOutcome",
            "StartSweep",
            "CheckSweep",
            "BeginAction",
            "EndAction",
            "GetAdvice",
            "UseRole",
            "ContinueSweep")) {
      String body =
          switch (operation) {
            case "AddFault" -> "{'Kind':'error'}";
            case "CheckSweep", "ContinueSweep", "BeginAction", "EndAction" -> "{'SweepId':1}";
            case "CloseShards" -> "{'TableName':'any'}";
            default -> "{}";
          };
      assertThat(calls.okOr("ValidationException", operation, body).body())
          .contains("--test-controls");
    }
  }

  /// Fills a node's store. The node notices only when a write fails.
  private void fillStore(ZonedNode node) {
    node.machine().store().writeFailures(1);
    long deadline = calls.simulator.nowNanos() + FAULT_NANOS;
    calls.await("a write fails", () -> isStalled(node) || calls.simulator.nowNanos() > deadline);
    while (isStalled(node) && calls.simulator.nowNanos() < deadline) {
      assertThat(admin.verdict().state() == HealthVerdict.State.HEALTHY && isStalled(node))
          .as("the region was reported healthy, but node %d has a full store", node.number())
          .isFalse();
    }
    node.machine().store().writeFailures(0);
  }

  private static boolean isStalled(ZonedNode node) {
    StorageNode storage = node.storage();
    return storage != null && storage.peers().status(storage.self()).disks().stalled();
  }

  private void restartWhenSafe(ZonedNode node) {
    admin.awaitSafeToStop(node);
    admin.tryOnce("ReserveStop", "{'Node':%d,'Seconds':1}".formatted(node.number()));
    node.stop();
    witness.check();
    node.resume(false);
  }

  /// Stops a zone once the region is healthy, sometimes repeatedly. A zone may return with empty
  /// disks, as in a rolling replacement.
  private void loseZoneWhenHealthy() {
    do {
      loseZone(admin.awaitHealthy());
    } while (random.nextInt(3) == 0);
    admin.awaitHealthy();
  }

  private void loseZone(HealthVerdict verdict) {
    assertThat(verdict.tolerates()).isEqualTo(HealthVerdict.FailureDomain.ZONE);
    String zone = admin.anyNode().zone();
    List<ZonedNode> lost =
        region.nodes().stream().filter(node -> node.zone().equals(zone)).toList();
    lost.forEach(ZonedNode::stop);
    try {
      witness.check();
    } catch (AssertionError e) {
      throw new AssertionError(
          "the region was reported healthy, but without zone " + zone + ": " + e.getMessage(), e);
    }
    boolean withEmptyDisks = random.nextBoolean();
    lost.forEach(node -> node.resume(withEmptyDisks));
  }
}
