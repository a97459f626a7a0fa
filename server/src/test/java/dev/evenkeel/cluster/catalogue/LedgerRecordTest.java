package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Partitioning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerRecordTest {
  @Test
  void splitsHalveTheLargestPartitionsFirst() {
    assertThat(LedgerRecord.after(1, 7).all())
        .extracting(
            partition -> partition.from().length() == 0 ? 0 : partition.from().array()[0] & 0xff)
        .containsExactly(0, 0x20, 0x40, 0x60, 0x80, 0xa0, 0xc0, 0xe0);
  }

  @Test
  void plansOnlySplitsWhoseParentExists() {
    Partitioning planned = LedgerRecord.planGrowth(LedgerRecord.after(2, 0), 9, 5);

    assertThat(planned.planned()).hasSize(2);
    assertThat(LedgerRecord.planGrowth(planned, 9, 6)).isEqualTo(planned);
  }

  @Test
  void neverShrinks() {
    Partitioning ledger = LedgerRecord.after(4, 3);

    assertThat(LedgerRecord.planGrowth(ledger, 2, 5)).isEqualTo(ledger);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4})
  void theLargestLedgerHasDistinctReservedGroups(int initialCount) {
    Partitioning ledger = LedgerRecord.after(initialCount, Partitioning.COUNT_MAX - initialCount);

    assertThat(ledger.count()).isEqualTo(Partitioning.COUNT_MAX);
    assertThat(ledger.numbers()).doesNotHaveDuplicates().allMatch(ReservedGroups::has);
    assertThat(LedgerRecord.planGrowth(ledger, 5_000, 5)).isEqualTo(ledger);
  }
}
