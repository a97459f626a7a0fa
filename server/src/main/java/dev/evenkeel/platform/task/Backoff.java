package dev.evenkeel.platform.task;

import java.time.Duration;

/// Exponential backoff: the delay doubles with each retry, up to a maximum.

public record Backoff(Duration initial, Duration max) {
  public static Backoff ofMillis(long initial, long max) {
    return new Backoff(Duration.ofMillis(initial), Duration.ofMillis(max));
  }

  /// Returns the delay before the next attempt.
  ///
  /// @param retries the number of earlier retries, so 0 after the first failure
  public Duration delay(int retries) {
    long nanos = initial.toNanos();
    boolean overflows = retries >= Long.numberOfLeadingZeros(nanos);
    return overflows || nanos << retries >= max.toNanos()
        ? max
        : Duration.ofNanos(nanos << retries);
  }
}
