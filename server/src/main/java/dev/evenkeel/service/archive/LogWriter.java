package dev.evenkeel.service.archive;

import java.io.IOException;

/// Writes a process's log batches and watermarks to the archive. Thread-safe. Methods block.
interface LogWriter {
  /// Whether batches and snapshots have a hash chain, as from cluster version 3 on.
  boolean isChained();

  /// Writes a batch, now or with the next [#flush].
  ///
  /// @param onDurable runs once this batch and all earlier ones are in the archive; must not block
  void write(long group, EncodedBatch batch, Runnable onDurable) throws IOException;

  /// Makes all batches durable.
  void flush() throws IOException;

  /// Makes all batches durable, together with watermarks that rely on them.
  void publish(ArchiveWatermarks watermarks) throws IOException;

  /// The writer of cluster version 2, which writes one object per batch.
  record PerGroup(RegionArchive archive, int node) implements LogWriter {
    @Override
    public boolean isChained() {
      return false;
    }

    @Override
    public void write(long group, EncodedBatch batch, Runnable onDurable) throws IOException {
      batch.write(archive.sink(), archive.layout().log(group));
      onDurable.run();
    }

    @Override
    public void flush() {}

    @Override
    public void publish(ArchiveWatermarks watermarks) throws IOException {
      watermarks.write(archive, node);
    }
  }
}
