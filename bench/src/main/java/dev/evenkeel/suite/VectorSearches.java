package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// Measures vector search in one process with three zones, beside Dynoxide in memory.
final class VectorSearches {
  private static final double RECALL_MIN = 0.95;
  private static final double PEER_RATIO_MIN = 10;
  private static final double COST_RATIO_MAX = 3;
  private static final int PAIRS = 5;
  private static final Duration WINDOW = Duration.ofSeconds(2);
  private static final Duration READ_INTERVAL = Duration.ofMillis(2);
  private static final String SEARCHES = "evenkeel_vector_searches_total{source=\"%s\"}";

  private final Server server;
  private final List<byte[]> images = FashionMnist.read("train");
  private final List<byte[]> queries = FashionMnist.read("t10k").subList(0, 1_000);
  private final List<Figure> figures = new ArrayList<>();

  private VectorSearches(Server server) throws IOException {
    this.server = server;
  }

  /// @param hasPeer whether to compare with Dynoxide, which takes about ten minutes to load
  static List<Figure> measure(Plan plan, boolean hasPeer) throws IOException, BenchFailure {
    if (!Files.isDirectory(FashionMnist.DIRECTORY)) {
      return List.of(Figure.note("Vector search", "skipped", "install dataset-fashion-mnist"));
    }
    try (Server server = Server.start(plan, "vectors", List.of())) {
      VectorSearches searches = new VectorSearches(server);
      VectorTable all = searches.measureAlone();
      if (hasPeer) {
        searches.compareWithPeer(plan, all);
      }
      return searches.figures;
    }
  }

  private VectorTable measureAlone() throws IOException, BenchFailure {
    VectorTable small = new VectorTable(server, "small", images.subList(0, images.size() / 10));
    awaitGraph(small);
    VectorTable all = new VectorTable(server, "images", images);
    figures.add(
        Figure.note(
            "Cost of a search of 60,000 vectors while its cache is built",
            awaitGraph(all),
            "on an idle server"));
    all.rate(queries, false, WINDOW.multipliedBy(PAIRS));
    recall("Recall of the 10 nearest of 60,000 images", all, false);
    recall("The same with a filter that passes 1 %", all, true);
    figures.add(
        Figure.note(
            "Searches per second with that filter",
            Text.of("%,.0f/s", all.rate(queries, true, WINDOW)),
            "one connection"));
    compareSizes(all, small);
    neighbour(all);
    all.replaceHalf();
    awaitGraph(all);
    recall("Recall after half of the items were replaced", all, false);
    return all;
  }

