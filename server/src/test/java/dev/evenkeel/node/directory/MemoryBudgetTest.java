package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final long MB = 1 << 20;

  @Test
  void storesGetAsMuchAsAHeapThatTheUserHasSized() {
    assertThat(MemoryBudget.of(null, 512 * MB)).isEqualTo(new MemoryBudget(512 * MB, false));
  }

  @Test
  void defaultIsSmallAndIsStrictOnlyInASmallContainer() {
    assertThat(MemoryBudget.of("auto", 1_024 * MB)).isEqualTo(new MemoryBudget(192 * MB, false));
    assertThat(MemoryBudget.of("auto", 358 * MB).isStrict()).isTrue();
  }

  @Test
  void heapAndStoresLeaveRoomForTheRestOfTheProcess() {
    for (long limit : new long[] {400, 1_024, 65_536}) {
      long heap = limit * MB * 35 / 100;
      long stores = MemoryBudget.of(Long.toString(limit), heap).storeBytes();
      assertThat(limit * MB - heap - stores)
          .isBetween(140 * MB + limit * MB / 6, 140 * MB + limit * MB / 5);
    }
  }
}
