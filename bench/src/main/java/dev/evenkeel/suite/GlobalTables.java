package dev.evenkeel.suite;

import dev.evenkeel.platform.runtime.DelayedLink;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Measures a global table on two servers that are 80 ms apart. A third server has a regional table
/// for comparison.
record GlobalTables(Plan plan, Server east, Server west, Server regional) {
  private static final Duration ROUND_TRIP = Duration.ofMillis(80);
  private static final Duration DRAIN = Duration.ofSeconds(1);
  private static final int PAIRS = 5;
  private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");
  private static final List<String> LAG_BOUNDS =
      List.of("0.1", "0.2", "0.5", "1", "2", "5", "+Inf");

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (Server east = start(plan, "east");
        Server west = start(plan, "west");
        Server regional = start(plan, "regional");
        DelayedLink toEast = new DelayedLink(() -> ROUND_TRIP.dividedBy(2));
        DelayedLink toWest = new DelayedLink(() -> ROUND_TRIP.dividedBy(2))) {
      String eastUrl = "http://127.0.0.1:" + toEast.start(east.port());
      String westUrl = "http://127.0.0.1:" + toWest.start(west.port());
      Matcher token =
          TOKEN.matcher(
              east.call("EvenkeelAdmin_1.InvitePeer", Text.of("{\"Url\":\"%s\"}", eastUrl)));
      if (!token.find()) {
        throw new BenchFailure("%s", "the InvitePeer response has no token");
      }
      west.call(
          "EvenkeelAdmin_1.AddPeer",
          Text.of("{\"Url\":\"%s\",\"Token\":\"%s\"}", westUrl, token.group(1)));
      GlobalTables tables = new GlobalTables(plan, east, west, regional);
      return Stream.concat(tables.writes().stream(), tables.fills().stream()).toList();
    }
  }

  private static Server start(Plan plan, String region) throws IOException, BenchFailure {
    return Server.start(plan, region, List.of("--zones=1", "--region=" + region));
  }

  private List<Figure> writes() throws IOException, BenchFailure {
    Load global = load(east, "orders", plan.fewItems());
    Load plain = load(regional, "orders", plan.fewItems());
    global.prepare();
    plain.prepare();
    addReplica("orders");
    plain.run(plan.warmup());
    global.run(plan.warmup());
    double rate = global.run(plan.round()).throughput() / 2;
    Tables.awaitIdle(west);
    global.run(plan.warmup(), rate);
    List<String> buckets =
        LAG_BOUNDS.stream()
            .map(bound ->
                "evenkeel_global_replication_latency_seconds_bucket{peer=\"west\",le=\""
                    + bound
                    + "\"}")
            .toList();
    double[] before = east.metrics(buckets);
    double[] globalCpu = new double[PAIRS];
    double[] plainCpu = new double[PAIRS];
    for (int pair = 0; pair < PAIRS; pair++) {
      plainCpu[pair] = cpuMicros(plain, rate);
      globalCpu[pair] = cpuMicros(global, rate);
    }
    double ratio = Median.ofRatios(globalCpu, plainCpu);
    return List.of(
        lag(before, east.metrics(buckets), rate),
        new Figure(
            "sender's CPU per PutItem, global against regional",
            Text.of("%.2f ×", ratio),
            "≤ 1.4 ×",
            ratio <= 1.4,
            Text.of(
                "%s; %s µs against %s µs",
                Median.spread(globalCpu, plainCpu), Text.range(globalCpu), Text.range(plainCpu))));
  }

  /// Includes the time for sending the last writes.
  private double cpuMicros(Load load, double rate) throws IOException, BenchFailure {
    long before = ChildProcess.totalCpuNanos(load.processes());
    long writes = load.run(plan.round().multipliedBy(2), rate).result().operations();
    LockSupport.parkNanos(DRAIN.toNanos());
    return (ChildProcess.totalCpuNanos(load.processes()) - before) / 1e3 / writes;
  }

  private static Figure lag(double[] before, double[] after, double rate) throws BenchFailure {
    double writes = after[after.length - 1] - before[before.length - 1];
    if (writes == 0) {
      throw new BenchFailure("%s", "no write was replicated");
    }
    List<String> shares = new ArrayList<>();
    for (int bucket = 0; shares.size() < LAG_BOUNDS.size(); bucket++) {
      double share = (after[bucket] - before[bucket]) / writes;
      shares.add(Text.of("%.1f %% within %s s", 100 * share, LAG_BOUNDS.get(bucket)));
      if (share >= 0.99) {
        break;
      }
    }
    return new Figure(
        "p99 from a commit to the other region's acknowledgement",
        "≤ " + LAG_BOUNDS.get(shares.size() - 1) + " s",
        "≤ 0.5 s",
        shares.size() - 1 <= LAG_BOUNDS.indexOf("0.5"),
        Text.of("%,.0f writes/s, half of the maximum; %s", rate, String.join(", ", shares)));
  }

  private List<Figure> fills() throws IOException, BenchFailure {
    long items = plan.manyItems() / 5;
    load(east, "large", items).prepare();
    double[] filled = new double[PAIRS];
    double[] written = new double[PAIRS];
    // Pair -1 warms up both paths.
    for (int pair = -1; pair < PAIRS; pair++) {
      written[Math.max(0, pair)] = Tables.batchWriteRate(west, items);
      filled[Math.max(0, pair)] = items / 1e3 / addReplica("large");
      if (pair < PAIRS - 1) {
        updateReplicas("large", "Delete");
        Tables.awaitDeleted(west, "large");
        Tables.awaitActive(east, "large");
      }
    }
    double ratio = Median.ofRatios(filled, written);
    return List.of(
        new Figure(
            "items/s of a new replica, against BatchWriteItem",
            Text.of("%.2f ×", ratio),
            "≥ 1 ×",
            ratio >= 1,
            Text.of(
                "%,d items, from UpdateTable until the replica is active; %s; %s against %s thousand/s",
                items, Median.spread(filled, written), Text.range(filled), Text.range(written))),
        verification(items));
  }

  private Figure verification(long items) throws IOException, BenchFailure {
    double before = peerBytes();
    east.call("EvenkeelAdmin_1.VerifyReplicas", Tables.named("large"));
    Tables.await(
        east, "EvenkeelAdmin_1.DescribeReplicas", Tables.named("large"), "\"verifying\":false");
    double percent = 100 * (peerBytes() - before) / (items * 1_024);
    return new Figure(
        "bytes sent to verify an unchanged table",
        Text.of("%.3f %%", percent),
        "< 1 %",
        percent > 0 && percent < 1,
        "bodies of the comparisons in both directions");
  }

  private double peerBytes() throws IOException {
    List<String> name = List.of("evenkeel_global_peer_bytes_total{operation=\"Compare\"}");
    return east.metrics(name)[0] + west.metrics(name)[0];
  }

  /// Returns the seconds until the replica is active.
  private double addReplica(String table) throws IOException, BenchFailure {
    long from = System.nanoTime();
    updateReplicas(table, "Create");
    Tables.await(west, "ListTables", "{}", "\"" + table + "\"");
    Tables.awaitActive(west, table);
    double seconds = (System.nanoTime() - from) / 1e9;
    Tables.awaitActive(east, table);
    Tables.awaitIdle(west);
    return seconds;
  }

  private void updateReplicas(String table, String action) throws IOException, BenchFailure {
    east.call(
        "UpdateTable",
        Text.of(
            "{\"TableName\":\"%s\",\"ReplicaUpdates\":[{\"%s\":{\"RegionName\":\"west\"}}]}",
            table, action));
  }

  private static Load load(Server server, String table, long items) {
    return Load.of(server.process(), server.port(), Workload.WRITE_ONLY, table, items);
  }
}
