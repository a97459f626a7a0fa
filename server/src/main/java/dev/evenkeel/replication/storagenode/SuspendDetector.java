package dev.evenkeel.replication.storagenode;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Detects that the monotonic clock has paused, by comparing it with the wall clock. When a
/// suspended machine or VM resumes, its wall clock is stepped forward, either immediately or at the
/// next time synchronization. A step for any other reason looks the same. Not thread-safe.
final class SuspendDetector {
  /// A reading that takes longer is discarded, because the thread was delayed between the two
  /// clocks.
  private static final Duration READING_MAX = Duration.ofMillis(10);

  private final Clock clock;
  private final long lossMax;

  /// Wall time minus monotonic time at the last check.
  private long offset;

  /// @param lossMax how much time the monotonic clock may lose between two checks
  SuspendDetector(Clock clock, Duration lossMax) {
    this.clock = clock;
    this.lossMax = lossMax.toNanos();
    this.offset = TimeUnit.MICROSECONDS.toNanos(clock.wallMicros()) - clock.monotonicNanos();
  }

  /// Whether the monotonic clock has lost more than the allowed time since the last check.
  boolean detect() {
    long before = clock.monotonicNanos();
    long wall = TimeUnit.MICROSECONDS.toNanos(clock.wallMicros());
    if (clock.monotonicNanos() - before > READING_MAX.toNanos()) {
      return false;
    }
    long last = offset;
    offset = wall - before;
    return offset - last > lossMax;
  }
}
