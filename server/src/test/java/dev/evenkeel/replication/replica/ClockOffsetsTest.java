package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests when a node trusts its own wall clock.
class ClockOffsetsTest {
  private static final Duration DAY = Duration.ofDays(1);

  private long nanos = -5;
  private long micros = 1_700_000_000_000_000L;

  private final Clock clock =
      new Clock() {
        @Override
        public long monotonicNanos() {
          return nanos;
        }

        @Override
        public long wallMicros() {
          return micros;
        }
      };

  private final ClockOffsets clocks = new ClockOffsets(clock);

  private void advance(Duration time) {
    nanos += time.toNanos();
    micros += time.toNanos() / 1_000;
  }

  /// Records a reading from a peer whose clock is ahead of the local one by the given amount.
  private void receive(long node, Duration ahead) {
    clocks.record(node, micros + ahead.toNanos() / 1_000);
  }

  @Test
  void stoppedNodesDoNotOutvoteACorrection() {
    for (long stopped = 4; stopped <= 6; stopped++) {
      receive(stopped, Duration.ZERO);
    }
    advance(Duration.ofSeconds(10));
    micros += DAY.toNanos() / 1_000;
    receive(2, Duration.ZERO);
    advance(Duration.ofMillis(300));
    receive(3, Duration.ZERO);
    assertThat(clocks.wallMicros()).isEqualTo(micros);
  }

  @Test
  void singleNodeTrustsItsClock() {
    assertThat(clocks.ahead()).isZero();
    assertThat(clocks.isAhead()).isFalse();
  }

  @Test
  void distrustsAClockThatJumpsAhead() {
    receive(2, Duration.ofMillis(3));
    receive(3, Duration.ofMillis(-3));
    assertThat(clocks.isAhead()).isFalse();
    micros += DAY.toNanos() / 1_000;
    assertThat(clocks.isAhead()).isTrue();
    advance(Duration.ofSeconds(30));
    assertThat(clocks.ahead()).isBetween(DAY.minusMillis(5), DAY.plusMillis(5));
  }

  @Test
  void theBoundIsFiveMinutes() {
    receive(2, ClockOffsets.AHEAD_MAX.negated());
    receive(3, ClockOffsets.AHEAD_MAX.negated());
    assertThat(clocks.isAhead()).isFalse();
    receive(2, ClockOffsets.AHEAD_MAX.negated().minusMillis(1));
    receive(3, ClockOffsets.AHEAD_MAX.negated().minusMillis(1));
    assertThat(clocks.isAhead()).isTrue();
  }

  @Test
  void trustsAClockThatIsBehind() {
    receive(2, DAY);
    receive(3, DAY);
    assertThat(clocks.isAhead()).isFalse();
    assertThat(clocks.ahead()).isEqualTo(DAY.negated());
  }

  @Test
  void oneLaggingPeerIsOutvoted() {
    receive(2, DAY.negated());
    receive(3, Duration.ZERO);
    assertThat(clocks.isAhead()).isFalse();
  }

  @Test
  void ofTwoClocksTheLaterOneIsDistrusted() {
    receive(2, DAY.negated());
    assertThat(clocks.isAhead()).isTrue();
    receive(2, DAY);
    assertThat(clocks.isAhead()).isFalse();
  }

  @Test
  void ignoresPeersThatAreSilentForAMinute() {
    receive(2, DAY.negated());
    advance(Duration.ofMinutes(1));
    assertThat(clocks.isAhead()).isTrue();
    advance(Duration.ofMillis(1));
    assertThat(clocks.isAhead()).isFalse();
  }

  @Test
  void ignoresPeersThatReportNoTime() {
    clocks.record(2, 0);
    assertThat(clocks.isAhead()).isFalse();
  }

  @Test
  void agreedTimeFollowsOnlyAMajority() {
    receive(2, DAY.negated());
    assertThat(clocks.agreed().wallMicros()).isEqualTo(micros);

    advance(Duration.ofSeconds(1));
    receive(3, DAY.negated());
    assertThat(clock.wallMillis() - clocks.agreed().wallMillis())
        .isEqualTo(DAY.minus(ClockOffsets.OFFSET_MAX).toMillis());
  }
}
