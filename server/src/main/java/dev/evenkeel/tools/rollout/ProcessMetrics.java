package dev.evenkeel.tools.rollout;

import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.tools.cluster.Sample;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The values that a rollout needs from one process's `/metrics`.
///
/// @param run the start time, which changes with every restart
/// @param node the node number, or 0 if the process is a router or still starting
/// @param operations the requests that the process has served since its start, by operation
/// @param outcomes also includes the operations that neither read nor write items
record ProcessMetrics(
    String run,
    int node,
    SortedMap<String, Sample> operations,
    Outcomes outcomes,
    double zoneRoundTripMillis) {
  private static final Pattern LINE =
      Pattern.compile("(\\w+)(?:\\{(.*)})? ([0-9][0-9.]*(?:E-?[0-9]+)?)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Set<String> FAILURES = Set.of("InternalServerError", "ServiceUnavailable");

  /// A rollout causes errors of this operation itself.
  private static final String TRANSFER = "TransferPartition";

  /// The upper bound that stands for infinity.
  private static final long MICROS_MAX = 20_000_000;

  /// Parses Prometheus's text format.
  static ProcessMetrics parse(String page) {
    String run = "";
    int node = 0;
    double roundTrip = 0;
    SortedMap<String, NavigableMap<Long, Long>> cumulative = new TreeMap<>();
    SortedMap<String, SortedMap<String, Long>> outcomes = new TreeMap<>();
    for (Matcher line : page.lines().map(LINE::matcher).filter(Matcher::matches).toList()) {
      Map<String, String> labels = new HashMap<>();
      LABEL
          .matcher(Objects.requireNonNullElse(line.group(2), ""))
          .results()
          .forEach(label -> labels.put(label.group(1), label.group(2)));
      String operation = labels.getOrDefault("operation", "");
      long value = (long) Double.parseDouble(line.group(3));
      switch (line.group(1)) {
        case "process_start_time_seconds" -> run = line.group(3);
        case "evenkeel_replica_groups" -> node = Integer.parseInt(labels.getOrDefault("node", "0"));
        case "evenkeel_request_duration_seconds_bucket" ->
            cumulative
                .computeIfAbsent(operation, _ -> new TreeMap<>())
                .put(micros(labels.get("le")), value);
        case "evenkeel_request_errors_total" ->
            outcomes
                .computeIfAbsent(operation, _ -> new TreeMap<>())
                .put(labels.getOrDefault("error", ""), value);
        case "evenkeel_zone_round_trip_seconds" ->
            roundTrip = 1e3 * Double.parseDouble(line.group(3));
        default -> {}
      }
    }
    SortedMap<String, Sample> operations = new TreeMap<>();
    cumulative.forEach((operation, buckets) -> {
      SortedMap<String, Long> counts = outcomes.computeIfAbsent(operation, _ -> new TreeMap<>());
      Sample sample =
          sample(
              buckets, FAILURES.stream().mapToLong(error -> counts.getOrDefault(error, 0L)).sum());
      counts.put(
          Outcomes.SUCCESS,
          sample.requests() - counts.values().stream().mapToLong(count -> count).sum());
      if (DataOperations.contains(operation)) {
        operations.put(operation, sample);
      }
    });
    outcomes.remove(TRANSFER);
    return new ProcessMetrics(run, node, operations, new Outcomes(outcomes), roundTrip);
  }

  private static long micros(@Nullable String bound) {
    return bound == null || bound.equals("+Inf")
        ? MICROS_MAX
        : Math.round(Double.parseDouble(bound) * 1e6);
  }

  private static Sample sample(NavigableMap<Long, Long> cumulative, long failures) {
    NavigableMap<Long, Long> latencies = new TreeMap<>();
    long below = 0;
    for (Map.Entry<Long, Long> bucket : cumulative.entrySet()) {
      latencies.put(bucket.getKey(), bucket.getValue() - below);
      below = bucket.getValue();
    }
    return new Sample(below, failures, latencies);
  }
}
