package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoreMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotLoaderTest {
  @Test
  void largeSnapshotArrivesWholeEvenIfItsRangesAreOutOfOrder(@TempDir Path directory)
      throws IOException {
    byte[] keys = {5, 6, 7, 8, 1, 2, 9};
    try (StoreMemory memory = StoreMemory.of(32 << 20);
        ItemStore store = RocksItemStore.open(RocksSettings.of(directory), memory, _ -> {});
        SnapshotLoader loader = new SnapshotLoader(store)) {
      for (byte key : keys) {
        loader.add(List.of(new byte[] {key}, value(key)));
      }
      loader.commit();

      for (byte key : keys) {
        assertThat(Arrays.equals(store.get(new byte[] {key}), value(key))).isTrue();
      }
    }
  }

  private static byte[] value(byte key) {
    return Arrays.copyOf(new byte[] {key}, (int) SnapshotLoader.BATCHED_BYTES / 2);
  }
}
