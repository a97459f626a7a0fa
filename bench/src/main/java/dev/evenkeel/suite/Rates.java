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
  private final long startNanos = System.nanoTime();

  /// Counter values by elapsed time. Samples can be late when the nodes are busy.
  private final NavigableMap<Long, double[]> samples = new TreeMap<>();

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
      samples.put(0L, region.totals(counters));
      while (samples.lastKey() < steps * stepNanos) {
        long next = (samples.lastKey() / stepNanos + 1) * stepNanos;
        LockSupport.parkNanos(startNanos + next - System.nanoTime());
        double[] totals = region.totals(counters);
        samples.put(System.nanoTime() - startNanos, totals);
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
    int counterIndex = counters.indexOf(counter);
    double[] rates = new double[steps];
    for (int step = 0; step < steps; step++) {
      double grown = at((step + 1) * stepNanos, counterIndex) - at(step * stepNanos, counterIndex);
      rates[step] = grown * 1e9 / stepNanos;
    }
    return rates;
  }

  /// Returns a counter's value at the given time, interpolating linearly between samples.
  private double at(long time, int counterIndex) {
    Map.Entry<Long, double[]> before = Objects.requireNonNull(samples.floorEntry(time));
    Map.@Nullable Entry<Long, double[]> after = samples.higherEntry(time);
    if (after == null) {
      return before.getValue()[counterIndex];
    }
    double part = (double) (time - before.getKey()) / (after.getKey() - before.getKey());
    return before.getValue()[counterIndex]
        + part * (after.getValue()[counterIndex] - before.getValue()[counterIndex]);
  }
}
