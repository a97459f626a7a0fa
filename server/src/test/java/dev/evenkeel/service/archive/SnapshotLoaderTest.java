package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.node.directory.ScratchDirectory;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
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
    MemoryObjectStore objects = new MemoryObjectStore();
    try (SpillingStore scratch = new SpillingStore(new ScratchDirectory(directory));
        SnapshotLoader loader = new SnapshotLoader(scratch, Progress.IGNORED)) {
      for (byte key : keys) {
        ChunkedObject.write(objects, "pairs", key, List.of(new byte[] {key}, value(key)));
        String name = ChunkedObject.name("pairs", key);
        loader.load(name, Records.fetch(objects, name));
      }
      loader.commit();
      ItemStore store = scratch.store();

      for (byte key : keys) {
        assertThat(Arrays.equals(store.get(new byte[] {key}), value(key))).isTrue();
      }
    }
  }

  @Test
  void smallSnapshotStaysInMemoryAndALargerOneMovesToDiskWhole(@TempDir Path directory)
      throws IOException {
    try (SpillingStore scratch = new SpillingStore(new ScratchDirectory(directory))) {
      for (int i = 0; i < 100_000; i++) {
        ScratchStore.put(
            scratch.withRoomFor(0), List.of(ByteBuffer.allocate(4).putInt(i).array(), new byte[1]));
        if (i == 1_000) {
          assertThat(directory).isEmptyDirectory();
        }
      }

      assertThat(directory).isNotEmptyDirectory();
      assertThat(scratch.store().get(new byte[4])).hasSize(1);
    }
  }

  private static byte[] value(byte key) {
    return Arrays.copyOf(new byte[] {key}, (int) SnapshotLoader.BATCHED_BYTES / 2);
  }
}
