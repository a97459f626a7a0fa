package dev.evenkeel.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandstillTest {
  private static final long BEAT = Options.DEFAULT.heartbeat().toNanos();
  private static final long LOSS_MAX = Options.DEFAULT.lossMax().toNanos();
  private static final long LEASE = Options.DEFAULT.lease().toNanos();
  private static final int BEATS = 1_000;

  private final Standstill standstill = new Standstill(Options.DEFAULT);

  /// The origin of the peer's clock, chosen so that the clock overflows during the test.
  private static final long OTHERS = Long.MAX_VALUE - BEAT;

  @Test
  void aClockThatLostMoreThanItsBoundHasStoodStill() {
    assertThat(standstill.isSeen(OTHERS, 0)).isFalse();
    assertThat(standstill.isSeen(OTHERS + BEAT, BEAT)).isFalse();
    assertThat(standstill.isSeen(OTHERS + 3 * BEAT, BEAT + 1)).isTrue();
    assertThat(standstill.isSeen(OTHERS + 4 * BEAT, 2 * BEAT + 1)).as("said once").isFalse();
  }

  @Test
  void whatTheBoundCoversIsNoStandstill() {
    assertThat(standstill.isSeen(OTHERS, 0)).isFalse();
    assertThat(standstill.isSeen(OTHERS + LOSS_MAX, 0)).isFalse();
    assertThat(standstill.isSeen(OTHERS + 2 * LOSS_MAX + 1, 0)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {-Options.DRIFT_PERCENT, Options.DRIFT_PERCENT})
  void clocksWithinTheirBoundShowNone(int percent) {
    double rate = 1 + percent / 100.0;
    double othersRate = 1 - percent / 100.0;
    for (long i = 0; i < BEATS; i++) {
      long sent = OTHERS + (long) (i * BEAT * othersRate);
      assertThat(standstill.isSeen(sent, (long) (i * BEAT * rate))).as("heartbeat %d", i).isFalse();
    }
  }

  /// Some heartbeats are delayed by up to a lease and hold up the following ones.
  @Test
  void lateMessagesShowNone() {
    SplittableRandom random = new SplittableRandom(1);
    long comes = 0;
    for (long i = 0; i < BEATS; i++) {
      long way = random.nextLong(random.nextInt(10) == 0 ? LEASE : BEAT / 10);
      comes = Math.max(comes, i * BEAT + way);
      assertThat(standstill.isSeen(OTHERS + i * BEAT, comes)).as("heartbeat %d", i).isFalse();
    }
  }

  /// A hypervisor pauses its machines one after another to copy them. Heartbeats from a machine
  /// that was paused earlier appear late from then on.
  @Test
  void aStandstillIsSeenByAClockThatHasStoodStillItself() {
    long stood = 5 * LEASE;
    long now = 0;
    for (; now < LEASE; now += BEAT) {
      assertThat(standstill.isSeen(OTHERS + now, now)).isFalse();
    }
    for (; now < 4 * LEASE; now += BEAT) {
      assertThat(standstill.isSeen(OTHERS + now - stood, now)).isFalse();
    }
    assertThat(standstill.isSeen(OTHERS + now - stood + LEASE, now)).isTrue();
  }
}
