package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/// Measures what scrub costs with three zones in one process: CPU time and memory for a large
/// partition, and CPU time for many idle partitions.
final class ScrubCost {
  private static final int ZONES = 3;
  private static final int ROUNDS = 5;
  private static final Duration IDLE_ROUND = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(250);

  static final Pattern ENDED = Pattern.compile("\"request\":\\{[^}]*\"running\":false");
  private static final Pattern EQUAL = Pattern.compile("\"request\":\\{[^}]*\"equal\":1,");

  private record Usage(double cpuSeconds, double addedMegabytes) {}

  private ScrubCost() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    try (Server server = start(plan, "scrub", "--scrub-interval=0")) {
      load(server, Workload.LOAD, "small", plan.manyItems() / 10).prepare();
      load(server, Workload.LOAD, "large", plan.manyItems()).prepare();
      Tables.awaitIdle(server);
      scrub(server, "small");
      figures.add(rate(plan, scrub(server, "small"), scrub(server, "large")));
    }
    figures.add(idle(plan));
    return figures;
  }

  private static Figure rate(Plan plan, Usage small, Usage large) {
    double rate = ZONES * plan.manyItems() * 1_024 / 1e6 / large.cpuSeconds();
    return new Figure(
        "data verified per CPU second and replica",
        Text.of("%.0f MB", rate),
        "≥ 100 MB",
        rate >= 100,
        Text.of(
            "resident memory grew by %.0f MB for %,d items, and by %.0f MB for a tenth of them",
            large.addedMegabytes(), plan.manyItems(), small.addedMegabytes()));
  }

  /// Runs two servers with 10,000 empty partitions side by side, one of them without scrub.
  private static Figure idle(Plan plan) throws IOException, BenchFailure {
    try (Server on = start(plan, "scrub-on", "--partitions=1000");
        Server off = start(plan, "scrub-off", "--partitions=1000", "--scrub-interval=0")) {
      for (int table = 0; table < 10; table++) {
        load(on, Workload.LOAD, "idle" + table, 1).prepare();
        load(off, Workload.LOAD, "idle" + table, 1).prepare();
      }
      LockSupport.parkNanos(plan.warmup().toNanos());
      List<Double> added = new ArrayList<>();
      for (int round = 0; round < ROUNDS; round++) {
        long before = on.process().cpuNanos() - off.process().cpuNanos();
        LockSupport.parkNanos(IDLE_ROUND.toNanos());
        long after = on.process().cpuNanos() - off.process().cpuNanos();
        added.add(100.0 * (after - before) / IDLE_ROUND.toNanos());
      }
      double percent = Median.of(added, Double::doubleValue);
      return new Figure(
          "share of a core that scrub adds with 10,000 idle partitions",
          Text.of("%.1f %%", percent),
          "≤ 1 %",
          percent <= 1,
          Text.range(added.stream().mapToDouble(Double::doubleValue).toArray()));
    }
  }

  /// Scrubs a table that has one partition, and waits for the result.
  private static Usage scrub(Server server, String table) throws IOException, BenchFailure {
    long cpuBefore = server.process().cpuNanos();
    long residentBefore = server.process().residentBytes();
    long residentMax = residentBefore;
    request(server, table);
    String state;
    do {
      LockSupport.parkNanos(POLL.toNanos());
      residentMax = Math.max(residentMax, server.process().residentBytes());
      state = server.call("EvenkeelAdmin_1.DescribeScrub", "{}");
    } while (!ENDED.matcher(state).find());
    if (!EQUAL.matcher(state).find()) {
      throw new BenchFailure("the scrub of %s did not find one equal partition: %s", table, state);
    }
    return new Usage(
        (server.process().cpuNanos() - cpuBefore) / 1e9, (residentMax - residentBefore) / 1e6);
  }

  private static void request(Server server, String table) throws IOException, BenchFailure {
    server.call("EvenkeelAdmin_1.StartScrub", "{\"TableName\":\"" + table + "\"}");
  }

  private static Server start(Plan plan, String data, String... flags)
      throws IOException, BenchFailure {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--zones=" + ZONES);
    // The default depends on the number of CPUs.
    all.add("--scrub-max=64MB");
    return Server.start(plan, data, all);
  }

  private static Load load(Server server, Workload workload, String table, long items) {
    return Load.of(server.process(), server.port(), workload, table, items);
  }
}
