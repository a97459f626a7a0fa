package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures the quiet table while another table on the same servers has a demanding workload.
final class Neighbors {
  private static final String NOISY = "noisy";
  private static final double RATIO_MAX = 3;

  private Neighbors() {}

  /// Measures the noise of the method, by comparing the steady state with itself.
  static List<Figure> none(Testbed bed) {
    WindowPairs pairs = new WindowPairs();
    try (Traffic quiet = bed.quietTraffic()) {
      windows(bed, quiet).forEach(steady -> pairs.add(steady, quiet.window(bed.window())));
    }
    return List.of(
        pairs.figure("No disturbance", 0.8, 1.25, "processes: " + bed.nodes().all().size()));
  }

  /// Updates one number in a map of 25,000 entries, in a table with a stream.
  static List<Figure> largeItem(Testbed bed) throws IOException, BenchFailure {
    bed.create(NOISY, false);
    bed.server()
        .call(
            "UpdateTable",
            """
            {"TableName":"noisy","StreamSpecification":{"StreamEnabled":true,"StreamViewType":"NEW_AND_OLD_IMAGES"}}
            """);
    Tables.awaitActive(bed.server(), NOISY);
    String map =
        IntStream.range(100_000, 125_000)
            .mapToObj(i -> "\"k" + i + "\":{\"N\":\"" + i + "\"}")
            .collect(Collectors.joining(",", ",\"m\":{\"M\":{", "}}"));
    bed.server().call("PutItem", Requests.put(NOISY, Requests.key(0) + map));
    String update = Requests.increment(NOISY, "m.k112345");
    return warmAndCompare(
        bed,
        "Beside 14 updates per second of a 300 KB item",
        () -> bed.traffic(3, 14, (client, _) -> client.call("UpdateItem", update)));
  }

  static List<Figure> hotKey(Testbed bed) throws IOException, BenchFailure {
    bed.create(NOISY, false);
    bed.server().call("PutItem", Requests.put(NOISY, Requests.item(0) + ",\"n\":{\"N\":\"0\"}"));
    String update = Requests.increment(NOISY, "n");
    return warmAndCompare(
        bed,
        "Beside 1,000 updates per second of one item",
        () -> bed.traffic(16, 1_000, (client, _) -> client.call("UpdateItem", update)));
  }

  static List<Figure> scan(Testbed bed) throws IOException, BenchFailure {
    bed.create(NOISY, false);
    bed.write(NOISY, 100_000, i -> Requests.putRequest(Requests.key(i)));
    String scan = "{\"TableName\":\"noisy\",\"Select\":\"COUNT\"}";
    return warmAndCompare(
        bed,
        "Beside one client that counts tiny items",
        () -> bed.traffic(1, Traffic.UNLIMITED, (client, _) -> client.call("Scan", scan)));
  }

  /// Writes and reads items that expire at once, after TTL has deleted 50,000 others.
  static List<Figure> sessions(Testbed bed) throws IOException, BenchFailure {
    bed.create(NOISY, false);
    bed.server()
        .call(
            "UpdateTimeToLive",
            """
            {"TableName":"noisy","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"expires"}}
            """);
    bed.write(NOISY, 50_000, i -> Requests.putRequest(session(i)));
    Tables.awaitSlowly(
        bed.server(),
        "Scan",
        "{\"TableName\":\"noisy\",\"Limit\":1}",
        text -> text.contains("\"Count\":0"));
    Traffic.Script script =
        (client, _) -> {
          int id = Requests.random(Integer.MAX_VALUE);
          client.call("PutItem", Requests.put(NOISY, session(id)));
          client.call("GetItem", Requests.get(NOISY, Requests.key(id)));
        };
    return warmAndCompare(
        bed, "Beside 500 expiring sessions per second", () -> bed.traffic(16, 500, script));
  }

  private static String session(int id) {
    return Requests.item(id)
        + ",\"expires\":{\"N\":\""
        + (Instant.now().getEpochSecond() - 1)
        + "\"}";
  }

  private static List<Figure> warmAndCompare(Testbed bed, String name, Supplier<Traffic> workload)
      throws IOException, BenchFailure {
    try (Traffic _ = workload.get();
        Traffic _ = bed.quietTraffic()) {
      bed.awaitCompilers(bed.plan().warmup().multipliedBy(2));
    }
    bed.awaitIdle();
    Figure figure = compare(bed, name, workload);
    bed.delete(NOISY);
    return List.of(figure);
  }

  /// The steady windows come first, because compactions continue after the workload has stopped.
  static Figure compare(Testbed bed, String name, Supplier<Traffic> workload) throws IOException {
    WindowPairs pairs = new WindowPairs();
    try (Traffic quiet = bed.quietTraffic()) {
      List<Latencies> before = windows(bed, quiet);
      try (Traffic noisy = workload.get()) {
        before.forEach(steady -> pairs.add(steady, quiet.window(bed.window())));
        noisy.requireNoFailure();
        return pairs.figure(
            name, 0, RATIO_MAX, Text.of("the neighbor achieved %,.0f/s", noisy.throughput()));
      }
    }
  }

  private static List<Latencies> windows(Testbed bed, Traffic quiet) {
    return IntStream.range(0, bed.plan().rounds() + 2)
        .mapToObj(_ -> quiet.window(bed.window()))
        .toList();
  }
}
