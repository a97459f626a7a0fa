package dev.evenkeel.engine.storage;

import java.nio.file.Path;

/// Settings for opening a [RocksItemStore].
///
/// @param directory the store's directory; created if missing, but its parent must exist
/// @param memtableBytes the size at which a memtable is flushed at the latest
/// @param memtables the number of memtables that may exist before writes stall
/// @param processors the number of cores that the store is tuned for
public record RocksSettings(Path directory, long memtableBytes, int memtables, int processors) {
  public static final long DEFAULT_MEMTABLE_BYTES = 64L << 20;
  public static final int DEFAULT_MEMTABLES = 4;

  public RocksSettings {
    if (memtableBytes <= 0 || memtables < 2 || processors < 1) {
      throw new IllegalArgumentException(
          "invalid memtable size, memtable count or processor count");
    }
  }

  public static RocksSettings of(Path directory) {
    return new RocksSettings(directory, DEFAULT_MEMTABLE_BYTES, DEFAULT_MEMTABLES, 1);
  }

  public RocksSettings withMemtableBytes(long bytes) {
    return new RocksSettings(directory, bytes, memtables, processors);
  }

  public RocksSettings withProcessors(int count) {
    return new RocksSettings(directory, memtableBytes, memtables, count);
  }

  /// Returns the maximum number of concurrent flushes and compactions. RocksDB uses a quarter of
  /// them for flushes, and at least one.
  int backgroundJobs() {
    return Math.clamp(processors / 2, 2, 16);
  }

  /// Replicas apply their entries on many threads. With few cores those rarely meet, and exclusive
  /// inserts are cheaper.
  boolean hasConcurrentInserts() {
    return processors >= 4;
  }
}
