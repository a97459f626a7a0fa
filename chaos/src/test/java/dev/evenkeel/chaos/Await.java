package dev.evenkeel.chaos;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/// Waits for events in other processes by polling.
final class Await {
  private static final long PAUSE_NANOS = 10_000_000;

  private Await() {}

  static void until(Duration limit, String description, Callable<Boolean> condition)
      throws Exception {
    long start = System.nanoTime();
    while (!condition.call()) {
      if (System.nanoTime() - start > limit.toNanos()) {
        throw new AssertionError("not within " + limit + ": " + description);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  static void sleep(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
