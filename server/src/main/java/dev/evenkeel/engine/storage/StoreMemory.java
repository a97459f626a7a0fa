package dev.evenkeel.engine.storage;

import org.rocksdb.Cache;
import org.rocksdb.HyperClockCache;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;

/// The memory budget shared by all stores in a process. It covers the block cache and the
/// memtables. A busy store may use whatever the others leave free.
///
/// Only a strict budget includes the indexes and filters of open files. They take about two bytes
/// per 1 KB item.
public final class StoreMemory implements AutoCloseable {
  static {
    // Not every RocksDB class loads the native library itself.
    RocksDB.loadLibrary();
  }

  /// Memtables may use the budget divided by this value before the writing store must flush one.
  /// They are charged to the block cache, so it gets the whole budget while nothing is written.
  private static final int MEMTABLES_SHARE = 8;

  /// A small budget gives the memtables a larger share, up to this size, because flushing tiny ones
  /// multiplies the work of compactions.
  private static final long MEMTABLE_BYTES_WANTED = 128L << 20;

  /// Lets the cache grow its table automatically. Cache hits take no lock.
  private static final long AUTO_SIZED = 0;

  private static final int SHARDS_BY_CAPACITY = -1;

  private final Cache blocks;
  private final WriteBufferManager memtables;

  private final boolean isStrict;

  private StoreMemory(long bytes, boolean isStrict) {
    this.isStrict = isStrict;
    long memtableBytesMax = bytes / (isStrict ? 2 : 3);
    long memtableBytes =
        Math.max(bytes / MEMTABLES_SHARE, Math.min(memtableBytesMax, MEMTABLE_BYTES_WANTED));
    blocks = new HyperClockCache(bytes, AUTO_SIZED, SHARDS_BY_CAPACITY, false);
    memtables = new WriteBufferManager(memtableBytes, blocks, false);
  }

  /// Creates a budget. Memory is allocated on demand.
  ///
  /// @param bytes the total for all stores opened with this budget. Increase this first when
  ///   tuning: a cache hit costs a fifth as much as a read from the page cache.
  public static StoreMemory of(long bytes) {
    return new StoreMemory(bytes, false);
  }

  /// Creates a budget that holds for any amount of data.
  public static StoreMemory strict(long bytes) {
    return new StoreMemory(bytes, true);
  }

  boolean isStrict() {
    return isStrict;
  }

  Cache blocks() {
    return blocks;
  }

  WriteBufferManager memtables() {
    return memtables;
  }

  /// Must be called after all stores that use this budget are closed.
  @Override
  public void close() {
    memtables.close();
    blocks.close();
  }
}
