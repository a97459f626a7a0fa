package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SuspendDetectorTest {
  private static final Duration LOSS_MAX = Duration.ofMillis(100);

  /// A fake clock whose wall time and monotonic time advance independently.
  private static final class TwoClocks implements Clock {
    private long nanos = -5;
    private long micros = 1_767_225_600_000_000L;

    /// The time that each clock reading takes.
    private long readingNanos;

    void advance(Duration monotonic, Duration wall) {
      nanos += monotonic.toNanos();
      micros += wall.toNanos() / 1_000;
    }

    @Override
    public long monotonicNanos() {
      nanos += readingNanos;
      return nanos;
    }

    @Override
    public long wallMicros() {
      micros += readingNanos / 1_000;
      return micros;
    }
  }

  private final TwoClocks clock = new TwoClocks();
  private final SuspendDetector detector = new SuspendDetector(clock, LOSS_MAX);

  @Test
  void detectsNothingWhenBothClocksAdvance() {
    clock.advance(Duration.ofHours(1), Duration.ofHours(1));
    assertThat(detector.detect()).isFalse();
    clock.advance(Duration.ZERO, LOSS_MAX);
    assertThat(detector.detect()).as("within the allowed clock drift").isFalse();
  }

  @Test
  void detectsAWallClockJumpOnce() {
    clock.advance(Duration.ofMillis(1), Duration.ofSeconds(1));
    assertThat(detector.detect()).isTrue();
    assertThat(detector.detect()).isFalse();
  }

  @Test
  void ignoresABackwardWallClockJump() {
    clock.advance(Duration.ofMillis(1), Duration.ofHours(-1));
    assertThat(detector.detect()).isFalse();
  }

  /// A check is skipped if the thread is delayed between the two readings. The next check detects
  /// the suspension.
  @Test
  void discardsASlowReading() {
    clock.readingNanos = Duration.ofMillis(200).toNanos();
    clock.advance(Duration.ZERO, Duration.ofSeconds(1));
    assertThat(detector.detect()).isFalse();
    clock.readingNanos = 0;
    assertThat(detector.detect()).isTrue();
  }
}
