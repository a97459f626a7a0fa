package dev.evenkeel.kit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// Waits in real time by polling. An exception from a poll ends the wait.
public final class Await {
  /// Generous, so that tests do not fail on a busy machine.
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final long PAUSE_NANOS_MIN = 1_000_000;
  private static final long PAUSE_NANOS_MAX = 250_000_000;

  private Await() {}

  /// Reads the current value of something that changes.
  public interface Poll<T, E extends Exception> {
    T get() throws E;
  }

  public static <E extends Exception> void until(String description, Poll<Boolean, E> condition)
      throws E {
    until(LIMIT, description, condition);
  }

  public static <E extends Exception> void until(
      Duration limit, String description, Poll<Boolean, E> condition) throws E {
    value(limit, description, condition, holds -> holds);
  }

  public static <E extends Exception> void untilEqual(
      Duration limit, String description, Object expected, Poll<?, E> actual) throws E {
    value(limit, description + " to equal " + expected, actual, expected::equals);
  }

  /// Returns the first polled text that contains the given part.
  public static <E extends Exception> String text(String part, Poll<String, E> poll) throws E {
    return value(LIMIT, part, poll, text -> text.contains(part));
  }

  /// Returns the first polled value that is accepted. A failure shows the last value.
  public static <T, E extends Exception> T value(Poll<T, E> poll, Predicate<? super T> isAccepted)
      throws E {
    return value(LIMIT, "an accepted value", poll, isAccepted);
  }

  public static <T, E extends Exception> T value(
      Duration limit, String description, Poll<T, E> poll, Predicate<? super T> isAccepted)
      throws E {
    long start = System.nanoTime();
    while (true) {
      T value = poll.get();
      if (isAccepted.test(value)) {
        return value;
      }
      long waited = System.nanoTime() - start;
      // JUnit interrupts a test that exceeds its own timeout.
      if (waited > limit.toNanos() || Thread.currentThread().isInterrupted()) {
        throw new AssertionError(
            "waited %d ms for: %s; last value: %s"
                .formatted(waited / 1_000_000, description, value));
      }
      // Frequent polling would slow down the servers on a busy machine.
      LockSupport.parkNanos(Math.clamp(waited / 10, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX));
    }
  }

  public static void sleep(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
