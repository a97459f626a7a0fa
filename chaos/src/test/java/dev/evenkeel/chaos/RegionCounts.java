package dev.evenkeel.chaos;

import dev.evenkeel.tools.workload.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// The request outcomes and latencies observed by a cluster's clients.
final class RegionCounts implements Outcome.Listener {
  final AtomicLong operations = new AtomicLong();
  final AtomicLong writes = new AtomicLong();
  final AtomicLong conditionsFailed = new AtomicLong();
  final AtomicLong reads = new AtomicLong();
  final AtomicLong eventualReads = new AtomicLong();

  /// The number of partition splits.
  final AtomicLong splits = new AtomicLong();

  /// Requests that got a server error.
  final AtomicLong errors = new AtomicLong();

  /// Requests whose connection broke before the response arrived.
  final AtomicLong broken = new AtomicLong();

  /// Requests that were in flight when a process was killed, and whose outcome is unknown. A later
  /// request on a dead connection also has an unknown outcome, but no server has seen it.
  final AtomicLong interrupted = new AtomicLong();

  private volatile long crashNanos = System.nanoTime();

  private final AtomicLong lateErrorNanos = new AtomicLong();

  final AtomicLong errorNanosMax = new AtomicLong();

  /// Response latencies since the last call to [#p99Millis].
  private List<Long> latencies = new ArrayList<>();

  /// The time of the last write to each owner's items. An owner's items are all in one partition.
  private final Map<String, Long> lastWrites = new HashMap<>();

  private long gapNanosMax;

  long acknowledged() {
    return writes.get() + conditionsFailed.get() + reads.get() + eventualReads.get();
  }

  /// Returns the number of operations checked for linearizability: all acknowledged operations
  /// except eventually consistent reads.
  long checked() {
    return acknowledged() - eventualReads.get();
  }

  /// Returns the percentage of requests that completed without a server error or a broken
  /// connection.
  double availability() {
    long failed = errors.get() + broken.get();
    return 100.0 * (operations.get() - failed) / Math.max(1, operations.get());
  }

  @Override
  public void record(Outcome outcome, String owner, Duration latency) {
    operations.incrementAndGet();
    if (outcome.isUnknown() && latency.toNanos() > System.nanoTime() - crashNanos) {
      interrupted.incrementAndGet();
    }
    switch (outcome) {
      case WRITTEN -> recordWrite(owner);
      case REJECTED -> conditionsFailed.incrementAndGet();
      case READ -> reads.incrementAndGet();
      case EVENTUALLY_READ -> eventualReads.incrementAndGet();
      case THROTTLED, SERVER_ERROR -> recordError(latency.toNanos());
      case NO_RESPONSE, NOT_SENT -> broken.incrementAndGet();
    }
    if (!outcome.isFailure() && outcome != Outcome.THROTTLED) {
      recordLatency(latency.toNanos());
    }
  }

  /// Records that processes are about to be killed.
  void recordCrash() {
    crashNanos = System.nanoTime();
  }

  private synchronized void recordWrite(String owner) {
    long now = System.nanoTime();
    gapNanosMax = Math.max(gapNanosMax, now - lastWrites.getOrDefault(owner, now));
    lastWrites.put(owner, now);
    writes.incrementAndGet();
  }

  private void recordError(long nanos) {
    errors.incrementAndGet();
    errorNanosMax.accumulateAndGet(nanos, Math::max);
    lateErrorNanos.accumulateAndGet(nanos, Math::max);
  }

  /// Returns the highest latency of an error response since the previous call.
  long slowestErrorMillis() {
    return lateErrorNanos.getAndSet(0) / 1_000_000;
  }

  private synchronized void recordLatency(long nanos) {
    latencies.add(nanos);
  }

  /// Returns the 99th percentile latency since the previous call, in milliseconds.
  synchronized double p99Millis() {
    List<Long> sorted = latencies.stream().sorted().toList();
    latencies = new ArrayList<>();
    return sorted.isEmpty() ? 0 : sorted.get(sorted.size() * 99 / 100) / 1e6;
  }

  /// Whether every owner's items have been written since the given monotonic time.
  synchronized boolean areAllWrittenSince(long nanos) {
    return lastWrites.values().stream().allMatch(last -> last - nanos > 0);
  }

  /// Returns the longest time that any owner went without an acknowledged write since the previous
  /// call.
  synchronized long gapMillis() {
    long now = System.nanoTime();
    long gap =
        lastWrites.values().stream().mapToLong(last -> now - last).reduce(gapNanosMax, Math::max);
    gapNanosMax = 0;
    return gap / 1_000_000;
  }

  @SuppressWarnings("AnnotateFormatMethod")
  void report(String format, Object... arguments) {
    System.out.println("chaos: " + String.format(Locale.ROOT, format, arguments));
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d operations, %d acknowledged (%d writes, %d failed conditions, %d consistent and %d"
            + " eventual reads), %d broken, %d interrupted by a crash, %d errors, the latest after %d ms",
        operations.get(),
        acknowledged(),
        writes.get(),
        conditionsFailed.get(),
        reads.get(),
        eventualReads.get(),
        broken.get(),
        interrupted.get(),
        errors.get(),
        errorNanosMax.get() / 1_000_000);
  }
}
