package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The manual's routine procedures for one cluster. Each runs the simulation until it has ended.
public record Administration(Calls calls, RandomGenerator random) {

  /// Scrubs everything until every check has been conclusive. Any finding fails the run.
  public void scrub() {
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

  private static String requestOf(ClientResponse status) {
    return status.body().substring(status.body().indexOf("\"request\":"));
  }

  public void request(String operation, String progress) {
    long request = calls.ok(operation, "{}").integer("request");
    calls.until(
        "DescribeArchive",
        "{}",
        response -> response.isOk() && response.integer(progress) >= request);
  }

  public ZonedNode anyNode() {
    List<ZonedNode> nodes =
        calls.region.nodes().stream().filter(node -> !node.zone().isEmpty()).toList();
    return nodes.get(random.nextInt(nodes.size()));
  }

  public void awaitSafeToStop(ZonedNode node) {
    calls.until(
        "DescribeSafeToStop", number(node), response -> response.body().contains("\"safe\":true"));
  }

  /// Lets each node request permission to stop at the same time, and returns those that got it.
  public List<ZonedNode> competeToStop(List<ZonedNode> nodes) {
    Map<Integer, Boolean> granted = new TreeMap<>();
    for (ZonedNode node : nodes) {
      calls.send(
          node,
          "ReserveStop",
          "{'Node':%d,'Seconds':30}".formatted(node.number()),
          response -> granted.put(node.number(), response.body().contains("\"safe\":true")));
    }
    calls.await("all nodes have a response", () -> granted.size() == nodes.size());
    return nodes.stream().filter(node -> granted.getOrDefault(node.number(), false)).toList();
  }

  public void replace(ZonedNode node) {
    calls.region.join(node.zone());
    calls.await("the new node serves", calls.region::serves);
    retire(node);
  }

  public void retire(ZonedNode node) {
    Matcher job =
        Pattern.compile("\"job\":\\d+,").matcher(calls.ok("DrainNode", number(node)).body());
    assertThat(job.find()).isTrue();
    Pattern done = Pattern.compile(job.group() + "[^}]*\"state\":\"done\"");
    calls.until("ListJobs", "{}", jobs -> done.matcher(jobs.body()).find());
    calls.region.remove(node);
    calls.until(
        "DecommissionNode",
        number(node),
        response -> response.isOk() || response.body().contains("has no node"));
  }

  /// Tries to move leadership and replicas. The region may reject any of these requests, for
  /// example if no node has space for the replica.
  public void moveAround(ZonedNode node, String table) {
    ClientResponse partitions = calls.ok("ListPartitions", Calls.named(table));
    String partition = Calls.member(partitions, "partition");
    int other = anyNode().number();
    tryOnce("TransferPartition", "{'Partition':'%s','To':%d}".formatted(partition, other));
    tryOnce(
        "MovePartition",
        "{'Partition':'%s','From':%d,'To':%d}".formatted(partition, node.number(), other));
    tryOnce("ForgetRoutes", "{}");
    tryOnce("DescribeClock", "{}");
    tryOnce("AcceptClock", "{'UpTo':1}");
    tryOnce("RestoreRegion", "{'DryRun':true}");
    tryOnce("ListNodes", "{}");
    calls.ok("DrainNode", number(node));
    calls.sleep(random.nextLong(3 * Calls.SECOND));
    calls.ok("KeepNode", number(node));
  }

  void tryOnce(String operation, String body) {
    calls.once(operation, body);
  }

  private static String number(ZonedNode node) {
    return "{'Node':%d}".formatted(node.number());
  }

  HealthVerdict verdict() {
    HealthVerdict[] verdict = new HealthVerdict[1];
    ZonedNode process = calls.anyProcess();
    Database asked = process.machine().service();
    process.verdict(received -> verdict[0] = received);
    calls.await(
        "a verdict arrives", () -> verdict[0] != null || process.machine().service() != asked);
    return verdict[0] != null ? verdict[0] : HealthVerdict.unknown("the process exited");
  }

  /// Returns the summary that `evenkeel status` reads from a random process.
  public String status() {
    HealthVerdict verdict = awaitHealthy();
    Database asked = Objects.requireNonNull(calls.anyProcess().machine().service());
    return asked.status(calls.region.name(), calls.region.zones()).summaryJson(verdict);
  }

  public HealthVerdict awaitHealthy() {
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
}
