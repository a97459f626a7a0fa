package dev.evenkeel.platform.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// Measures an executor's queueing delay by submitting an empty task. Thread-safe.
final class QueueProbe {
  private final Executor executor;
  private final LongSupplier clock;
  private final AtomicBoolean pending = new AtomicBoolean();
  private volatile long delayNanos;

  /// @param clock a monotonic clock in nanoseconds
  QueueProbe(Executor executor, LongSupplier clock) {
    this.executor = executor;
    this.clock = clock;
  }

  /// Starts a measurement unless one is pending, and returns the last completed one. A single stall
  /// therefore shows only after it has ended, and only until the next measurement completes.
  long poll() {
    if (pending.compareAndSet(false, true)) {
      long submitted = clock.getAsLong();
      try {
        executor.execute(() -> {
          delayNanos = clock.getAsLong() - submitted;
          pending.set(false);
        });
      } catch (RejectedExecutionException _) {
        // The executor has shut down. The probe stays pending, so it never submits again.
        delayNanos = 0;
      }
    }
    return delayNanos;
  }
}
