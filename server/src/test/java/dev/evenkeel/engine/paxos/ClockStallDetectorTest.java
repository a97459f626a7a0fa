package dev.evenkeel.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockStallDetectorTest {
  private static final long BEAT = Options.DEFAULT.heartbeat().toNanos();
  private static final long LOSS_MAX = Options.DEFAULT.lossMax().toNanos();
  private static final long LEASE = Options.DEFAULT.lease().toNanos();
  private static final int BEATS = 1_000;

  private final ClockStallDetector detector = new ClockStallDetector(Options.DEFAULT);

  /// The origin of the peer's clock, chosen so that the clock overflows during the test.
  private static final long PEER_ORIGIN = Long.MAX_VALUE - BEAT;

  @Test
  void detectsLossBeyondDriftBound() {
    assertThat(detector.detectsStall(PEER_ORIGIN, 0)).isFalse();
    assertThat(detector.detectsStall(PEER_ORIGIN + BEAT, BEAT)).isFalse();
    assertThat(detector.detectsStall(PEER_ORIGIN + 3 * BEAT, BEAT + 1)).isTrue();
    assertThat(detector.detectsStall(PEER_ORIGIN + 4 * BEAT, 2 * BEAT + 1))
        .as("a stall is reported only once")
        .isFalse();
  }

  @Test
  void toleratesLossWithinDriftBound() {
    assertThat(detector.detectsStall(PEER_ORIGIN, 0)).isFalse();
    assertThat(detector.detectsStall(PEER_ORIGIN + LOSS_MAX, 0)).isFalse();
    assertThat(detector.detectsStall(PEER_ORIGIN + 2 * LOSS_MAX + 1, 0)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {-Options.DRIFT_PERCENT, Options.DRIFT_PERCENT})
  void toleratesMaximumDrift(int percent) {
    double rate = 1 + percent / 100.0;
    double peerRate = 1 - percent / 100.0;
    for (long i = 0; i < BEATS; i++) {
      long sent = PEER_ORIGIN + (long) (i * BEAT * peerRate);
      assertThat(detector.detectsStall(sent, (long) (i * BEAT * rate)))
          .as("heartbeat %d", i)
          .isFalse();
    }
  }

  /// Some heartbeats are delayed by up to a lease and hold up the following ones.
  @Test
  void toleratesDelayedHeartbeats() {
    SplittableRandom random = new SplittableRandom(1);
    long arrival = 0;
    for (long i = 0; i < BEATS; i++) {
      long delay = random.nextLong(random.nextInt(10) == 0 ? LEASE : BEAT / 10);
      arrival = Math.max(arrival, i * BEAT + delay);
      assertThat(detector.detectsStall(PEER_ORIGIN + i * BEAT, arrival))
          .as("heartbeat %d", i)
          .isFalse();
    }
  }

  /// A hypervisor pauses its machines one after another to copy them. Heartbeats from a machine
  /// that was paused earlier appear late from then on.
  @Test
  void detectsStallUsingPeerThatStalledEarlier() {
    long paused = 5 * LEASE;
    long now = 0;
    for (; now < LEASE; now += BEAT) {
      assertThat(detector.detectsStall(PEER_ORIGIN + now, now)).isFalse();
    }
    for (; now < 4 * LEASE; now += BEAT) {
      assertThat(detector.detectsStall(PEER_ORIGIN + now - paused, now)).isFalse();
    }
    assertThat(detector.detectsStall(PEER_ORIGIN + now - paused + LEASE, now)).isTrue();
  }
}
