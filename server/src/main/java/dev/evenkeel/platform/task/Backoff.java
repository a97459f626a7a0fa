package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.function.BooleanSupplier;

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

  /// Checks a condition after each delay until it holds. Blocks.
  ///
  /// @param limit the total delay after which to give up
  /// @return whether the condition holds
  public boolean await(Tasks tasks, Duration limit, BooleanSupplier condition)
      throws InterruptedException {
    Duration waited = Duration.ZERO;
    for (int retries = 0; !condition.getAsBoolean(); retries++) {
      if (waited.compareTo(limit) >= 0) {
        return false;
      }
      tasks.pause(delay(retries));
      waited = waited.plus(delay(retries));
    }
    return true;
  }
}
