package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.BulkWriter;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a snapshot's keys and values to a store. They arrive in order, so a large snapshot
/// becomes sorted files that the store ingests whole.
final class SnapshotLoader implements AutoCloseable {
  /// A smaller snapshot stays in the store's memory.
  static final long BATCHED_BYTES = 4L << 20;

  private static final long FILE_BYTES = 64L << 20;

  private final ItemStore store;
  private long batchedBytes;
  private @Nullable BulkWriter file;
  private long fileBytes;
  private byte[] lastKey = {};

  SnapshotLoader(ItemStore store) {
    this.store = store;
  }

  /// @param pairs alternating keys and values
  void add(List<byte[]> pairs) throws IOException {
    if (batchedBytes < BATCHED_BYTES) {
      ScratchStore.put(store, pairs);
      batchedBytes += pairs.stream().mapToLong(each -> each.length).sum();
      return;
    }
    for (int i = 0; i < pairs.size(); i += 2) {
      if (fileBytes >= FILE_BYTES || Arrays.compareUnsigned(pairs.get(i), lastKey) <= 0) {
        commit();
      }
      if (file == null) {
        file = store.bulkWriter();
      }
      lastKey = pairs.get(i);
      file.put(lastKey, pairs.get(i + 1));
      fileBytes += (long) lastKey.length + pairs.get(i + 1).length;
    }
  }

  /// Makes everything that was added visible.
  void commit() throws IOException {
    if (file != null) {
      file.seal();
      file.commit();
      close();
    }
  }

  @Override
  public void close() {
    if (file != null) {
      file.close();
      file = null;
      fileBytes = 0;
    }
  }
}
