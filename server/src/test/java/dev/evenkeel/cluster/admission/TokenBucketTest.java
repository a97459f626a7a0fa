package dev.evenkeel.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class TokenBucketTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final long YEAR = Duration.ofDays(365).toNanos();

  @Test
  void staysEmptyUntilRefilled() {
    TokenBucket bucket = new TokenBucket(10, 10, 0);

    assertThat(taken(bucket, 0)).isEqualTo(10);
    assertThat(taken(bucket, 0)).isZero();
    assertThat(taken(bucket, SECOND / 2)).isEqualTo(5);
  }

  @Test
  void debtIsPaidBackBeforeTheNextRequest() {
    TokenBucket bucket = new TokenBucket(10, 10, 0);

    assertThat(bucket.take(50, 0)).isTrue();

    assertThat(bucket.debt()).isEqualTo(40);
    assertThat(bucket.take(1, 4 * SECOND)).isFalse();
    assertThat(bucket.take(1, 4 * SECOND + SECOND / 10)).isTrue();
  }

  @Test
  void forwardClockJumpFillsTheBucketOnce() {
    TokenBucket bucket = new TokenBucket(10, 10, 0);
    taken(bucket, 0);

    assertThat(taken(bucket, YEAR)).isEqualTo(10);
  }

  @Test
  void backwardClockJumpNeitherFillsNorBlocksTheBucket() {
    TokenBucket bucket = new TokenBucket(10, 10, YEAR);
    taken(bucket, YEAR);

    assertThat(taken(bucket, 0)).isZero();
    assertThat(taken(bucket, SECOND)).isEqualTo(10);
  }

  @Test
  void debtIsBounded() {
    TokenBucket bucket = new TokenBucket(10, 10, 0);

    bucket.take(1_000_000, 0);

    assertThat(bucket.take(1, 301 * SECOND)).isTrue();
  }

  @Test
  void lowRatesLoseNothingToRounding() {
    TokenBucket bucket = new TokenBucket(0.05, 2, 0);
    taken(bucket, 0);
    int taken = 0;

    for (long now = 0; now <= 2_000 * SECOND; now += SECOND / 500) {
      taken += bucket.take(1, now) ? 1 : 0;
    }

    assertThat(taken).isBetween(99, 101);
  }

  private static int taken(TokenBucket bucket, long now) {
    int taken = 0;
    while (bucket.take(1, now)) {
      taken++;
    }
    return taken;
  }

  @Test
  void noRateOverflowsTheBalance() {
    for (long rate = 10; rate < 1_000_000_000_000_000L; rate *= 3) {
      TokenBucket bucket = new TokenBucket(1, 1, 0);
      bucket.correct(100);
      bucket.setRate((double) rate, (double) rate);
      bucket.topUpTo(rate);

      assertThat(bucket.take(2, 0)).as("at rate %d", rate).isTrue();
      assertThat(bucket.take(2, YEAR)).as("after an idle year at rate %d", rate).isTrue();
    }
  }
}
