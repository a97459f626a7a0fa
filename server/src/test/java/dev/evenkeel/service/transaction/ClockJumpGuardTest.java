package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.SteppedClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests when a node may trust its wall clock to expire old entries.
class ClockJumpGuardTest {
  private static final Duration AGE = Duration.ofMinutes(10);

  private final SteppedClock clock = new SteppedClock();
  private final ClockJumpGuard guard = new ClockJumpGuard(clock);

  @Test
  void noCutoffRightAfterStart() {
    clock.advance(AGE.minusNanos(1));
    assertThat(guard.cutoffMillis(AGE)).isZero();
  }

  @Test
  void stableClockYieldsCutoff() {
    clock.advance(AGE);
    assertThat(guard.cutoffMillis(AGE)).isEqualTo(clock.wallMillis() - AGE.toMillis());
  }

  @Test
  void noCutoffAfterJumpUntilStableAgain() {
    for (Duration jump : new Duration[] {Duration.ofMinutes(1), Duration.ofMinutes(-1)}) {
      clock.advance(AGE);
      clock.jump(jump);
      assertThat(guard.cutoffMillis(AGE)).isZero();
      clock.advance(AGE.minusNanos(1));
      assertThat(guard.cutoffMillis(AGE)).isZero();
      clock.advance(Duration.ofNanos(1));
      assertThat(guard.cutoffMillis(AGE)).isEqualTo(clock.wallMillis() - AGE.toMillis());
    }
  }

  @Test
  void smallDriftIsNotAJump() {
    clock.advance(AGE);
    clock.jump(Duration.ofSeconds(29));
    assertThat(guard.cutoffMillis(AGE)).isEqualTo(clock.wallMillis() - AGE.toMillis());
  }
}
