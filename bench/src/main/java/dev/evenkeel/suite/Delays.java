package dev.evenkeel.suite;

import dev.evenkeel.platform.telemetry.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Shows where the requests of some windows were delayed, from the servers' own metrics.
final class Delays {
  private static final String COLLECTOR = "collector";
  private static final String COMPILERS = "compilers";

  /// Lets the servers finish with a request for their metrics before a window starts.
  private static final Duration SETTLING = Duration.ofMillis(200);

  private final List<Server> servers;

  /// The counts at the start of the window, by process ID. A restarted server counts from zero.
  private final Map<Long, Map<String, Double>> before = new HashMap<>();

  private final Map<String, Double> totals = new TreeMap<>();
  private long startNanos;
  private double seconds;

  /// @param servers a live view
  Delays(List<Server> servers) {
    this.servers = servers;
  }

  void startWindow() throws IOException {
    for (Server server : servers) {
      before.put(server.process().pid(), counts(server));
    }
    Traffic.pause(SETTLING);
    startNanos = System.nanoTime();
  }

  void endWindow() throws IOException {
    seconds += (System.nanoTime() - startNanos) / 1e9;
    for (Server server : servers) {
      Map<String, Double> start = before.getOrDefault(server.process().pid(), Map.of());
      counts(server)
          .forEach((name, count) ->
              totals.merge(name, count - start.getOrDefault(name, 0.0), Double::sum));
    }
  }

  private static Map<String, Double> counts(Server server) throws IOException {
    Map<String, Double> series = server.metrics();
    Map<String, Double> counts = new HashMap<>();
    for (Stage stage : Stage.ALL) {
      String bucket = "evenkeel_request_stage_seconds_bucket{stage=\"" + stage.label() + "\",le=";
      counts.put(
          stage.label(),
          series.getOrDefault(bucket + "\"+Inf\"}", 0.0)
              - series.getOrDefault(bucket + "\"0.01\"}", 0.0));
    }
    series.forEach((name, value) -> {
      if (name.matches("jvm_gc_(pause|concurrent_phase_time)_seconds_sum.*")) {
        counts.merge(COLLECTOR, value, Double::sum);
      }
    });
    counts.put(COMPILERS, server.process().compilerNanos() / 1e9);
    return counts;
  }

  /// The times are summed over all servers. Releases before 0.4.0 report no stages.
  String summary() {
    return Text.of(
        "stages above 10 ms: %s; per second, collectors paused for %.1f ms and compilers were"
            + " runnable for %.0f ms",
        Stage.ALL.stream()
            .map(Stage::label)
            .filter(stage -> totals.getOrDefault(stage, 0.0) > 0)
            .map(stage -> Text.of("%s %.0f", stage, totals.getOrDefault(stage, 0.0)))
            .collect(Collectors.joining(", ", "[", "]")),
        1e3 * totals.getOrDefault(COLLECTOR, 0.0) / seconds,
        1e3 * totals.getOrDefault(COMPILERS, 0.0) / seconds);
  }
}
