package dev.evenkeel.service.scrub;

import dev.evenkeel.platform.telemetry.Counter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Limits the combined rate at which the scrub tasks of a process read. Thread-safe.
final class Throttle {
  private static final double NANOS_PER_SECOND = 1e9;

  private final ScrubContext context;
  private final Counter bytesRead;

  /// The time until which earlier reads have used up the rate.
  private final AtomicLong busyUntil;

  Throttle(ScrubContext context) {
    this.context = context;
    this.bytesRead =
        context
            .telemetry()
            .counter("scrub.read.bytes", "Bytes that scrub has read in this process.");
    this.busyUntil = new AtomicLong(context.monotonicNanos());
  }

  /// Charges a read that has just ended, and waits until the rate allows the next one.
  void charge(long bytes) throws InterruptedException {
    bytesRead.add(bytes);
    long now = context.monotonicNanos();
    long cost = (long) (bytes * NANOS_PER_SECOND / context.options().bytesPerSecond());
    long until = busyUntil.updateAndGet(before -> (before - now > 0 ? before : now) + cost);
    context.environment().tasks().pause(Duration.ofNanos(until - now));
  }
}
