package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.BulkWriter;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.task.Work;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a snapshot's keys and values to a store. They arrive in order, so a large snapshot
/// becomes sorted files that the store ingests whole.
final class SnapshotLoader implements AutoCloseable {
  /// A smaller snapshot stays in the store's memory.
  static final long BATCHED_BYTES = 4L << 20;

  private static final long FILE_BYTES = 64L << 20;

  /// What a record costs in memory beyond its bytes.
  private static final int RECORD_OVERHEAD_BYTES = 24;

  private final SpillingStore scratch;
  private final Progress progress;

  /// The memory that the records of the current object take.
  private long objectBytes;

  private long batchedBytes;
  private @Nullable BulkWriter file;
  private long fileBytes;
  private byte[] lastKey = {};

  SnapshotLoader(SpillingStore scratch, Progress progress) {
    this.scratch = scratch;
    this.progress = progress;
  }

  /// Adds the pairs of one object, a few at a time, so that the task can pause in between.
  void load(String name, byte[] content) throws IOException {
    List<byte[]> pairs = parse(name, content);
    int from = 0;
    long bytes = 0;
    for (int to = 2; to <= pairs.size(); to += 2) {
      bytes += (long) pairs.get(to - 2).length + pairs.get(to - 1).length;
      if (to == pairs.size() || bytes >= Work.REPLAY.slice()) {
        progress.onRead(bytes);
        add(pairs.subList(from, to), scratch.withRoomFor(bytes));
        from = to;
        bytes = 0;
      }
    }
  }

  /// A small object may expand to megabytes. Many small rebuilds run at once, so the store moves to
  /// disk, and waits for its turn there, before the object is complete in memory.
  private List<byte[]> parse(String name, byte[] content) throws IOException {
    objectBytes = 0;
    try {
      return Records.parse(name, content, this::onDecompressed);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void onDecompressed(long bytes) {
    progress.onDecompressed(bytes);
    objectBytes += bytes + RECORD_OVERHEAD_BYTES;
    try {
      scratch.withRoomFor(objectBytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// @param pairs alternating keys and values
  private void add(List<byte[]> pairs, ItemStore store) throws IOException {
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
