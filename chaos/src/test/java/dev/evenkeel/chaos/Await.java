package dev.evenkeel.chaos;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/// Waits for events in other processes by polling.
public final class Await {
  private static final long PAUSE_NANOS = 10_000_000;
  private static final long PAUSE_NANOS_MAX = 250_000_000;

  private Await() {}

  public static void until(Duration limit, String description, Callable<Boolean> condition)
      throws Exception {
    long start = System.nanoTime();
    while (!condition.call()) {
      if (System.nanoTime() - start > limit.toNanos()) {
        throw new AssertionError("not within " + limit + ": " + description);
      }
      // Frequent polling would slow down the processes on a busy machine.
      long waited = System.nanoTime() - start;
      LockSupport.parkNanos(Math.clamp(waited / 10, PAUSE_NANOS, PAUSE_NANOS_MAX));
    }
  }

  /// Like [#until], but a failure shows the value that was found instead.
  public static void untilEqual(
      Duration limit, String description, Object expected, Callable<?> actual) throws Exception {
    try {
      until(limit, description, () -> expected.equals(actual.call()));
    } catch (AssertionError late) {
      throw new AssertionError(
          "%s: expected %s but found %s".formatted(description, expected, actual.call()), late);
    }
  }

  public static void sleep(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
