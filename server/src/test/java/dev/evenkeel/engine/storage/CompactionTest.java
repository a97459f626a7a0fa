package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompactionTest {
  private static final int KEYS = 100;
  private static final int VALUE_BYTES = 20_000;

  @Test
  void removesTombstonesThatHideNothing(@TempDir Path directory) throws IOException {
    try (ItemStore store = DiskStores.open(directory);
        Batch batch = store.batch()) {
      batch.delete(new byte[] {1});
      store.write(batch);
      store.compact();
      assertThat(store.gauges().fileBytes()).isZero();
    }
  }

  @Test
  void paceFollowsTheLoad() {
    CompactionPace.Backlog none = new CompactionPace.Backlog(1, 8, 0);
    assertThat(rate(25, 1_000, none)).isEqualTo(CompactionPace.RATE_MIN);
    assertThat(rate(4, 1_000, none)).isEqualTo(CompactionPace.FULL_SPEED);
    assertThat(rate(1_000, 0, none)).isEqualTo(CompactionPace.RATE_MIN);
    assertThat(rate(1_000, 50 << 20, none)).isBetween(100L << 20, 1L << 30);
  }

  @Test
  void paceReachesFullSpeedBeforeWritesStall() {
    assertThat(
            List.of(
                new CompactionPace.Backlog(RocksSettings.DEFAULT_MEMTABLES - 1, 0, 0),
                new CompactionPace.Backlog(0, RocksTuning.LEVEL0_BUSY_FILES, 0),
                new CompactionPace.Backlog(0, 0, 8L << 30)))
        .allMatch(backlog -> rate(1_000, 0, backlog) == CompactionPace.FULL_SPEED);
  }

  @ParameterizedTest
  @CsvSource({"10, 16, 1", "10, 20, 128", "40, 14, 16"})
  void aBulkLoadHurriesCompactionsOnlyNearAStall(long seconds, int files, long factor) {
    CompactionPace pace = new CompactionPace();
    CompactionPace.Backlog backlog = new CompactionPace.Backlog(0, files, 0);
    pace.next(new CompactionPace.Sample(1, 0, 0, 1), backlog);
    assertThat(pace.next(new CompactionPace.Sample(seconds * 1_000_000_000, 10_000, 0, 1), backlog))
        .isEqualTo(factor * CompactionPace.RATE_MIN);
  }

  private static long rate(long calls, long bytes, CompactionPace.Backlog backlog) {
    return new CompactionPace()
        .next(new CompactionPace.Sample(1_000_000_000, calls, bytes, 0), backlog);
  }

  @Test
  void freesTheSpaceOfDeletedKeysAndRanges(@TempDir Path directory) throws IOException {
    try (StoreMemory memory = StoreMemory.of(64 << 20);
        ItemStore store = RocksItemStore.open(RocksSettings.of(directory), memory, _ -> {});
        Batch batch = store.batch()) {
      Random random = new Random(1);
      for (byte key = 0; key < KEYS; key++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        batch.put(new byte[] {0, key}, value);
      }
      store.write(batch);
      store.flush();
      batch.clear();
      for (int key = 0; key < KEYS; key += 2) {
        batch.delete(new byte[] {0, (byte) key});
      }
      store.write(batch);
      store.flush();
      assertThat(store.deletedBytes() / VALUE_BYTES).isEqualTo(KEYS / 2);
      store.compact();
      assertThat(store.deletedBytes()).isZero();
      assertThat(store.gauges().fileBytes() / VALUE_BYTES).isEqualTo(KEYS / 2);

      batch.clear();
      batch.deleteRange(new byte[] {0, 2}, new byte[] {0, KEYS});
      store.write(batch);
      assertThat(store.deletedBytes() / VALUE_BYTES).isBetween(KEYS / 2 - 2L, KEYS / 2L);
      store.compact();
      assertThat(store.deletedBytes()).isZero();
      assertThat(store.gauges().fileBytes() / VALUE_BYTES).isEqualTo(1);
    }
  }
}
