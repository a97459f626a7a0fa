package dev.evenkeel.tools.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// The outcomes and latencies of some requests.
///
/// @param latencies the number of requests in each bucket, by the bucket's upper bound in
///   microseconds. A bucket begins at the next lower bound.
public record Sample(long requests, long failures, NavigableMap<Long, Long> latencies) {
  public static final Sample NONE = new Sample(0, 0, Collections.emptyNavigableMap());

  /// Four buckets for each doubling.
  private static final double STEP = Math.pow(2, 0.25);

  /// Returns the sample of one request. The latency of a failure is not recorded.
  public static Sample of(boolean isFailure, Duration latency) {
    NavigableMap<Long, Long> latencies = new TreeMap<>();
    if (!isFailure) {
      double bucket = Math.ceil(Math.log(Math.max(20, latency.toNanos() / 1e3)) / Math.log(STEP));
      latencies.put((long) Math.pow(STEP, bucket - 1), 0L);
      latencies.put((long) Math.pow(STEP, bucket), 1L);
    }
    return new Sample(1, isFailure ? 1 : 0, latencies);
  }

  public Sample plus(Sample other) {
    return add(other, 1);
  }

  public Sample minus(Sample other) {
    return add(other, -1);
  }

  private Sample add(Sample other, int sign) {
    NavigableMap<Long, Long> sum = new TreeMap<>(latencies);
    other.latencies.forEach((bound, count) -> sum.merge(bound, sign * count, Long::sum));
    return new Sample(requests + sign * other.requests, failures + sign * other.failures, sum);
  }

  public Sample withoutLatencies() {
    return new Sample(requests, failures, NONE.latencies);
  }

  public double failureRatio() {
    return requests == 0 ? 0 : (double) failures / requests;
  }

  /// Returns the number of requests whose latency is recorded.
  public long timed() {
    return latencies.values().stream().mapToLong(count -> count).sum();
  }

  /// Estimates a quantile of the latency, in milliseconds. Returns 0 if none is recorded.
  public double millis(double quantile) {
    double rank = quantile * timed();
    for (Map.Entry<Long, Long> bucket : latencies.entrySet()) {
      if (bucket.getValue() > 0 && rank <= bucket.getValue()) {
        double upper = bucket.getKey();
        double lower =
            Objects.requireNonNullElse(latencies.lowerKey(bucket.getKey()), bucket.getKey() / 2);
        return lower * Math.pow(upper / lower, rank / bucket.getValue()) / 1_000;
      }
      rank -= bucket.getValue();
    }
    return 0;
  }
}
