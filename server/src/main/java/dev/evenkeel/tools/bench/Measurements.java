package dev.evenkeel.tools.bench;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/// The measurements of one driver. Its event loop writes them and the collecting thread reads them.
/// [#drain] transfers new latencies without blocking the writer.
final class Measurements {
  private static final long LATENCY_NANOS_MAX = 3_600_000_000_000L;

  private final Map<Operation, SingleWriterRecorder> recorders = new EnumMap<>(Operation.class);
  private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();
  private final LongAdder completed = new LongAdder();
  private final LongAdder notFound = new LongAdder();
  private final LongAdder scannedItems = new LongAdder();

  Measurements() {
    for (Operation operation : Operation.values()) {
      recorders.put(operation, new SingleWriterRecorder(1_000, LATENCY_NANOS_MAX, 3));
    }
  }

  /// Returns an empty histogram compatible with those that [#drain] produces.
  static Histogram histogram() {
    return new Histogram(1_000, LATENCY_NANOS_MAX, 3);
  }

  /// Counts a completed operation, including during warm-up, for the progress line.
  void completed() {
    completed.increment();
  }

  /// Records the latency of a successful measured operation.
  void success(Operation operation, long latencyNanos) {
    long latency = Math.clamp(latencyNanos, 0, LATENCY_NANOS_MAX);
    SingleWriterRecorder recorder = recorders.get(operation);
    if (recorder != null) {
      recorder.recordValue(latency);
    }
  }

  /// Counts a failed measured operation by error name.
  void error(String type) {
    errors.computeIfAbsent(type, _ -> new LongAdder()).increment();
  }

  /// Counts a measured read that found no item.
  void notFound() {
    notFound.increment();
  }

  /// Counts the items in a measured Scan page.
  void scanned(long items) {
    scannedItems.add(items);
  }

  /// Returns the number of operations completed since the start, including warm-up.
  long completedCount() {
    return completed.sum();
  }

  /// Returns the number of measured reads that found no item.
  long notFoundCount() {
    return notFound.sum();
  }

  /// Returns the number of items in measured Scan pages.
  long scannedCount() {
    return scannedItems.sum();
  }

  /// Adds the latencies recorded since the last call to `totals`.
  void drain(Map<Operation, Histogram> totals) {
    recorders.forEach((operation, recorder) -> {
      Histogram interval = recorder.getIntervalHistogram();
      if (interval.getTotalCount() > 0) {
        totals.computeIfAbsent(operation, _ -> histogram()).add(interval);
      }
    });
  }

  /// Adds all errors counted since the start to `totals`.
  void addErrors(Map<String, Long> totals) {
    errors.forEach((type, count) -> totals.merge(type, count.sum(), Long::sum));
  }
}
