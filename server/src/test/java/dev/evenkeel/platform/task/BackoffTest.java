package dev.evenkeel.platform.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  @Test
  void doublesUpToTheMaximumWithoutOverflowing() {
    Backoff backoff = Backoff.ofMillis(2, 50);
    assertThat(IntStream.range(0, 6).mapToLong(retries -> backoff.delay(retries).toMillis()))
        .containsExactly(2L, 4L, 8L, 16L, 32L, 50L);
    assertThat(IntStream.range(6, 200).mapToObj(backoff::delay)).containsOnly(backoff.max());
  }
}
