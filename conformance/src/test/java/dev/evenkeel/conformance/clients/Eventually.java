package dev.evenkeel.conformance.clients;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Polls until a result satisfies a predicate. Needed because indexes, streams and TTL lag slightly
/// behind writes.
final class Eventually {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private Eventually() {}

  static <T> T is(Callable<T> poll, Predicate<T> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    T result = poll.call();
    while (!condition.test(result)) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("still " + result);
      }
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
      result = poll.call();
    }
    return result;
  }
}
