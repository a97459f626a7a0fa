package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.storagenode.ReclaimPolicy.Action;
import org.junit.jupiter.api.Test;

class ReclaimPolicyTest {
  private final ReclaimPolicy policy = new ReclaimPolicy();

  @Test
  void compactsOnceAfterALargeDeletionHasEnded() {
    assertThat(next(80, 100, 100, 0)).isEqualTo(Action.NONE);
    assertThat(next(60, 80, 100, 0)).isEqualTo(Action.NONE);
    assertThat(next(60, 60, 100, 0)).isEqualTo(Action.COMPACT);
    assertThat(next(60, 60, 100, 0)).as("after a failed pass").isEqualTo(Action.COMPACT);
    policy.onCompacted();
    assertThat(next(60, 60, 60, 0)).isEqualTo(Action.NONE);
  }

  @Test
  void onlyFlushesASmallShareOfALargeStore() {
    assertThat(next(99_000, 100_000, 100_000, 1_000)).isEqualTo(Action.FLUSH);
    assertThat(next(99_000, 99_000, 100_000, 1_000)).isEqualTo(Action.NONE);
  }

  @Test
  void limitsThePassesOfAQueueThatNeverStops() {
    for (int interval = 1; interval < 10; interval++) {
      assertThat(next(100, 100, 200, 100)).isEqualTo(Action.NONE);
    }
    assertThat(next(100, 100, 200, 100)).isEqualTo(Action.COMPACT);
  }

  @Test
  void compactsASmallIdleStoreOnlyAfterItHasGrown() {
    assertThat(next(40, 40, 200, 0)).isEqualTo(Action.NONE);
    policy.onIdle();
    assertThat(next(40, 40, 200, 0)).isEqualTo(Action.COMPACT);
    policy.onCompacted();
    policy.onIdle();
    assertThat(next(40, 40, 100, 0)).as("stream records remain").isEqualTo(Action.NONE);
    policy.onIdle();
    assertThat(next(1_000, 1_000, 2_000, 0)).isEqualTo(Action.NONE);
  }

  /// Takes sizes in megabytes.
  private Action next(long items, long peak, long store, long deleted) {
    return policy.next(items << 20, peak << 20, store << 20, deleted << 20);
  }
}
