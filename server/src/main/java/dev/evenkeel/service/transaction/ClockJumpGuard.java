package dev.evenkeel.service.transaction;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;

/// Computes expiry cutoffs that are safe against wall-clock jumps. After a jump, and after startup,
/// when an earlier jump cannot be ruled out, nothing expires until the clock has been stable for
/// the whole retention period. Not thread-safe.
final class ClockJumpGuard {
  /// Drift between the wall clock and the monotonic clock beyond this counts as a jump.
  private static final Duration JUMP = Duration.ofSeconds(30);

  private static final long NANOS_PER_MICRO = 1_000;

  private final Clock clock;
  private long steadySinceNanos;

  /// Wall-clock time minus monotonic time.
  private long offsetMicros;

  ClockJumpGuard(Clock clock) {
    this.clock = clock;
    this.steadySinceNanos = clock.monotonicNanos();
    this.offsetMicros = offset();
  }

  private long offset() {
    return clock.wallMicros() - clock.monotonicNanos() / NANOS_PER_MICRO;
  }

  /// Returns the time before which events are older than `age`, in ms since the epoch, or 0 if the
  /// clock has not been stable for that long.
  long cutoffMillis(Duration age) {
    if (Math.abs(offset() - offsetMicros) > JUMP.toNanos() / NANOS_PER_MICRO) {
      steadySinceNanos = clock.monotonicNanos();
      offsetMicros = offset();
    }
    return clock.monotonicNanos() - steadySinceNanos < age.toNanos()
        ? 0
        : clock.wallMillis() - age.toMillis();
  }
}
