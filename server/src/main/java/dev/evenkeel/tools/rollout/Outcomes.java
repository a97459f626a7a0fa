package dev.evenkeel.tools.rollout;

import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.tools.cluster.Sample;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The number of requests that had each outcome.
///
/// @param counts by operation, and then by the name of the error or [#SUCCESS]
record Outcomes(SortedMap<String, SortedMap<String, Long>> counts) {
  static final Outcomes NONE = new Outcomes(Collections.emptySortedMap());
  static final String SUCCESS = "success";

  /// Stands for the sum of all operations.
  static final String ALL = "";

  Outcomes plus(Outcomes other) {
    return add(other, 1);
  }

  Outcomes minus(Outcomes other) {
    return add(other, -1);
  }

  private Outcomes add(Outcomes other, int sign) {
    SortedMap<String, SortedMap<String, Long>> sum = new TreeMap<>(counts);
    other.counts.forEach((operation, added) -> {
      SortedMap<String, Long> own = of(operation);
      added.forEach((outcome, count) -> own.merge(outcome, sign * count, Long::sum));
      sum.put(operation, own);
    });
    return new Outcomes(sum);
  }

  /// Returns a copy of the counts of one operation, or of [#ALL].
  SortedMap<String, Long> of(String operation) {
    SortedMap<String, Long> sum = new TreeMap<>();
    counts.forEach((name, outcomes) -> {
      if (operation.equals(ALL) || operation.equals(name)) {
        outcomes.forEach((outcome, count) -> sum.merge(outcome, count, Long::sum));
      }
    });
    return sum;
  }

  /// Returns an operation's requests as a sample in which only the given error counts as a failure.
  Sample sample(String operation, String error) {
    SortedMap<String, Long> outcomes = of(operation);
    return new Sample(
        outcomes.values().stream().mapToLong(count -> count).sum(),
        outcomes.getOrDefault(error, 0L),
        Sample.NONE.latencies());
  }

  /// Returns the number of successful reads and writes.
  long dataSuccesses() {
    return counts.keySet().stream()
        .filter(DataOperations::contains)
        .mapToLong(operation -> of(operation).getOrDefault(SUCCESS, 0L))
        .sum();
  }
}
