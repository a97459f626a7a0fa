package dev.evenkeel.tools.bench;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/// The measurements of a run. Latencies are in nanoseconds.
///
/// @param elapsed the time from the end of the warm-up to the last response
/// @param latencies the latencies of successful operations, by kind
/// @param errors the number of failed operations, by error name
/// @param notFound the number of successful reads that found no item
/// @param scannedItems the number of items returned in Scan pages
/// @param neverStarted in an open loop, the number of operations that were due but never started
/// @param generatorCpu the CPU time that the generator's process used during the measurement
public record BenchResult(
    BenchOptions options,
    Duration elapsed,
    Map<Operation, Histogram> latencies,
    SortedMap<String, Long> errors,
    long notFound,
    long scannedItems,
    long neverStarted,
    Duration generatorCpu) {

  /// Returns the number of successful operations.
  public long operations() {
    return latencies.values().stream().mapToLong(Histogram::getTotalCount).sum();
  }

  /// Returns the number of successful operations of one kind.
  public long count(Operation operation) {
    Histogram histogram = latencies.get(operation);
    return histogram == null ? 0 : histogram.getTotalCount();
  }

  /// Returns the number of failed operations.
  public long failures() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  /// Returns the successful operations per second.
  public double throughput() {
    return perSecond(operations());
  }

  /// Converts `count` to a rate per second of measured time.
  public double perSecond(long count) {
    return elapsed.isPositive() ? count * 1e9 / elapsed.toNanos() : 0;
  }

  /// Returns the combined latencies of all operations.
  public Histogram overall() {
    Histogram all = Measurements.histogram();
    latencies.values().forEach(all::add);
    return all;
  }

  /// Returns [#overall], corrected for coordinated omission. An open loop needs no correction,
  /// because its latencies are measured from the scheduled start. In a closed loop, a response
  /// slower than a connection's mean interval between operations also counts for the operations it
  /// delayed.
  public Histogram corrected() {
    Histogram all = overall();
    if (options.pace().isOpenLoop() || all.getTotalCount() == 0) {
      return all;
    }
    long inFlight = (long) options.pace().connections() * options.pace().pipeline();
    long interval = Math.max(1, elapsed.toNanos() * inFlight / all.getTotalCount());
    return all.copyCorrectedForCoordinatedOmission(interval);
  }

  /// Returns the generator's CPU time per operation in microseconds, including failed operations.
  public double generatorMicrosPerOperation() {
    long count = operations() + failures();
    return count == 0 ? 0 : generatorCpu.toNanos() / 1e3 / count;
  }
}
