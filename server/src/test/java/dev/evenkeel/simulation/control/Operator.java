package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.node.Database;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Changes and breaks a region using the documented procedures, and trusts the health that any
/// process reports.
///
/// It checks that a healthy region survives the loss of any one zone: as soon as a process reports
/// the region healthy, it stops a zone and checks the [Witness].
final class Operator {
  /// The duration of a fault that the region cannot repair on its own.
  private static final long FAULT_NANOS = 3 * Calls.SECOND;

  private final Calls calls;
  private final ZonedRegion region;
  private final Witness witness;
  private final RandomGenerator random;

  Operator(Calls calls, Witness witness) {
    this.calls = calls;
    this.region = calls.region;
    this.witness = witness;
    this.random = calls.simulator.stream("operator");
  }

  /// Adds nodes in three zones to a single-node region, then decommissions the original node.
  void outgrowFounder() {
    ZonedNode founder = anyNode();
    List.of("a", "b", "c").forEach(region::join);
    calls.await("the new nodes serve", region::serves);
    retire(founder);
    loseZoneWhenHealthy();
  }

  /// Performs one random action and waits until the region is healthy again.
  void act() {
    ZonedNode node = anyNode();
    switch (random.nextInt(9)) {
      case 0, 1 -> node.loseDisk();
      case 2 -> fillStore(node);
      case 3 -> node.losePower(CrashLoss.ARBITRARY, FAULT_NANOS);
      case 4 -> restartWhenSafe(node);
      case 5 -> replace(node);
      case 6 -> moveAround(node);
      case 7 -> witness.split();
      default -> witness.checkBackup();
    }
    loseZoneWhenHealthy();
  }

  /// Splits, backs up and moves replicas while the releases are mixed. No zone is stopped, because
  /// the health of older nodes is only an estimate.
  void actAmidUpgrade() {
    witness.split();
    witness.checkBackup();
    tryOnce("VerifyArchive", "{}");
    tryOnce("SnapshotArchive", "{}");
    tryOnce("StartScrub", "{}");
    tryOnce("InvitePeer", "{'Url':'https://local'}");
    ZonedNode node = anyNode();
    switch (random.nextInt(3)) {
      case 0 -> node.loseDisk();
      case 1 -> replace(node);
      default -> moveAround(node);
    }
    awaitHealthy();
  }

  /// Takes new snapshots and audits the archive. Nothing has damaged or copied it, so neither this
  /// audit nor an earlier one may have a finding.
  void checkArchive() {
    request("SnapshotArchive", "snapshotsUpTo");
    request("VerifyArchive", "auditsUpTo");
    assertThat(calls.ok("DescribeArchive", "{}").body()).contains("\"findings\":[]");
    assertThat(region.telemetry().probes().counts())
        .doesNotContainKeys(
            "archive.fault-audit", "archive.fault-timeline", "archive.fault-mismatch");
  }

  /// Scrubs everything until every check has been conclusive. Any finding fails the run.
  void scrub() {
    long deadline = calls.simulator.nowNanos() + 2 * Calls.TIMEOUT;
    String request;
    do {
      calls.ok("StartScrub", "{}");
      calls.until(
          "DescribeScrub",
          "{}",
          response -> response.isOk() && requestOf(response).contains("\"running\":false"));
      request = requestOf(calls.ok("DescribeScrub", "{}"));
      assertThat(calls.simulator.nowNanos())
          .as("scrub stays inconclusive: %s", request)
          .isLessThan(deadline);
    } while (!request.contains("\"notCompared\":0,")
        || !request.contains("\"unverifiedFiles\":[]"));
    tryOnce("RepairPartition", "{'Partition':'1','From':'archive'}");
  }

  /// Reports a failed call through any process, and checks that every process shows it once.
  void checkAvailability() {
    ZonedNode first = calls.anyProcess();
    String report =
        "{'Id':'report','Observations':[{'Kind':'call','Operation':'GetItem','Table':'%s','Error':'Timeout','Micros':1}]}"
            .formatted(Witness.TABLE);
    calls.until(() -> first, "ReportObservations", report, ClientResponse::isOk);
    calls.once(first, "ReportObservations", report);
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
    calls.until("DescribeActivity", "{}", response -> response.body().contains("\"processes\":"));
    calls.until(
        "DescribeHealth", "{}", response -> response.body().contains("\"state\":\"sound\""));
  }

  private static String requestOf(ClientResponse status) {
    return status.body().substring(status.body().indexOf("\"request\":"));
  }

