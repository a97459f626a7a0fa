package dev.evenkeel.service.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackfillPaceTest {
  private static final long MILLI = 1_000_000;

  private long demand = 7;
  private final BackfillPace pace = new BackfillPace(IndexOptions.DEFAULT, () -> demand, 0);

  @Test
  void anIdlePartitionIsLimitedOnlyByItems() {
    assertThat(pace.pageBytes(0)).isEqualTo(IndexOptions.DEFAULT.bytesMax());
    pace.onPage(250, 300 << 10, 0);
    assertThat(pace.nextPageAt()).isEqualTo(10 * MILLI);
  }

  @Test
  void aRequestSlowsTheBackfillForASecond() {
    demand++;
    assertThat(pace.pageBytes(0)).isEqualTo(32 << 10);
    pace.onPage(1, 384 << 10, 0);
    assertThat(pace.nextPageAt()).isEqualTo(125 * MILLI);
    assertThat(pace.pageBytes(999 * MILLI)).isEqualTo(32 << 10);
    assertThat(pace.pageBytes(1_000 * MILLI)).isEqualTo(IndexOptions.DEFAULT.bytesMax());
  }
}
