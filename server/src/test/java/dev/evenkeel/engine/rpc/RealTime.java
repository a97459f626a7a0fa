package dev.evenkeel.engine.rpc;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Waits in real time for a condition that another thread makes true.
public final class RealTime {
  private static final long SECONDS_MAX = 60;

  private final Semaphore changes = new Semaphore(0);

  void changed() {
    changes.release();
  }

  /// Waits for the condition. Rechecks it after each signaled change, and periodically in case a
  /// change is not signaled.
  public void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("condition not met within " + SECONDS_MAX + " s");
      }
      if (changes.tryAcquire(10, TimeUnit.MILLISECONDS)) {
        changes.drainPermits();
      }
    }
  }
}
