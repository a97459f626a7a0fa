package dev.evenkeel.platform.telemetry;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the reads or the writes of one table or region since the last [#drain]. Thread-safe.
public final class RequestMeter {
  private final LatencyHistogram latency = new LatencyHistogram();
  private final LongAdder failures = new LongAdder();
  private final LongAdder consumedHalves = new LongAdder();

  /// Bounded, because the names come from `ApiException.Kind`.
  private final ConcurrentHashMap<String, LongAdder> errors = new ConcurrentHashMap<>();

  /// @param error the error name, or empty on success
  public void record(long nanos, String error, boolean isFailure) {
    if (!error.isEmpty()) {
      errors.computeIfAbsent(error, _ -> new LongAdder()).increment();
      failures.add(isFailure ? 1 : 0);
    }
    // Last, and never zero, because `drain` skips a meter without latency.
    latency.record(Math.max(1, nanos));
  }

  /// @param halves consumed capacity, in half units
  public void consumed(long halves) {
    consumedHalves.add(halves);
  }

  /// Returns the requests since the last call.
  public Tally drain() {
    if (latency.sumNanos() == 0) {
      return Tally.NONE;
    }
    long nanos = latency.drainSumNanos();
    List<Long> latencies = latency.drainCounts();
    SortedMap<String, Long> causes = new TreeMap<>();
    errors.forEach((cause, count) -> causes.put(cause, count.sumThenReset()));
    causes.values().removeIf(count -> count == 0);
    return new Tally(failures.sumThenReset(), causes, latencies, nanos);
  }

  /// Returns the capacity consumed since the last call, in half units.
  public long drainConsumed() {
    return consumedHalves.sumThenReset();
  }
}
