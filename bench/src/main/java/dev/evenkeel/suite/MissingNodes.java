package dev.evenkeel.suite;

import static dev.evenkeel.tools.client.DynamoClient.ADMIN;

import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.platform.runtime.DelayedLink;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.DoubleStream;

/// Measures what the absence of a node or a zone costs six secure nodes with 1 GB, under light
/// traffic. Nodes 1 and 4 are in zone a, 2 and 5 in zone b, and 3 and 6 in zone c.
final class MissingNodes implements AutoCloseable {
  private static final int NODES = 6;
  private static final int MEGABYTES = 1_000;
  private static final int WRITES_PER_SECOND = 50;
  private static final int ROUNDS = 3;
  private static final String LARGE = "large";
  private static final String LIVE = "live";
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /// Long enough for log replicas to stand in, as when a machine reboots.
  private static final Duration DOWNTIME = Duration.ofSeconds(10);

  /// The rebalancer would have started its moves by then.
  private static final Duration AFTERMATH = Duration.ofSeconds(30);

  private final SecureCluster cluster;
  private final List<DelayedLink> links;
  private final LargeItems items;

  /// The nodes that cannot reach the others.
  private final Set<Integer> cut = ConcurrentHashMap.newKeySet();

  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

  /// The node that receives all requests.
  private volatile int entry = 6;

  /// What each node had copied when it was last read, and the sum of the increases since the start.
  private final Map<Integer, Double> lastCopied = new HashMap<>();

  private double copied;

  private MissingNodes(Plan plan) throws IOException, BenchFailure {
    this.cluster =
        new SecureCluster(
            plan,
            plan.work().resolve("data/missing"),
            NODES,
            List.of("EVENKEEL_MEMORY=1GB", "EVENKEEL_PARTITIONS=12"));
    this.links =
        cluster.separate(ends ->
            Collections.disjoint(ends, cut) || cut.containsAll(ends)
                ? Duration.ZERO
                : Duration.ofDays(1));
    this.items = new LargeItems(cluster, MEGABYTES);
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (MissingNodes nodes = new MissingNodes(plan)) {
      return nodes.measure();
    }
  }

  private List<Figure> measure() throws IOException, BenchFailure {
    cluster.startAll();
    for (String table : List.of(LARGE, LIVE)) {
      client().call("CreateTable", Requests.table(table, false));
      client().await("DescribeTable", Tables.named(table), text -> text.contains("\"ACTIVE\""));
    }
    items.write(LARGE);
    settle();

    List<Figure> figures = new ArrayList<>();
    try (Traffic light = new Traffic(_ -> 0, 4, WRITES_PER_SECOND, (_, step) -> write(step))) {
      figures.add(share("a rolling restart", Set.of(1, 2, 3, 4, 5, 6), this::restartAll));
      figures.add(
          share(
              "a node that is killed for a minute",
              Set.of(1),
              () -> {
                kill(1);
                Traffic.pause(MINUTE);
              }));
      figures.add(
          share(
              "a zone that is cut off for a minute",
              Set.of(1, 4),
              () -> {
                cut.addAll(Set.of(1, 4));
                Traffic.pause(MINUTE);
                cut.clear();
              }));
      figures.addAll(twoFailures(light));
    }
    verify();
    return figures;
  }

  private SignedClient client() throws IOException {
    return cluster.client(entry, Duration.ofSeconds(30));
  }

  private void write(int number) throws IOException {
    client().call("PutItem", Requests.put(LIVE, Requests.item(number)));
    acknowledged.add(number);
  }

  /// Starts the missing nodes, and waits for any copy that the last event causes.
  private void settle() throws IOException, BenchFailure {
    cluster.startAll();
    Traffic.pause(AFTERMATH);
    client().await(ADMIN + "ListJobs", "{}", text -> !text.contains("\"running\""));
    for (int node = 1; node <= NODES; node++) {
      readCopied(node);
    }
  }

  private void readCopied(int node) throws IOException, BenchFailure {
    double now = cluster.metric(node, "evenkeel_replica_copied_bytes_total");
    copied += now - lastCopied.getOrDefault(node, 0.0);
    lastCopied.put(node, now);
  }

  private void kill(int node) throws IOException, BenchFailure {
    readCopied(node);
    lastCopied.remove(node);
    cluster.kill(node);
  }

  private Figure share(String event, Set<Integer> affected, Procedures.Action action)
      throws IOException, BenchFailure {
    long bytes =
        client().read("ListNodes", "{}", NodeList.class).nodes().stream()
            .filter(node -> affected.contains(node.node()))
            .mapToLong(NodeList.Node::bytes)
            .sum();
    double before = copied;
    action.run();
    settle();
    double percent = 100 * (copied - before) / bytes;
    return new Figure(
        "data copied after " + event,
        Text.of("%.2f %%", percent),
        "< 2 %",
        percent < 2,
        Text.of("%,.0f bytes of %,d MB", copied - before, bytes >> 20));
  }

  private void restartAll() throws IOException, BenchFailure {
    for (int node = 1; node <= NODES; node++) {
      entry = node == NODES ? 3 : NODES;
      client()
          .await(
              ADMIN + "ReserveStop",
              Text.of("{'Node':%d,'Seconds':300}", node),
              text -> text.contains("\"safe\":true"));
      readCopied(node);
      lastCopied.remove(node);
      cluster.stop(node);
      Traffic.pause(DOWNTIME);
      cluster.startAll();
    }
    entry = NODES;
  }

  /// Kills node 1, and then node 2 while log replicas stand in for node 1.
  private List<Figure> twoFailures(Traffic light) throws IOException, BenchFailure {
    double[] votes = new double[ROUNDS];
    double[] pauses = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      kill(1);
      long killed = System.nanoTime();
      Tables.awaitLong("three votes", () -> !isMember(1, LARGE) && !isMember(1, LIVE));
      votes[round] = (System.nanoTime() - killed) / 1e9;

      int from = light.position();
      kill(2);
      Traffic.pause(DOWNTIME);
      // A write's latency counts from when it was due, so it includes the whole pause.
      pauses[round] = light.between(from, light.position()).percentile(100) / 1e3;
      settle();
    }
    return List.of(
        seconds("three votes again after a kill", votes, 10),
        seconds("longest write when a node of another zone fails meanwhile", pauses, 5));
  }

  private boolean isMember(int node, String table) throws IOException {
    return client()
        .read("ListPartitions", "{'TableName':'" + table + "','Sizes':false}", PartitionList.class)
        .partitions()
        .stream()
        .anyMatch(each ->
            each.members().size() < 3
                || each.members().stream().anyMatch(member -> member.node() == node));
  }

  private static Figure seconds(String name, double[] rounds, int target) {
    DoubleSummaryStatistics all = DoubleStream.of(rounds).summaryStatistics();
    double median = Median.of(rounds);
    return new Figure(
        name,
        Text.of("%.1f s", median),
        "≤ " + target + " s",
        median <= target,
        Text.of("%d rounds, range %.1f–%.1f s", rounds.length, all.getMin(), all.getMax()));
  }

  private void verify() throws IOException, BenchFailure {
    items.verify(LARGE);
    List<Integer> numbers = List.copyOf(acknowledged);
    Concurrently.run(
        0,
        numbers.size(),
        index -> {
          String key = Requests.key(numbers.get(index));
          if (!client().call("GetItem", Requests.get(LIVE, key)).contains(key)) {
            throw new BenchFailure("item %d is lost", numbers.get(index));
          }
        });
  }

  @Override
  public void close() throws IOException {
    cluster.close();
    for (DelayedLink link : links) {
      link.close();
    }
  }
}
