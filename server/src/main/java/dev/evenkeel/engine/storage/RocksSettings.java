package dev.evenkeel.engine.storage;

import java.nio.file.Path;

/// Settings for opening a [RocksItemStore].
///
/// @param directory the store's directory; created if missing, but its parent must exist
/// @param memtableBytes the size at which a memtable is flushed at the latest
/// @param memtables the number of memtables that may exist before writes stall
/// @param backgroundJobs maximum number of concurrent flushes and compactions
public record RocksSettings(Path directory, long memtableBytes, int memtables, int backgroundJobs) {
  public static final long DEFAULT_MEMTABLE_BYTES = 64L << 20;
  public static final int DEFAULT_MEMTABLES = 4;
  public static final int DEFAULT_BACKGROUND_JOBS = 2;

  public RocksSettings {
    if (memtableBytes <= 0 || memtables < 2 || backgroundJobs < 1) {
      throw new IllegalArgumentException("invalid memtable size, memtable count or job count");
    }
  }

  public static RocksSettings of(Path directory) {
    return new RocksSettings(
        directory, DEFAULT_MEMTABLE_BYTES, DEFAULT_MEMTABLES, DEFAULT_BACKGROUND_JOBS);
  }

  public RocksSettings withMemtableBytes(long bytes) {
    return new RocksSettings(directory, bytes, memtables, backgroundJobs);
  }
}
