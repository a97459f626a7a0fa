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
  void twoStoppedNodesDoNotOutvoteTheOtherTwo() {
    receive(3, Duration.ZERO);
    receive(4, Duration.ZERO);
    advance(Duration.ofSeconds(3));
    micros += DAY.toNanos() / 1_000;
    receive(2, Duration.ofMillis(20));
    assertThat(clocks.wallMicros()).isEqualTo(micros);
  }

  @Test
  void stoppedNodeDecidesBetweenTwoRunningOnes() {
    receive(3, Duration.ZERO);
    advance(Duration.ofSeconds(3));
    receive(2, DAY.negated());
    assertThat(clocks.wallMicros()).isEqualTo(micros);
  }

  @Test
  void singleNodeTrustsItsClock() {
    assertThat(clocks.ahead()).isZero();
  }

  @Test
  void distrustsAClockThatJumpsAhead() {
    receive(2, Duration.ofMillis(3));
    receive(3, Duration.ofMillis(-3));
    assertThat(clocks.ahead()).isZero();
    micros += DAY.toNanos() / 1_000;
    advance(Duration.ofSeconds(30));
    assertThat(clocks.ahead()).isBetween(DAY.minusMillis(5), DAY.plusMillis(5));
  }

  @Test
  void trustsAClockThatIsBehind() {
    receive(2, DAY);
    receive(3, DAY);
    assertThat(clocks.ahead()).isEqualTo(DAY.negated());
  }

  @Test
  void oneLaggingPeerIsOutvoted() {
    receive(2, DAY.negated());
    receive(3, Duration.ZERO);
    assertThat(clocks.ahead()).isZero();
  }

  @Test
  void ofTwoClocksTheLaterOneIsDistrusted() {
    receive(2, DAY.negated());
    assertThat(clocks.ahead()).isEqualTo(DAY);
    receive(2, DAY);
    assertThat(clocks.ahead()).isZero();
  }

  @Test
  void ignoresPeersThatAreSilentForAMinute() {
    receive(2, DAY.negated());
    advance(Duration.ofMinutes(1));
    assertThat(clocks.ahead()).isEqualTo(DAY);
    advance(Duration.ofMillis(1));
    assertThat(clocks.ahead()).isZero();
  }

  @Test
  void ignoresPeersThatReportNoTime() {
    clocks.record(2, 0);
    assertThat(clocks.ahead()).isZero();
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
