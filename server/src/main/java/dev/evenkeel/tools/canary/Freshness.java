package dev.evenkeel.tools.canary;

import java.time.Duration;

/// Tracks the oldest version of one item that an eventually consistent read may return. Not
/// thread-safe.
final class Freshness {
  /// A read must see a write that was acknowledged this long ago.
  private static final long LAG_NANOS_MAX = Duration.ofSeconds(30).toNanos();

  /// TTL may delete an item that has not been written for longer than this.
  private static final long LIFETIME_NANOS = Probe.RETENTION.toNanos() / 2;

  private long required;

  /// A later write, which becomes required when it is old enough, and when it was acknowledged.
  private long pending;

  private long pendingNanos;

  /// Returns the lowest sequence number that a read may return now.
  long required(long nowNanos) {
    if (nowNanos - pendingNanos > LIFETIME_NANOS) {
      pending = 0;
    }
    if (nowNanos - pendingNanos >= LAG_NANOS_MAX) {
      required = pending;
    }
    return required;
  }

  void onAcknowledged(long number, long nowNanos) {
    if (pending == required) {
      pending = number;
      pendingNanos = nowNanos;
    }
  }
}
