package dev.evenkeel.platform.telemetry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The outcomes and latencies of a set of requests. Immutable.
///
/// @param failures the requests that count against availability: server errors, and requests
///   without a valid response
/// @param errors the requests that did not succeed, by cause; includes the failures
/// @param latencies the number of requests in each bucket of [LatencyHistogram]
/// @param nanos the sum of all latencies
public record Tally(
    long failures, SortedMap<String, Long> errors, List<Long> latencies, long nanos) {
  public static final Tally NONE =
      new Tally(0, new TreeMap<>(), Collections.nCopies(LatencyHistogram.BUCKETS, 0L), 0);

  public Tally {
    errors = Collections.unmodifiableSortedMap(errors);
  }

  /// Returns the tally of `count` requests with the same outcome and latency.
  ///
  /// @param error the cause, or empty on success
  public static Tally of(long count, String error, boolean isFailure, long nanos) {
    List<Long> latencies = new ArrayList<>(NONE.latencies);
    latencies.set(LatencyHistogram.bucket(nanos), count);
    return new Tally(
        isFailure ? count : 0,
        new TreeMap<>(error.isEmpty() ? Map.of() : Map.of(error, count)),
        latencies,
        count * nanos);
  }

  public long requests() {
    long requests = 0;
    for (long count : latencies) {
      requests += count;
    }
    return requests;
  }

  /// Returns the share of requests that failed, or 0 if there were none.
  public double failureRatio() {
    return Math.min(1, (double) failures / Math.max(1, requests()));
  }

  public Tally plus(Tally other) {
    SortedMap<String, Long> all = new TreeMap<>(errors);
    other.errors.forEach((cause, count) -> all.merge(cause, count, Long::sum));
    List<Long> sums = new ArrayList<>(latencies.size());
    for (int bucket = 0; bucket < latencies.size(); bucket++) {
      sums.add(latencies.get(bucket) + other.latencies.get(bucket));
    }
    return new Tally(failures + other.failures, all, sums, nanos + other.nanos);
  }

  /// Returns the upper bound, in seconds, of the bucket that contains a quantile of the latencies.
  /// It is infinite for the overflow bucket.
  ///
  /// @param quantile from 0 to 1
  public double latencySeconds(double quantile) {
    long rank = (long) Math.ceil(quantile * requests());
    int bucket = 0;
    for (long seen = latencies.getFirst(); seen < rank; seen += latencies.get(bucket)) {
      bucket++;
    }
    return LatencyHistogram.boundsSeconds()[bucket];
  }

  /// Returns the number of requests that certainly took longer than the limit.
  public long slowerThan(Duration limit) {
    return latencies.stream()
        .skip(LatencyHistogram.bucket(limit.toNanos()) + 1L)
        .mapToLong(Long::longValue)
        .sum();
  }
}
