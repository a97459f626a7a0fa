package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final long MB = 1 << 20;

  @Test
  void storesGetAsMuchAsAHeapThatTheUserHasSized() {
    assertThat(MemoryBudget.of(null, 512 * MB, 0)).isEqualTo(new MemoryBudget(512 * MB, false));
  }

  @Test
  void defaultIsSmallAndIsStrictOnlyInASmallContainer() {
    assertThat(MemoryBudget.of("auto", 1_024 * MB, 0)).isEqualTo(new MemoryBudget(192 * MB, false));
    assertThat(MemoryBudget.of("auto", 358 * MB, 0).isStrict()).isTrue();
  }

  @Test
  void clusterNodeUsesAQuarterOfItsMachineUnlessItHasALimit() {
    assertThat(MemoryBudget.of("auto", 1_024 * MB, 65_536 * MB).storeBytes())
        .isEqualTo(16_384 * MB);
    assertThat(MemoryBudget.of("400", 140 * MB, 65_536 * MB))
        .isEqualTo(MemoryBudget.of("400", 140 * MB, 0));
  }

  @Test
  void heapAndStoresLeaveRoomForTheRestOfTheProcess() {
    for (long limit : new long[] {400, 1_024, 65_536}) {
      long heap = limit * MB * 35 / 100;
      long stores = MemoryBudget.of(Long.toString(limit), heap, 0).storeBytes();
      assertThat(limit * MB - heap - stores)
          .isBetween(140 * MB + limit * MB / 6, 140 * MB + limit * MB / 5);
    }
  }
}
