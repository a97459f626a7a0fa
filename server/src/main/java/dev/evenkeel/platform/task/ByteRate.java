package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Limits the combined rate of some background tasks, by pausing them. Thread-safe.
public final class ByteRate {
  /// A task should pause after about this many bytes, so that it never holds a CPU for long.
  public static final int SLICE_BYTES = 128 << 10;

  private static final double NANOS_PER_SECOND = 1e9;

  private final Environment environment;
  private final long bytesPerSecond;

  /// The time until which earlier work has used up the rate.
  private final AtomicLong busyUntil;

  public ByteRate(Environment environment, long bytesPerSecond) {
    this.environment = environment;
    this.bytesPerSecond = bytesPerSecond;
    this.busyUntil = new AtomicLong(environment.clock().monotonicNanos());
  }

  /// Charges work that has just ended, and waits until the rate allows more.
  public void charge(long bytes) throws InterruptedException {
    long now = environment.clock().monotonicNanos();
    long cost = (long) (bytes * NANOS_PER_SECOND / bytesPerSecond);
    long until = busyUntil.updateAndGet(before -> (before - now > 0 ? before : now) + cost);
    environment.tasks().pause(Duration.ofNanos(until - now));
  }
}
