package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.BenchResult;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Measures the quiet table's writes while another table gets more writes than the nodes can take.
final class Overload {
  private static final String NOISY = "flooded";
  private static final int CONNECTIONS = 500;
  private static final int PIPELINE = 4;
  private static final int RATE = 100;

  /// Enough to keep the rate while each write takes three seconds.
  private static final int CLIENTS = 3 * RATE;

  private Overload() {}

  static List<Figure> measure(Testbed bed) throws IOException, BenchFailure {
    bed.create(NOISY, false);
    // Loads and compiles the generator's code.
    flood(bed.server()).withConnections(4).run(Duration.ofSeconds(1));
    Duration length = bed.plan().round().multipliedBy(6);
    List<BenchResult> floods = new CopyOnWriteArrayList<>();
    Latencies steady;
    Latencies during;
    try (Traffic quiet =
        bed.traffic(CLIENTS, RATE, (client, _) -> Testbed.overwrite(client, Testbed.ITEMS))) {
      steady = quiet.window(Duration.ofSeconds(CLIENTS / RATE));
      List<Server> nodes = bed.nodes().all();
      int from = quiet.position();
      Concurrently.run(
          0, nodes.size(), i -> floods.add(flood(nodes.get(i)).overload(PIPELINE, length)));
      during = quiet.between(from, from + RATE * (int) length.toSeconds());
    }
    bed.delete(NOISY);
    Map<String, Long> errors = new TreeMap<>();
    floods.forEach(
        each -> each.errors().forEach((name, count) -> errors.merge(name, count, Long::sum)));
    return List.of(
        share(
            during,
            100,
            95,
            Text.of(
                "median %.1f ms, steady %.1f ms; %d failed; p95 of each second: %s",
                during.percentile(50),
                steady.percentile(50),
                during.failures(),
                during.timeline(RATE, 95))),
        share(
            during,
            1_000,
            99,
            Text.of(
                "the neighbor achieved %,.0f/s, with the errors %s",
                floods.stream().mapToDouble(BenchResult::throughput).sum(), errors)));
  }

  private static Load flood(Server node) {
    return Load.of(node.process(), node.port(), Workload.WRITE_ONLY, NOISY, Testbed.ITEMS)
        .withConnections(CONNECTIONS);
  }

  private static Figure share(Latencies writes, int millis, int percentMin, String detail) {
    double percent = writes.percentWithin(millis);
    return new Figure(
        Text.of("Beside a table that overloads the nodes: writes within %,d ms", millis),
        Text.of("%.1f %%", percent),
        "≥ " + percentMin + " %",
        percent >= percentMin,
        detail);
  }
}
