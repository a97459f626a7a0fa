package dev.evenkeel.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.environment.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SuspensionTest {
  private static final Duration LOSS_MAX = Duration.ofMillis(100);

  /// A fake clock whose wall time and monotonic time advance independently.
  private static final class TwoClocks implements Clock {
    private long nanos = -5;
    private long micros = 1_767_225_600_000_000L;

    /// The time that each clock reading takes.
    private long readingNanos;

    void pass(Duration monotonic, Duration wall) {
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
  private final Suspension suspension = new Suspension(clock, LOSS_MAX);

  @Test
  void clocksThatGoOnTogetherShowNone() {
    clock.pass(Duration.ofHours(1), Duration.ofHours(1));
    assertThat(suspension.isSeen()).isFalse();
    clock.pass(Duration.ZERO, LOSS_MAX);
    assertThat(suspension.isSeen()).as("as much as it may lose").isFalse();
  }

  @Test
  void aWallClockThatWentOnAloneShowsOneOnce() {
    clock.pass(Duration.ofMillis(1), Duration.ofSeconds(1));
    assertThat(suspension.isSeen()).isTrue();
    assertThat(suspension.isSeen()).isFalse();
  }

  @Test
  void aWallClockThatIsSetBackShowsNone() {
    clock.pass(Duration.ofMillis(1), Duration.ofHours(-1));
    assertThat(suspension.isSeen()).isFalse();
  }

  /// A check is skipped if the thread is delayed between the two readings. The next check detects
  /// the suspension.
  @Test
  void aReadingThatTookLongSaysNothing() {
    clock.readingNanos = Duration.ofMillis(200).toNanos();
    clock.pass(Duration.ZERO, Duration.ofSeconds(1));
    assertThat(suspension.isSeen()).isFalse();
    clock.readingNanos = 0;
    assertThat(suspension.isSeen()).isTrue();
  }
}
