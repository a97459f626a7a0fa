package dev.evenkeel.tools.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/// Collects the drivers' measurements and prints a progress line every second.
final class Progress {
  private final List<Measurements> sources;
  private final PrintStream out;
  private final long startNanos;
  private final Map<Operation, Histogram> totals = new EnumMap<>(Operation.class);
  private long lastCount;
  private long lastNanos;

  Progress(List<Measurements> sources, PrintStream out, long startNanos) {
    this.sources = sources;
    this.out = out;
    this.startNanos = startNanos;
    this.lastNanos = startNanos;
  }

  /// Collects the measurements since the last call and prints a progress line.
  ///
  /// @param warmingUp whether the run is still warming up
  void tick(long now, boolean warmingUp) {
    Map<Operation, Histogram> interval = drain();
    Histogram latency = Measurements.histogram();
    interval.values().forEach(latency::add);
    long count = sources.stream().mapToLong(Measurements::completedCount).sum();
    double rate = (count - lastCount) * 1e9 / Math.max(1, now - lastNanos);
    String detail =
        warmingUp
            ? "warming up"
            : String.format(
                Locale.ROOT,
                "p50 %.2f ms, p99 %.2f ms, errors %,d",
                latency.getValueAtPercentile(50) / 1e6,
                latency.getValueAtPercentile(99) / 1e6,
                errors().values().stream().mapToLong(Long::longValue).sum());
    out.println(
        String.format(
            Locale.ROOT,
            "%4d s  %,10.0f operations/s  %s",
            Duration.ofNanos(now - startNanos).toSeconds(),
            rate,
            detail));
    lastCount = count;
    lastNanos = now;
  }

  /// Collects the latencies recorded since the last call.
  Map<Operation, Histogram> drain() {
    Map<Operation, Histogram> interval = new EnumMap<>(Operation.class);
    sources.forEach(source -> source.drain(interval));
    interval.forEach((operation, histogram) ->
        totals.computeIfAbsent(operation, _ -> Measurements.histogram()).add(histogram));
    return interval;
  }

  /// Returns all latencies collected so far.
  Map<Operation, Histogram> latencies() {
    return totals;
  }

  /// Returns all error counts so far, by name.
  SortedMap<String, Long> errors() {
    SortedMap<String, Long> errors = new TreeMap<>();
    sources.forEach(source -> source.addErrors(errors));
    return errors;
  }
}
