package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.platform.environment.SteppedClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how long a node considers an unfinished transaction to have been pending.
class FirstSeenTimesTest {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final TransactionId ONE = new TransactionId(1, 1);
  private static final TransactionId OTHER = new TransactionId(1, 2);

  private final SteppedClock clock = new SteppedClock();
  private final FirstSeenTimes firstSeen = new FirstSeenTimes(clock);

  @Test
  void becomesOldAfterLimit() {
    firstSeen.track(ONE);
    clock.advance(LIMIT.minusNanos(1));
    assertThat(firstSeen.isOlderThan(ONE, LIMIT)).isFalse();
    clock.advance(Duration.ofNanos(1));
    assertThat(firstSeen.isOlderThan(ONE, LIMIT)).isTrue();
  }

  @Test
  void trackingAgainDoesNotResetAge() {
    firstSeen.track(ONE);
    clock.advance(LIMIT);
    firstSeen.track(ONE);
    firstSeen.trackOnly(List.of(ONE));
    assertThat(firstSeen.isOlderThan(ONE, LIMIT)).isTrue();
  }

  @Test
  void untrackedTransactionIsNotOld() {
    clock.advance(LIMIT);
    assertThat(firstSeen.isOlderThan(OTHER, LIMIT)).isFalse();
  }

  @Test
  void droppedTransactionRestartsItsAge() {
    firstSeen.track(ONE);
    clock.advance(LIMIT);
    firstSeen.trackOnly(List.of(OTHER));
    firstSeen.trackOnly(List.of(ONE));
    assertThat(firstSeen.isOlderThan(ONE, LIMIT)).isFalse();
    assertThat(firstSeen.isOlderThan(OTHER, LIMIT)).isFalse();
  }

  @Test
  void ignoresWallClock() {
    firstSeen.track(ONE);
    clock.jump(Duration.ofDays(1));
    assertThat(firstSeen.isOlderThan(ONE, LIMIT)).isFalse();
  }
}
