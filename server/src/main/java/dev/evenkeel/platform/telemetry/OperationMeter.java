package dev.evenkeel.platform.telemetry;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// The metrics of one API operation: request count, errors by name, latency and in-flight requests.
public final class OperationMeter {
  private final LatencyHistogram latency = new LatencyHistogram();
  private final LongAdder started = new LongAdder();

  /// Error counts by name. The map is bounded because the names come from `ApiException.Kind`.
  private final ConcurrentHashMap<String, LongAdder> errors = new ConcurrentHashMap<>();

  OperationMeter() {}

  public void started() {
    started.increment();
  }

  /// Records the completion of a started request.
  ///
  /// @param nanos the time from receiving the complete request to writing its response to the
  ///   socket
  /// @param error the error name, or empty on success
  public void finished(long nanos, String error) {
    latency.record(nanos);
    if (!error.isEmpty()) {
      errors.computeIfAbsent(error, name -> new LongAdder()).increment();
    }
  }

  /// Returns the number of completed requests, including failed ones.
  public long finished() {
    return latency.count();
  }

  /// Returns the number of requests in progress.
  public long inFlight() {
    return Math.max(0, started.sum() - latency.count());
  }

  public LatencyHistogram latency() {
    return latency;
  }

  /// Returns the error counts, sorted by error name.
  public Map<String, Long> errors() {
    Map<String, Long> counts = new TreeMap<>();
    errors.forEach((name, count) -> counts.put(name, count.sum()));
    return counts;
  }
}
