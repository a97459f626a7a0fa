package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionTest {
  private static final int KEYS = 100;
  private static final int VALUE_BYTES = 20_000;

  @Test
  void freesTheSpaceOfDeletedKeysAndRanges(@TempDir Path directory) throws IOException {
    try (StoreMemory memory = StoreMemory.of(64 << 20);
        ItemStore store = RocksItemStore.open(RocksSettings.of(directory), memory, _ -> {});
        Batch batch = store.batch()) {
      Random random = new Random(1);
      for (byte key = 0; key < KEYS; key++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        batch.put(new byte[] {key}, value);
      }
      store.write(batch);
      store.flush();
      batch.clear();
      for (int key = 0; key < KEYS; key += 2) {
        batch.delete(new byte[] {(byte) key});
      }
      store.write(batch);
      store.compact();
      assertThat(store.gauges().fileBytes() / VALUE_BYTES).isEqualTo(KEYS / 2);

      batch.deleteRange(new byte[] {2}, new byte[] {KEYS});
      store.write(batch);
      store.compact();
      assertThat(store.gauges().fileBytes() / VALUE_BYTES).isEqualTo(1);
    }
  }
}
