package dev.evenkeel.platform.deletion;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.SteppedClock;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrustedTimeTest {
  private static final Duration AGE = ofMinutes(10);

  private final SteppedClock clock = new SteppedClock();
  private TrustedTime time = new TrustedTime(clock);

  @BeforeEach
  void begin() {
    var _ = time.state();
  }

  private void run(Duration duration) {
    for (long minutes = duration.toMinutes(); minutes > 0; minutes--) {
      clock.advance(ofMinutes(1));
      var _ = time.read();
    }
  }

  private Duration jump(Duration by) {
    clock.jump(by);
    return lag();
  }

  private Duration lag() {
    return time.read().lag();
  }

  private void restart(Duration downtime) {
    TrustedTime.State stored = time.state();
    clock.advance(downtime);
    time = new TrustedTime(clock);
    time.resume(stored);
  }

  @Test
  void aTimeThatIsOnlyPresumedYieldsToAPeerAndIsNotReported() {
    long right = time.reportedMicros();
    clock.jump(ofDays(40));
    time = new TrustedTime(clock);
    time.presume(clock.wallMicros());
    assertThat(time.reportedMicros()).isZero();

    time.onPeerReport(right);
    assertThat(lag()).isEqualTo(ofDays(40));
    assertThat(time.reportedMicros()).isEqualTo(right);
  }

  @Test
  void aJumpIsTrustedAfterADay() {
    run(ofHours(23));
    assertThat(jump(ofDays(40))).isEqualTo(ofDays(40));
    run(ofHours(23));
    assertThat(time.read())
        .matches(TrustedTime.Reading::hasJumped)
        .returns(ofDays(40), TrustedTime.Reading::lag)
        .returns(ofHours(1), TrustedTime.Reading::lagLeft);
    run(ofHours(1));
    assertThat(lag()).isZero();
    assertThat(time.read().hasJumped()).isFalse();
  }

  @Test
  void smallStepsAddUp() {
    assertThat(jump(ofMinutes(4))).isZero();
    assertThat(jump(ofMinutes(4))).isEqualTo(ofMinutes(8));
  }

  @Test
  void aSecondJumpHasItsOwnWait() {
    jump(ofHours(2));
    run(ofHours(23));
    jump(ofDays(40));
    assertThat(time.read().lagLeft()).isEqualTo(ofHours(25));
    run(ofHours(1));
    assertThat(lag()).isEqualTo(ofDays(40));
    run(ofDays(1));
    assertThat(lag()).isZero();
  }

  @Test
  void aCorrectionEndsTheWait() {
    jump(ofDays(40));
    run(ofHours(23));
    assertThat(jump(ofDays(-40))).isZero();
    jump(ofDays(40));
    run(ofHours(23));
    assertThat(lag()).isEqualTo(ofDays(40));
  }

  @Test
  void anAcceptedTimeIsForgottenWhenTheClockIsSetBack() {
    jump(ofDays(40));
    time.accept(Long.MAX_VALUE);
    assertThat(lag()).isZero();
    assertThat(jump(ofDays(-40))).isZero();
    assertThat(jump(ofDays(40))).isEqualTo(ofDays(40));
  }

  @Test
  void acceptsOnlyUpToTheGivenTime() {
    jump(ofHours(2));
    long seen = clock.wallMicros();
    jump(ofDays(40));
    time.accept(seen);
    assertThat(lag()).isEqualTo(ofDays(40));
  }

  @Test
  void downtimeIsALagWithoutAnAlarmAndTheWaitSurvivesRestarts() {
    restart(ofHours(14));
    assertThat(lag()).isEqualTo(ofHours(14));
    assertThat(time.read().hasJumped()).isFalse();
    run(ofHours(20));
    restart(Duration.ZERO);
    run(ofHours(4));
    assertThat(lag()).isZero();
  }

  @Test
  void aLaptopThatIsOffEveryNightKeepsCatchingUp() {
    for (int day = 0; day < 60; day++) {
      restart(ofHours(16));
      run(ofHours(8));
      assertThat(lag()).isLessThan(ofDays(4));
    }
  }

  @Test
  void aNodeTakesTheTimeOfItsPeers() {
    TrustedTime returning = new TrustedTime(clock);
    TrustedTime.State stored = returning.state();
    run(ofHours(3));
    jump(ofDays(40));
    returning = new TrustedTime(clock);
    returning.resume(stored);
    TrustedTime joining = new TrustedTime(clock);
    time.onPeerReport(joining.reportedMicros());
    time.onPeerReport(returning.reportedMicros());

    for (TrustedTime node : new TrustedTime[] {returning, joining, time}) {
      node.onPeerReport(time.reportedMicros());
      assertThat(node.read().lag()).isEqualTo(ofDays(40));
    }
  }

  @Test
  void clocksThatAreCorrectedWithinADayNeverExpireDataEarly() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 200; round++) {
      Duration error = Duration.ZERO;
      for (int step = 0; step < 4; step++) {
        Duration by = ofMinutes(random.nextLong(-2, 1L << random.nextInt(18)));
        error = error.plus(by);
        clock.jump(by);
        if (random.nextBoolean()) {
          restart(ofMinutes(random.nextInt(3)));
        }
        run(ofMinutes(random.nextInt(350)));
        assertThat(error.minus(lag())).isLessThanOrEqualTo(TrustedTime.TOLERANCE);
      }
      jump(error.negated());
    }
  }

  @Test
  void aDisabledTimeIsTheWallClock() {
    time.disable();
    assertThat(jump(ofDays(40))).isZero();
  }

  @Test
  void shortLifetimesWaitUntilTheClockHasBeenSteadyForAsLong() {
    assertThat(time.cutoffMillis(AGE)).isZero();
    for (Duration step : new Duration[] {ofMinutes(1), ofMinutes(-1), ofDays(40), ofDays(-40)}) {
      run(AGE);
      long before = clock.wallMillis();
      jump(step);
      run(AGE.minusMinutes(1));
      assertThat(time.cutoffMillis(AGE)).isZero();
      assertThat(time.hasLasted(before, AGE)).isFalse();
      run(ofMinutes(1));
      assertThat(time.cutoffMillis(AGE)).isEqualTo(clock.wallMillis() - AGE.toMillis());
      run(ofMinutes(1));
      assertThat(time.hasLasted(before, AGE)).isTrue();
    }
  }

  @Test
  void aMonotonicClockThatStepsBackLeavesNoNegativeWait() {
    long[] nanos = {1_000_000};
    TrustedTime stepping =
        new TrustedTime(
            new Clock() {
              @Override
              public long wallMicros() {
                return 1_000_000_000;
              }

              @Override
              public long monotonicNanos() {
                return nanos[0];
              }
            });
    stepping.state();
    nanos[0] -= 29_000;

    assertThat(stepping.state().waitedMicros()).isZero();
  }
}
