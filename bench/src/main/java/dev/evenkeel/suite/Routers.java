package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures the cost of a separate router process, and the impact of clearing its route cache in a
/// region of three nodes.
final class Routers {
  private static final int NODES = 3;
  private static final double COST_MAX = 2.2;
  private static final double THROUGHPUT_MIN = 0.9;
  private static final double QUERY_RATE_TOLERANCE = 0.05;
  private static final Duration SAMPLE_TIME = Duration.ofSeconds(1);

  /// The counter of queries served by MemDS.
  static final String MEMDS_QUERIES = "evenkeel_memds_answers_total";

  private final Plan plan;
  private final Region region;

  private Routers(Plan plan, Region region) {
    this.plan = plan;
    this.region = region;
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    try (Region alone = new Region(plan, "alone", 1, Region.COUNTING)) {
      figures.add(new Routers(plan, alone).cost());
    }
    try (Region shared = new Region(plan, "shared", NODES, Region.COUNTING)) {
      figures.addAll(new Routers(plan, shared).emptyCache());
    }
    return figures;
  }

  /// Alternately sends the same requests directly to the node and through the router.
  private Figure cost() throws IOException, BenchFailure {
    Load direct = region.load(region.nodes().getFirst(), Workload.GET);
    Load routed = region.load(region.router(), Workload.GET);
    direct.run(plan.warmup());
    routed.run(plan.warmup());
    double[] one = new double[Plan.PAIRS];
    double[] two = new double[Plan.PAIRS];
    for (int round = 0; round < Plan.PAIRS; round++) {
      one[round] = micros(direct);
      two[round] = micros(routed);
    }
    double ratio = Median.ofRatios(two, one);
    return new Figure(
        "CPU per consistent GetItem through a router, both processes, against the node alone",
        Text.of("%.2f ×", ratio),
        Text.of("≤ %.1f ×", COST_MAX),
        ratio <= COST_MAX,
        Text.of(
            "%s; node alone %s µs, with a router %s µs",
            Median.spread(two, one), Text.range(one), Text.range(two)));
  }

  private double micros(Load load) throws IOException, BenchFailure {
    long before = region.cpuNanos();
    long operations = load.run(plan.round()).result().operations();
    return (region.cpuNanos() - before) / 1e3 / operations;
  }

  /// Alternates between one second of load with a warm route cache and one second that starts with
  /// an empty cache.
  private List<Figure> emptyCache() throws IOException, BenchFailure {
    Load load = region.load(region.router(), Workload.GET);
    load.run(plan.warmup());
    int rounds = Plan.PAIRS;
    double[] before = new double[rounds];
    double[] after = new double[rounds];
    double[] queries = new double[rounds];
    double[] queriesAfter = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      double initial = region.total(MEMDS_QUERIES);
      Load.Sample sample = load.run(SAMPLE_TIME);
      before[round] = sample.throughput();
      double then = region.total(MEMDS_QUERIES);
      queries[round] = (then - initial) / sample.result().operations();
      region.forgetRoutes();
      Load.Sample next = load.run(SAMPLE_TIME);
      after[round] = next.throughput();
      queriesAfter[round] = (region.total(MEMDS_QUERIES) - then) / next.result().operations();
    }
    double throughput = Median.ofRatios(after, before);
    double queryRatio = Median.ofRatios(queriesAfter, queries);
    return List.of(
        new Figure(
            "throughput of GetItem in the second after the route cache is cleared",
            Text.of("%.2f ×", throughput),
            Text.of("≥ %.1f ×", THROUGHPUT_MIN),
            throughput >= THROUGHPUT_MIN,
            Text.of("before %s/s, after %s/s", Text.range(before), Text.range(after))),
        new Figure(
            "MemDS queries per request in that second, against before",
            Text.of("%.3f ×", queryRatio),
            "± 5 %",
            Math.abs(queryRatio - 1) <= QUERY_RATE_TOLERANCE,
            Text.of("before %s, after %s", Text.range(queries), Text.range(queriesAfter))));
  }
}
