package dev.evenkeel.platform.telemetry;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Counts durations in fixed buckets from 20 µs to 10 s in a 1-2-5 series, plus an overflow bucket.
public final class LatencyHistogram {
  private static final long[] BOUNDS_NANOS = {
    20_000L,
    50_000L,
    100_000L,
    200_000L,
    500_000L,
    1_000_000L,
    2_000_000L,
    5_000_000L,
    10_000_000L,
    20_000_000L,
    50_000_000L,
    100_000_000L,
    200_000_000L,
    500_000_000L,
    1_000_000_000L,
    2_000_000_000L,
    5_000_000_000L,
    10_000_000_000L
  };

  public static final int BUCKETS = BOUNDS_NANOS.length + 1;

  /// One bucket per inclusive upper bound, followed by the overflow bucket.
  private final LongAdder[] buckets = new LongAdder[BUCKETS];

  private final LongAdder sumNanos = new LongAdder();

  LatencyHistogram() {
    for (int bucket = 0; bucket < buckets.length; bucket++) {
      buckets[bucket] = new LongAdder();
    }
  }

  public void record(long nanos) {
    buckets[bucket(nanos)].increment();
    sumNanos.add(nanos);
  }

  /// Records a sample that stands for several durations.
  public void record(long nanos, int weight) {
    buckets[bucket(nanos)].add(weight);
    sumNanos.add(nanos * weight);
  }

  /// Returns the number of recorded durations.
  public long count() {
    long count = 0;
    for (LongAdder bucket : buckets) {
      count += bucket.sum();
    }
    return count;
  }

  public long sumNanos() {
    return sumNanos.sum();
  }

  /// Returns the non-cumulative bucket counts, in the order of [#boundsSeconds].
  long[] counts() {
    long[] counts = new long[buckets.length];
    for (int bucket = 0; bucket < counts.length; bucket++) {
      counts[bucket] = buckets[bucket].sum();
    }
    return counts;
  }

  /// Returns the bucket counts and resets them. A concurrent duration is returned by this call or
  /// by the next one.
  List<Long> drainCounts() {
    return Arrays.stream(buckets).map(LongAdder::sumThenReset).toList();
  }

  long drainSumNanos() {
    return sumNanos.sumThenReset();
  }

  /// Returns the inclusive upper bounds of the buckets. The last one is infinite.
  public static double[] boundsSeconds() {
    double[] bounds = new double[BOUNDS_NANOS.length + 1];
    for (int bucket = 0; bucket < BOUNDS_NANOS.length; bucket++) {
      bounds[bucket] = BOUNDS_NANOS[bucket] / 1e9;
    }
    bounds[BOUNDS_NANOS.length] = Double.POSITIVE_INFINITY;
    return bounds;
  }

  /// Returns the first bucket whose bound is at least `nanos`. Most durations fall in the first few
  /// buckets, so a linear search is as fast as a binary search and has better branch prediction.
  static int bucket(long nanos) {
    int bucket = 0;
    while (bucket < BOUNDS_NANOS.length && nanos > BOUNDS_NANOS[bucket]) {
      bucket++;
    }
    return bucket;
  }
}
