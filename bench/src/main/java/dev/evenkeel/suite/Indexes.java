package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Measures a global secondary index: its cost for writes, its propagation lag, and its backfill
/// rate when it is added to a populated table.
final class Indexes {
  private static final double THROUGHPUT_MIN = 0.6;
  private static final double LAG_MILLIS_MAX = 100;
  private static final double BACKFILL_RATE_MIN = 20_000;
  private static final int SMALL_ITEM_BYTES = 100;

  /// The foreground write rate, as a fraction of the table's maximum throughput.
  private static final double FOREGROUND_SHARE = 0.25;

  private static final Duration SLICE = Duration.ofSeconds(2);
  private static final Duration BACKFILL_MAX = Duration.ofMinutes(5);
  private static final Duration LAG_MAX = Duration.ofSeconds(30);
  private static final long POLL_NANOS = 1_000_000;

  private final Plan plan;
  private final Server server;
  private final List<Figure> figures = new ArrayList<>();

  /// When the new index was first seen as active.
  private volatile long backfilledAt;

  private Indexes(Plan plan, Server server) {
    this.plan = plan;
    this.server = server;
  }

  /// Measures `server`, which must have the small table `few` loaded.
  static List<Figure> measure(Plan plan, Server server) throws IOException, BenchFailure {
    Indexes self = new Indexes(plan, server);
    self.writes();
    self.backfill();
    return self.figures;
  }

  private void writes() throws IOException, BenchFailure {
    create("still", "pk");
    create("moving", "field0");
    Rounds still = against("still");
    figures.add(
        new Figure(
            "throughput of PutItem with one global index, against none",
            Text.of("%.2f ×", still.throughputRatio()),
            Text.of("≥ %.1f ×", THROUGHPUT_MIN),
            still.throughputRatio() >= THROUGHPUT_MIN,
            "entries of 1 KB change in place; " + still.throughputDetail("none", "one")));
    figures.add(lag(Median.of(still.second(), Rounds.Cost::throughput) / 2));
    Rounds moving = against("moving");
    figures.add(
        Figure.note(
            "the same where each write moves the entry to another key",
            Text.of("%.2f ×", moving.throughputRatio()),
            moving.throughputDetail("none", "one")));
  }

  private Rounds against(String table) throws IOException, BenchFailure {
    load(Workload.LOAD, table).prepare();
    return Rounds.of(plan, load(Workload.WRITE_ONLY, "few"), load(Workload.WRITE_ONLY, table));
  }

  /// Measures how long an acknowledged write takes to appear in the index, while other writes
  /// arrive at `rate`.
  private Figure lag(double rate) throws IOException, BenchFailure {
    Load load = load(Workload.WRITE_ONLY, "still");
    Background writes = new Background(() -> load.run(plan.halfLoad(), rate));
    List<Double> lags = new ArrayList<>();
    while (!writes.isDone()) {
      lags.add(lagOf("probe" + lags.size()));
    }
    writes.join();
    double[] sorted = lags.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    double p99 = sorted[(int) Math.ceil(0.99 * sorted.length) - 1];
    return new Figure(
        "lag of a global index at half load, p99",
        Text.of("%.0f ms", p99),
        "≤ 100 ms",
        p99 <= LAG_MILLIS_MAX,
        Text.of(
            "%,.0f writes/s due, %d probes, median %.1f ms",
            rate, sorted.length, sorted[sorted.length / 2]));
  }

  private double lagOf(String key) throws IOException, BenchFailure {
    server.call("PutItem", "{\"TableName\":\"still\",\"Item\":{\"pk\":{\"S\":\"" + key + "\"}}}");
    long from = System.nanoTime();
    String query =
        "{\"TableName\":\"still\",\"IndexName\":\"index\",\"KeyConditionExpression\":\"pk = :p\","
            + "\"ExpressionAttributeValues\":{\":p\":{\"S\":\""
            + key
            + "\"}}}";
    while (!server.call("Query", query).contains("\"Count\":1")) {
      if (System.nanoTime() - from > LAG_MAX.toNanos()) {
        throw new BenchFailure("%s is not in the index after %s", key, LAG_MAX);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return (System.nanoTime() - from) / 1e6;
  }

  private void backfill() throws IOException, BenchFailure {
    Load load =
        Load.of(server.process(), server.port(), Workload.LOAD, "filled", plan.smallItems())
            .withItemBytes(SMALL_ITEM_BYTES);
    load.prepare();
    Load foreground = load.withWorkload(Workload.WRITE_ONLY);
    foreground.run(plan.warmup());
    double rate = FOREGROUND_SHARE * foreground.run(plan.round()).throughput();
    long from = System.nanoTime();
    server.call("UpdateTable", addition("filled"));
    Background backfill = new Background(this::awaitBackfill);
    do {
      foreground.run(SLICE, rate);
    } while (!backfill.isDone());
    backfill.join();
    double seconds = (backfilledAt - from) / 1e9;
    double perSecond = plan.smallItems() / seconds;
    figures.add(
        new Figure(
            "backfill of a new global index, 100-byte items",
            Text.of("%,.0f items/s", perSecond),
            "≥ 20,000/s",
            perSecond >= BACKFILL_RATE_MIN,
            Text.of("%,d items in %.1f s, %,.0f PutItem/s due", plan.smallItems(), seconds, rate)));
  }

  private void awaitBackfill() throws IOException, BenchFailure {
    long deadline = System.nanoTime() + BACKFILL_MAX.toNanos();
    while (!server
        .call("DescribeTable", "{\"TableName\":\"filled\"}")
        .contains("\"IndexStatus\":\"ACTIVE\"")) {
      if (System.nanoTime() - deadline > 0) {
        throw new BenchFailure("index backfill did not finish within %s", BACKFILL_MAX);
      }
      LockSupport.parkNanos(50 * POLL_NANOS);
    }
    backfilledAt = System.nanoTime();
  }

  /// Returns the UpdateTable request that adds the index named `index`.
  static String addition(String table) {
    return Text.of(
        """
        {"TableName":"%s","AttributeDefinitions":[{"AttributeName":"field0","AttributeType":"S"}],
         "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"index","Projection":{"ProjectionType":"ALL"},
           "KeySchema":[{"AttributeName":"field0","KeyType":"HASH"}]}}]}
        """,
        table);
  }

  /// Creates a table with an index on the given attribute.
  private void create(String table, String keyAttribute) throws IOException, BenchFailure {
    server.call(
        "CreateTable",
        NewTable.of(table, "pk:S").global("index", keyAttribute + ":S", "ALL").json());
  }

  private Load load(Workload workload, String table) {
    return Load.of(server.process(), server.port(), workload, table, plan.fewItems());
  }
}
