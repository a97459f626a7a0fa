package dev.evenkeel.suite;

import dev.evenkeel.platform.runtime.DelayedLink;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.client.DynamoClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Measures three secure nodes with delayed links. The leaders belong on node 1.
final class DistantSites implements AutoCloseable {
  private static final List<String> TABLES = List.of("one", "two");
  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final int ROUNDS = 5;

  private final int roundTripMillis;
  private final SecureCluster cluster;
  private final List<DelayedLink> links;

  /// The nodes that node 1 cannot reach.
  private final Set<Integer> cut = ConcurrentHashMap.newKeySet();

  /// Every write adds an item with the next number.
  private final AtomicInteger numbers = new AtomicInteger();

  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

  private interface Request {
    void send(SignedClient client) throws IOException;
  }

  private DistantSites(Plan plan, int roundTripMillis) throws IOException, BenchFailure {
    this.roundTripMillis = roundTripMillis;
    this.cluster =
        new SecureCluster(
            plan,
            plan.work().resolve("data/sites-" + roundTripMillis),
            3,
            List.of(
                "EVENKEEL_PARTITIONS=1",
                "EVENKEEL_LEADER_ZONES=a",
                "EVENKEEL_ZONE_ROUND_TRIP=" + roundTripMillis + "ms"));
    this.links =
        cluster.separate(ends ->
            ends.contains(1) && !Collections.disjoint(ends, cut)
                ? Duration.ofDays(1)
                : Duration.ofMillis(roundTripMillis / 2));
  }

  static List<Figure> latency(Plan plan) throws IOException, BenchFailure {
    try (DistantSites sites = new DistantSites(plan, 70)) {
      sites.start();
      return List.of(
          sites.figure("PutItem, 64 clients", 1, 64, 1.2, sites::put),
          sites.figure("PutItem, one client", 1, 1, 1.2, sites::put),
          sites.figure("a consistent read", 1, 1, 0.2, client -> get(client, true)),
          sites.figure("an eventual read at another site", 3, 1, 0.2, client -> get(client, false)),
          sites.figure("a transaction over two partitions", 1, 1, 5, sites::transact),
          sites.loseSite());
    }
  }

  /// Writes at every site for ten minutes, and then for half a minute with one link cut.
  static List<Figure> health(Plan plan) throws IOException, BenchFailure {
    try (DistantSites sites = new DistantSites(plan, 150)) {
      sites.start();
      for (long end = System.nanoTime() + Duration.ofMinutes(10).toNanos();
          end - System.nanoTime() > 0; ) {
        for (int node = 1; node <= 3; node++) {
          sites.requireHealthy(node);
        }
      }
      sites.cut.add(2);
      double longest = 0;
      for (int i = 0; i < 90; i++) {
        longest = Math.max(longest, sites.secondsToWrite(1 + i % 3));
      }
      sites.verify();
      return List.of(
          Figure.note(
              "longest write with one link cut, at 150 ms",
              Text.of("%.1f s", longest),
              "after ten healthy minutes without an alarm"));
    }
  }

  private void requireHealthy(int node) throws IOException, BenchFailure {
    SignedClient client = cluster.client(node, Duration.ZERO);
    put(client);
    transact(client);
    String state =
        client.call(DynamoClient.ADMIN + "DescribeHealth", "{}")
            + client.call(DynamoClient.ADMIN + "ListAlarms", "{}");
    if (!state.contains("\"sound\"") || !state.contains("\"alarms\":[]")) {
      throw new BenchFailure("node %d reports %s", node, state);
    }
  }

  /// The warm-up outlasts the 20 seconds after which the leaders move.
  private void start() throws IOException, BenchFailure {
    cluster.startAll();
    SignedClient client = cluster.client(1, Duration.ofSeconds(30));
    for (String table : TABLES) {
      client.call("CreateTable", Requests.table(table, false));
      client.await(
          "DescribeTable",
          Tables.named(table),
          text -> text.contains("\"TableStatus\":\"ACTIVE\""));
    }
    medianMillis(1, 64, Duration.ofSeconds(30), this::put);
  }

