package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Clock;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests whether a process knows since when a clock that is set back has been wrong.
class ClockStepsTest implements Clock {
  private static final long SECOND = 1_000_000;
  private static final long START = 1_800_000_000 * SECOND;

  private final ClockSteps steps = new ClockSteps(this);
  private long elapsed;
  private long error;

  @Override
  public long monotonicNanos() {
    return elapsed * 1_000;
  }

  @Override
  public long wallMicros() {
    return START + elapsed + error;
  }

  private void watch(int seconds, long errorSeconds) {
    error = errorSeconds * SECOND;
    for (int i = 0; i < seconds; i++) {
      elapsed += SECOND;
      steps.observe(0);
    }
  }

  private ClockSteps.Unrecorded gap() {
    return Objects.requireNonNull(steps.unrecorded());
  }

  @Test
  void processThatHasSeenTheRepeatedTimesKnowsTheirStart() {
    watch(100, 0);
    watch(3, -20);
    assertThat(gap().isStartKnown()).isTrue();
    assertThat(gap().gap().from()).isEqualTo(START + 80 * SECOND - Coverage.LEDGER_LOOKAHEAD);
  }

  @Test
  void correctionLeavesTheTimesAfterAnEarlierStep() {
    watch(100, 0);
    watch(100, 60);
    watch(10, 3_600);
    watch(3, 60);
    while (gap().gap().group() == Gap.SKIPPED) {
      steps.onRecorded(gap());
    }
    assertThat(gap().gap().from()).isEqualTo(START + 260 * SECOND - Coverage.LEDGER_LOOKAHEAD);
  }

  @ParameterizedTest
  @CsvSource({"1,false", "3,true", "6,true"})
  void commitsAheadOfAStartedProcessShowAnError(int leadSeconds, boolean isError) {
    long used = START + leadSeconds * SECOND;
    for (; elapsed <= 10 * SECOND; elapsed += SECOND) {
      steps.observe(Math.max(used, wallMicros()));
    }
    assertThat(steps.isSettled()).isEqualTo(!isError);
  }

  @Test
  void processThatWasIdleAtTheJumpLeavesTheStartToTheLogs() {
    watch(100, 0);
    steps.onIdle();
    watch(10, 3_600);
    watch(3, 0);
    assertThat(gap().isStartKnown()).isFalse();
  }
}