  /// Searches now and then until the graph has every vector, and describes the stages.
  private String awaitGraph(VectorTable table) throws IOException, BenchFailure {
    // The first search waits for the index.
    String request = table.request(queries.getFirst(), false);
    Map<String, List<Double>> millis = new LinkedHashMap<>();
    Map<String, Double> ends = new HashMap<>();
    long start = System.nanoTime();
    while (!millis.containsKey("graph")
        || server.metrics(List.of("evenkeel_vector_cache_unlinked"))[0] > 0) {
      Map<String, Double> before = server.metrics();
      long sent = System.nanoTime();
      server.call("SearchVectors", request);
      long end = System.nanoTime();
      Map<String, Double> after = server.metrics();
      for (String source : List.of("store", "codes", "graph")) {
        String series = SEARCHES.replace("%s", source);
        if (after.getOrDefault(series, 0.0) > before.getOrDefault(series, 0.0)) {
          millis.computeIfAbsent(source, _ -> new ArrayList<>()).add((end - sent) / 1e6);
          ends.put(source, (end - start) / 1e9);
        }
      }
      if (end - start > Duration.ofMinutes(10).toNanos()) {
        throw new BenchFailure("the graph was not built: %s", millis.keySet());
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
    return millis.entrySet().stream()
        .map(stage ->
            Text.of(
                "%s: %.1f ms until %.0f s",
                stage.getKey(),
                Median.of(stage.getValue(), each -> each),
                ends.getOrDefault(stage.getKey(), 0.0)))
        .collect(Collectors.joining("; "));
  }

  private void recall(String name, VectorTable table, boolean isFiltered)
      throws IOException, BenchFailure {
    double recall = table.recall(queries.subList(0, 100), isFiltered);
    figures.add(
        new Figure(name, Text.of("%.3f", recall), "≥ 0.95", recall >= RECALL_MIN, "100 queries"));
  }

  /// Returns the rates of two tables, measured in alternating windows.
  private double[][] rates(VectorTable first, VectorTable second) throws IOException {
    double[][] rates = new double[2][PAIRS];
    for (int i = 0; i < PAIRS; i++) {
      rates[0][i] = first.rate(queries, false, WINDOW);
      rates[1][i] = second.rate(queries, false, WINDOW);
    }
    return rates;
  }

  private void compareWithPeer(Plan plan, VectorTable all) throws IOException, BenchFailure {
    int port = Probe.freePort();
    double[][] rates;
    try (Server peer = new Server(Peer.start(plan, port, List.of()), port, Duration.ZERO)) {
      rates = rates(all, new VectorTable(peer, "images", images));
    }
    double[] ofAll = rates[0];
    double[] ofPeer = rates[1];
    double speed = Median.ofRatios(ofAll, ofPeer);
    figures.add(
        new Figure(
            "Searches per second over one connection, against Dynoxide",
            Text.of("%.0f× (%,.0f/s against %.1f/s)", speed, Median.of(ofAll), Median.of(ofPeer)),
            "≥ 10×",
            speed >= PEER_RATIO_MIN,
            Median.spread(ofAll, ofPeer)));
  }

  private void compareSizes(VectorTable all, VectorTable small) throws IOException {
    double[][] rates = rates(all, small);
    double[] ofAll = rates[0];
    double[] ofSmall = rates[1];
    double cost = Median.ofRatios(ofSmall, ofAll);
    figures.add(
        new Figure(
            "Time per search of 60,000 vectors, against 6,000",
            Text.of(
                "%.2f× (%.2f ms against %.2f ms)",
                cost, 1e3 / Median.of(ofAll), 1e3 / Median.of(ofSmall)),
            "≤ 3×",
            cost <= COST_RATIO_MAX,
            Median.spread(ofSmall, ofAll)));
  }

  private void neighbour(VectorTable searched) throws IOException, BenchFailure {
    server.call("CreateTable", Requests.table("quiet", false));
    server.call("PutItem", Requests.put("quiet", Requests.item(0)));
    double[] alone = new double[PAIRS];
    double[] beside = new double[PAIRS];
    readP99();
    for (int i = 0; i < PAIRS; i++) {
      alone[i] = readP99();
      int pair = i;
      Concurrently.run(
          0,
          5,
          client -> {
            if (client == 0) {
              beside[pair] = readP99();
            } else {
              searched.rate(queries.subList(0, 100), false, WINDOW.multipliedBy(2));
            }
          });
    }
    double ratio = Median.ofRatios(beside, alone);
    figures.add(
        new Figure(
            "p99 of another table's GetItem while four connections search",
            Text.of("%.1f× (%.2f ms against %.2f ms)", ratio, Median.of(beside), Median.of(alone)),
            "≤ 3×",
            ratio <= COST_RATIO_MAX,
            Median.spread(beside, alone)));
  }

  private double readP99() throws IOException {
    double[] millis = new double[(int) (3 * WINDOW.dividedBy(READ_INTERVAL) / 2)];
    String request = Requests.get("quiet", Requests.key(0));
    try (Client client = new Client(server::port)) {
      for (int i = 0; i < millis.length; i++) {
        LockSupport.parkNanos(READ_INTERVAL.toNanos());
        long start = System.nanoTime();
        client.call("GetItem", request);
        millis[i] = (System.nanoTime() - start) / 1e6;
      }
    }
    Arrays.sort(millis);
    return millis[millis.length * 99 / 100];
  }
}