  private void request(String operation, String progress) {
    long request = calls.ok(operation, "{}").integer("request");
    calls.until(
        "DescribeArchive",
        "{}",
        response -> response.isOk() && response.integer(progress) >= request);
  }

  private ZonedNode anyNode() {
    List<ZonedNode> nodes = region.nodes().stream().filter(node -> !node.zone().isEmpty()).toList();
    return nodes.get(random.nextInt(nodes.size()));
  }

  /// Fills a node's store. The node notices only when a write fails.
  private void fillStore(ZonedNode node) {
    node.machine().store().writeFailures(1);
    long deadline = calls.simulator.nowNanos() + FAULT_NANOS;
    calls.await("a write fails", () -> isStalled(node) || calls.simulator.nowNanos() > deadline);
    while (isStalled(node) && calls.simulator.nowNanos() < deadline) {
      assertThat(verdict().state() == HealthVerdict.State.HEALTHY && isStalled(node))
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
    awaitSafeToStop(node);
    node.stop();
    witness.check();
    node.resume(false);
  }

  void awaitSafeToStop(ZonedNode node) {
    calls.until(
        "DescribeSafeToStop", number(node), response -> response.body().contains("\"safe\":true"));
  }

  private void replace(ZonedNode node) {
    region.join(node.zone());
    calls.await("the new node serves", region::serves);
    retire(node);
  }

  private void retire(ZonedNode node) {
    Matcher job =
        Pattern.compile("\"job\":\\d+,").matcher(calls.ok("DrainNode", number(node)).body());
    assertThat(job.find()).isTrue();
    Pattern done = Pattern.compile(job.group() + "[^}]*\"state\":\"done\"");
    calls.until("ListJobs", "{}", jobs -> done.matcher(jobs.body()).find());
    region.remove(node);
    calls.until(
        "DecommissionNode",
        number(node),
        response -> response.isOk() || response.body().contains("has no node"));
  }

  /// Tries to move leadership and replicas. The region may reject any of these requests, for
  /// example if no node has space for the replica.
  private void moveAround(ZonedNode node) {
    ClientResponse partitions = calls.ok("ListPartitions", Calls.named(Witness.TABLE));
    String partition = Calls.member(partitions, "partition");
    int other = anyNode().number();
    tryOnce("TransferPartition", "{'Partition':'%s','To':%d}".formatted(partition, other));
    tryOnce(
        "MovePartition",
        "{'Partition':'%s','From':%d,'To':%d}".formatted(partition, node.number(), other));
    tryOnce("ForgetRoutes", "{}");
    tryOnce("RestoreRegion", "{'DryRun':true}");
    tryOnce("ListNodes", "{}");
    calls.ok("DrainNode", number(node));
    calls.sleep(random.nextLong(FAULT_NANOS));
    calls.ok("KeepNode", number(node));
  }

  private void tryOnce(String operation, String body) {
    calls.once(calls.anyProcess(), operation, body);
  }

  private static String number(ZonedNode node) {
    return "{'Node':%d}".formatted(node.number());
  }

  private HealthVerdict verdict() {
    HealthVerdict[] verdict = new HealthVerdict[1];
    ZonedNode process = calls.anyProcess();
    Database asked = process.machine().service();
    process.verdict(received -> verdict[0] = received);
    calls.await(
        "a verdict arrives", () -> verdict[0] != null || process.machine().service() != asked);
    return verdict[0] != null ? verdict[0] : HealthVerdict.unknown("the process exited");
  }

  HealthVerdict awaitHealthy() {
    long deadline = calls.simulator.nowNanos() + 2 * Calls.TIMEOUT;
    while (true) {
      HealthVerdict verdict = verdict();
      if (verdict.state() == HealthVerdict.State.HEALTHY) {
        return verdict;
      }
      assertThat(calls.simulator.nowNanos())
          .as("the region stays %s", verdict)
          .isLessThan(deadline);
      calls.sleep(random.nextLong(200 * Calls.MILLI));
    }
  }

  /// Stops a zone once the region is healthy, sometimes repeatedly. A zone may return with empty
  /// disks, as in a rolling replacement.
  private void loseZoneWhenHealthy() {
    do {
      loseZone(awaitHealthy());
    } while (random.nextInt(3) == 0);
    awaitHealthy();
  }

  private void loseZone(HealthVerdict verdict) {
    assertThat(verdict.tolerates()).isEqualTo(HealthVerdict.FailureDomain.ZONE);
    String zone = anyNode().zone();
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
