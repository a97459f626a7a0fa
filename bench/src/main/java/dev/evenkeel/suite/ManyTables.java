package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// Measures the control plane of three nodes and a router, first with 100 tables and then with
/// 10,000. Each table has four partitions.
final class ManyTables {
  private static final int FEW = 100;
  private static final int MANY = 10_000;
  private static final int WARM_UP_ROUNDS = 10;
  private static final int CHANGES_PER_ROUND = 40;
  private static final double GROWTH_MAX = 1.5;
  private static final double IDLE_PERCENT_MAX = 5;
  private static final double ROUTER_SECONDS_MAX = 5;

  /// Covers one period of the slowest background task, the republishing of routes.
  private static final Duration IDLE_TIME = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final long POLL_NANOS = 10_000_000;

  private final Plan plan;
  private final Region region;

  /// The CPU time of all processes per change, in milliseconds, for each round.
  private record Costs(List<Double> creations, List<Double> splits) {}

  private ManyTables(Plan plan, Region region) {
    this.plan = plan;
    this.region = region;
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<String> flags = new ArrayList<>(Region.COUNTING);
    flags.addAll(List.of("--tables-max", Integer.toString(2 * MANY)));
    try (Region region = new Region(plan, "tables", 3, flags)) {
      return new ManyTables(plan, region).measure();
    }
  }

  private List<Figure> measure() throws IOException, BenchFailure {
    Concurrently.run(0, FEW, i -> create("table-" + i));
    costs(WARM_UP_ROUNDS);
    Costs few = costs(Plan.PAIRS);
    Concurrently.run(FEW, MANY, i -> create("table-" + i));
    LockSupport.parkNanos(IDLE_TIME.toNanos());
    Costs many = costs(Plan.PAIRS);
    return List.of(
        growth("CreateTable", few.creations, many.creations),
        growth("a split", few.splits, many.splits),
        idle(),
        routerStart(),
        recovery());
  }

  private Costs costs(int rounds) throws IOException, BenchFailure {
    Costs costs = new Costs(new ArrayList<>(), new ArrayList<>());
    List<String> names =
        IntStream.range(0, CHANGES_PER_ROUND).mapToObj(i -> "changed-" + i).toList();
    for (int round = 0; round < rounds; round++) {
      long start = region.cpuNanos();
      for (String name : names) {
        create(name);
      }
      long created = region.cpuNanos();
      for (String name : names) {
        node()
            .call(
                "EvenkeelAdmin_1.SplitPartition",
                "{\"TableName\":\"" + name + "\",\"Key\":{\"pk\":{\"S\":\"middle\"}}}");
      }
      costs.creations.add((created - start) / 1e6 / CHANGES_PER_ROUND);
      costs.splits.add((region.cpuNanos() - created) / 1e6 / CHANGES_PER_ROUND);
      for (String name : names) {
        node().call("DeleteTable", "{\"TableName\":\"" + name + "\"}");
      }
      while (node().call("ListTables", "{\"Limit\":1}").contains("changed-")) {
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
    return costs;
  }

  private void create(String name) throws IOException, BenchFailure {
    node().call("CreateTable", NewTable.of(name, "pk:S").json());
    while (!node()
        .call("DescribeTable", "{\"TableName\":\"" + name + "\"}")
        .contains("\"ACTIVE\"")) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private Server node() {
    return region.nodes().getFirst();
  }

  private static Figure growth(String change, List<Double> few, List<Double> many) {
    double ratio = Median.of(many, each -> each) / Median.of(few, each -> each);
    return new Figure(
        "CPU time of " + change + " with 10,000 tables, against 100",
        Text.of("%.2f ×", ratio),
        "≤ 1.5 ×",
        ratio <= GROWTH_MAX,
        milliseconds(many) + " against " + milliseconds(few));
  }

  private static String milliseconds(List<Double> rounds) {
    return Text.of(
        "%.1f ms (%s)",
        Median.of(rounds, each -> each),
        Text.range(rounds.stream().mapToDouble(each -> each).toArray()));
  }

  private Figure idle() throws IOException {
    double[] percent = new double[region.nodes().size()];
    for (int i = 0; i < percent.length; i++) {
      percent[i] = -region.nodes().get(i).process().cpuNanos();
    }
    LockSupport.parkNanos(IDLE_TIME.toNanos());
    for (int i = 0; i < percent.length; i++) {
      percent[i] =
          100 * (percent[i] + region.nodes().get(i).process().cpuNanos()) / IDLE_TIME.toNanos();
    }
    double busiest = Arrays.stream(percent).max().orElseThrow();
    return new Figure(
        "share of a core that the busiest idle node uses with 10,000 tables",
        Text.of("%.1f %%", busiest),
        "≤ 5 %",
        busiest <= IDLE_PERCENT_MAX,
        "all nodes: " + Text.range(percent));
  }

  /// Pauses all nodes until every lease has lapsed, so that all groups need a leader at once.
  private Figure recovery() throws IOException {
    for (Server node : region.nodes()) {
      node.process().signal("STOP");
    }
    LockSupport.parkNanos(PAUSE.toNanos());
    for (Server node : region.nodes()) {
      node.process().signal("CONT");
    }
    long start = System.nanoTime();
    int status =
        ChildProcess.start(
                List.of(
                    plan.root().resolve("evenkeel").toString(),
                    "status",
                    "--wait",
                    "--timeout",
                    "300",
                    "--endpoint",
                    "http://127.0.0.1:" + node().port()),
                plan.work().resolve("status.log"))
            .awaitExit();
    return Figure.note(
        "time until healthy after all nodes were paused for 5 s",
        status == 0 ? Text.of("%.0f s", (System.nanoTime() - start) / 1e9) : "not within 300 s",
        "10,000 tables");
  }

  private Figure routerStart() throws IOException {
    double[] seconds = new double[Plan.PAIRS];
    for (int i = 0; i < seconds.length; i++) {
      region.replaceRouter();
      long start = System.nanoTime();
      while (region.router().process().isAlive() && !Probe.responds(region.router().port())) {
        LockSupport.parkNanos(POLL_NANOS);
      }
      seconds[i] = (System.nanoTime() - start) / 1e9;
    }
    double median = Median.of(Arrays.stream(seconds).boxed().toList(), each -> each);
    return new Figure(
        "start of a router with 10,000 tables",
        Text.of("%.1f s", median),
        "≤ 5 s",
        median <= ROUTER_SECONDS_MAX,
        Text.range(seconds));
  }
}