  private void put(SignedClient client) throws IOException {
    int number = numbers.getAndIncrement();
    client.call("PutItem", Requests.put(TABLES.getFirst(), Requests.key(number)));
    acknowledged.add(number);
  }

  private static void get(SignedClient client, boolean isConsistent) throws IOException {
    client.send(
        "GetItem",
        Text.of(
            "{'TableName':'one','Key':{%s},'ConsistentRead':%b}", Requests.key(0), isConsistent));
  }

  private void transact(SignedClient client) throws IOException {
    int number = numbers.getAndIncrement();
    client.send(
        "TransactWriteItems",
        TABLES.stream()
            .map(table -> "{'Put':" + Requests.put(table, Requests.key(number)) + "}")
            .collect(Collectors.joining(",", "{'TransactItems':[", "]}")));
    acknowledged.add(number);
  }

  private double medianMillis(int node, int clients, Duration length, Request request)
      throws IOException {
    Queue<Double> millis = new ConcurrentLinkedQueue<>();
    DynamoClient first = cluster.client(node, Duration.ZERO).client();
    Map<Client, SignedClient> all = new ConcurrentHashMap<>();
    try (Traffic traffic =
        new Traffic(
            _ -> 0,
            clients,
            Traffic.UNLIMITED,
            (thread, _) -> {
              long from = System.nanoTime();
              request.send(
                  all.computeIfAbsent(
                      thread,
                      _ -> new SignedClient(first.withRetryTimeout(Duration.ofSeconds(10)))));
              millis.add((System.nanoTime() - from) / 1e6);
            })) {
      Traffic.pause(length);
      traffic.requireNoFailure();
    }
    return new Latencies(millis.stream().mapToDouble(each -> each).toArray()).percentile(50);
  }

  private Figure figure(String name, int node, int clients, double target, Request request)
      throws IOException {
    double[] rounds = new double[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      rounds[i] = medianMillis(node, clients, ROUND, request) / roundTripMillis;
    }
    Arrays.sort(rounds);
    double median = rounds[ROUNDS / 2];
    return new Figure(
        "round trips of " + name,
        Text.of("%.2f", median),
        Text.of("≤ %.1f", target),
        median <= target,
        Text.of("%.2f–%.2f", rounds[0], rounds[ROUNDS - 1]));
  }

  private double secondsToWrite(int node) throws IOException {
    long from = System.nanoTime();
    put(cluster.client(node, Duration.ofSeconds(30)));
    return (System.nanoTime() - from) / 1e9;
  }

  /// A lost site closes no connections, so the others must wait for their timeouts.
  private Figure loseSite() throws IOException, BenchFailure {
    cut.addAll(List.of(2, 3));
    double seconds = secondsToWrite(2);
    verify();
    return new Figure(
        "writes resume after the leaders' site is lost",
        Text.of("%.1f s", seconds),
        "≤ 5 s",
        seconds <= 5,
        Text.of("all %,d acknowledged items remain", acknowledged.size()));
  }

  private void verify() throws IOException, BenchFailure {
    SignedClient client = cluster.client(2, Duration.ofSeconds(30));
    Set<String> keys = new HashSet<>();
    int segments = 1 + numbers.get() / 5_000;
    for (int i = 0; i < segments; i++) {
      String page =
          client.send(
              "Scan",
              Text.of(
                  "{'TableName':'one','ConsistentRead':true,'Segment':%d,'TotalSegments':%d}",
                  i, segments));
      keys.addAll(List.of(page.split("\\[\\{|},\\{|}]", -1)));
    }
    for (int number : acknowledged) {
      if (!keys.contains(Requests.key(number))) {
        throw new BenchFailure("item %d is lost", number);
      }
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
    for (DelayedLink link : links) {
      link.close();
    }
  }
}
