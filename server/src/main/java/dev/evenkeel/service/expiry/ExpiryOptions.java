package dev.evenkeel.service.expiry;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;

/// Per-node settings for TTL processing.
///
/// @param pollInterval interval between sweeps of the node's partitions
/// @param deletionsPerSecondMax deletion rate limit across all of the node's partitions
/// @param backfillsPerSecondMax backfill scan rate limit, in items, across all of the node's
///   partitions
public record ExpiryOptions(
    Duration pollInterval, int deletionsPerSecondMax, int backfillsPerSecondMax) {
  public static final ExpiryOptions DEFAULT =
      new ExpiryOptions(Duration.ofMillis(500), 1_000, 20_000);

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  /// Returns the deadline for a change submitted now, on the monotonic clock.
  static long deadline(Clock clock) {
    return clock.monotonicNanos() + REQUEST_TIMEOUT.toNanos();
  }

  /// Returns the delay after `steps` operations that keeps the rate at or below `perSecondMax`.
  static Duration delay(int steps, int perSecondMax) {
    return Duration.ofNanos(Math.ceilDiv(steps * 1_000_000_000L, perSecondMax));
  }
}
