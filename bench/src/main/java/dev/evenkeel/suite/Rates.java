package dev.evenkeel.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Samples the per-second rates of counters on a region's nodes over time. Sampling starts on
/// construction.
final class Rates {
  private final Region region;
  private final List<String> counters;
  private final long stepNanos;
  private final int steps;
  private final long begun = System.nanoTime();

  /// Counter values by elapsed time. Samples can be late when the nodes are busy.
  private final NavigableMap<Long, double[]> seen = new TreeMap<>();

  private final CompletableFuture<Void> end;

  Rates(Region region, List<String> counters, Duration length, Duration step) {
    this.region = region;
    this.counters = counters;
    this.stepNanos = step.toNanos();
    this.steps = (int) length.dividedBy(step);
    this.end = CompletableFuture.runAsync(this::run, task -> Thread.ofVirtual().start(task));
  }

  private void run() {
    try {
      seen.put(0L, region.totals(counters));
      while (seen.lastKey() < steps * stepNanos) {
        long next = (seen.lastKey() / stepNanos + 1) * stepNanos;
        LockSupport.parkNanos(begun + next - System.nanoTime());
        double[] totals = region.totals(counters);
        seen.put(System.nanoTime() - begun, totals);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Waits for sampling to finish and returns each counter's rate per step.
  List<double[]> perSecond() throws IOException {
    try {
      end.join();
    } catch (CompletionException e) {
      throw new IOException("failed to read a node's metrics", e);
    }
    return counters.stream().map(this::perSecond).toList();
  }

  private double[] perSecond(String counter) {
    int which = counters.indexOf(counter);
    double[] rates = new double[steps];
    for (int step = 0; step < steps; step++) {
      double grown = at((step + 1) * stepNanos, which) - at(step * stepNanos, which);
      rates[step] = grown * 1e9 / stepNanos;
    }
    return rates;
  }

  /// Returns a counter's value at the given time, interpolating linearly between samples.
  private double at(long time, int which) {
    Map.Entry<Long, double[]> before = Objects.requireNonNull(seen.floorEntry(time));
    Map.@Nullable Entry<Long, double[]> after = seen.higherEntry(time);
    if (after == null) {
      return before.getValue()[which];
    }
    double part = (double) (time - before.getKey()) / (after.getKey() - before.getKey());
    return before.getValue()[which] + part * (after.getValue()[which] - before.getValue()[which]);
  }
}
