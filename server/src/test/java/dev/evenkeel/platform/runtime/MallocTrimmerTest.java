package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MallocTrimmerTest {
  private Duration cpuTime = Duration.ZERO;
  private int cacheReleases;
  private int trims;
  private final MallocTrimmer memory =
      new MallocTrimmer(() -> cpuTime, () -> cacheReleases++, () -> trims++);

  private void pollAfter(Duration work) {
    cpuTime = cpuTime.plus(work);
    memory.poll();
  }

  @Test
  void trimsSeveralTimesAfterBecomingIdle() {
    pollAfter(Duration.ofSeconds(9));
    pollAfter(Duration.ofSeconds(9));
    assertThat(trims + cacheReleases).isZero();
    pollAfter(Duration.ofMillis(100));
    assertThat(trims).isEqualTo(1);
    for (int poll = 0; poll < 100; poll++) {
      pollAfter(Duration.ofMillis(100));
    }
    assertThat(trims).isEqualTo(6);
    assertThat(cacheReleases).isEqualTo(1);
    pollAfter(Duration.ofSeconds(2));
    pollAfter(Duration.ZERO);
    assertThat(trims).isEqualTo(7);
    assertThat(cacheReleases).isEqualTo(2);
  }

  @Test
  void nativeTrimSucceeds() {
    MallocTrimmer.trim();
    MallocTrimmer.ofProcess(() -> {}).poll();
  }
}
