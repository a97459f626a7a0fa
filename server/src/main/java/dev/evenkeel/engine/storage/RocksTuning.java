package dev.evenkeel.engine.storage;

import java.util.List;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.SstPartitionerFactory;
import org.rocksdb.SstPartitionerFixedPrefixFactory;

/// The RocksDB configuration and the reasons for it. Owns the native option objects, which must
/// outlive the database opened with them.
///
/// The goal is a write cost that stays flat from ten thousand to a million items, and a read cost
/// that depends only on whether the block is cached.
final class RocksTuning implements AutoCloseable {
  static {
    // Not every RocksDB class loads the native library itself.
    RocksDB.loadLibrary();
  }

  /// Four times RocksDB's default of 4 KB, which shrinks the index to a quarter and reduces CPU
  /// time and I/O per put.
  private static final long BLOCK_BYTES = 16 << 10;

  /// Gives a 1% false positive rate. Inserts look up keys that do not exist, so the last level has
  /// filters too.
  private static final double FILTER_BITS_PER_KEY = 10;

  /// The number of level 0 files that triggers a compaction. Twice RocksDB's default of 4, which
  /// halves write amplification while a read of an absent key still checks only a few filters.
  static final int LEVEL0_COMPACTION_FILES = 8;

  /// See [ItemStore#isBusy].
  static final int LEVEL0_BUSY_FILES = 20;

  private static final int LEVEL0_SLOWDOWN_FILES = 24;
  private static final int LEVEL0_STOP_FILES = 40;

  /// A compaction of level 0 rewrites the whole base level, and needs that space twice. A store
  /// above this size keeps most of its data in lower levels instead. It is RocksDB's default.
  private static final long BASE_LEVEL_BYTES = 256L << 20;

  static final long FILE_BYTES = 64L << 20;

  /// The input of one compaction below level 0. Its files are freed only when it ends, so with
  /// RocksDB's default of 25 files, a store of a gigabyte would briefly take twice its space.
  static final long COMPACTION_BYTES = 4 * FILE_BYTES;

  /// Dirty pages are written back in increments of this size instead of all at the end.
  private static final long WRITE_BACK_BYTES = 256 << 10;

  /// A replaced file is truncated in steps of this size. On a file system that discards freed
  /// blocks, deleting the inputs of a compaction at once blocks the log for hundreds of
  /// milliseconds.
  private static final long DELETION_STEP_BYTES = 1 << 20;

  /// The Bloom filter's share of the memtable size; about 150 bits per key for 1 KB items.
  private static final double MEMTABLE_FILTER_SHARE = 0.02;

  /// Keeps looking for a deleted file's blocks in the cache even if very few are found.
  private static final String EVICTION_EFFORT = "1000";

  /// The first read after a range deletion sorts all those in the memtable, so it is flushed once
  /// it has this many.
  private static final int MEMTABLE_RANGE_DELETIONS_MAX = 2_000;

  /// A paced flush or compaction gets its share in periods of this length, and sleeps for the rest
  /// of each.
  private static final long PACE_PERIOD_MICROS = 2_000;

  /// Writes are paced only when this buffer is full.
  private static final long FILE_BUFFER_BYTES = 256 << 10;

  /// RocksDB raises its default over time, and a node that is rolled back could not read the files.
  private static final int TABLE_FORMAT_VERSION = 7;

  private static final int LOG_FILES = 4;
  private static final long LOG_FILE_BYTES = 4 << 20;
  private static final long MANIFEST_BYTES = 16 << 20;

  private final StoreMemory memory;
  private final BloomFilter filter;
  private final Options options;

  /// Keeps the ledger, whose keys sort last and have another first byte, in files of its own. A
  /// shared file would span the keys of every new table, so a restore's files would start in level
  /// 0 and be rewritten on their way down.
  private final SstPartitionerFactory fileBoundaries = new SstPartitionerFixedPrefixFactory(1);

  private final SstFileManager deletions = deletions();
  private final FlushBarrier barrier = new FlushBarrier();
  private final RateLimiter limiter =
      new RateLimiter(
          CompactionPace.FULL_SPEED,
          PACE_PERIOD_MICROS,
          RateLimiter.DEFAULT_FAIRNESS,
          RateLimiterMode.ALL_IO);

  RocksTuning(RocksSettings settings, StoreMemory memory) {
    this.memory = memory;
    filter = new BloomFilter(FILTER_BITS_PER_KEY);
    options = evictingDeletedFiles();
    options.setCreateIfMissing(true).setTableFormatConfig(blocks()).setListeners(List.of(barrier));
    memtables(settings);
    levels();
    files();
    log();
  }

  Options options() {
    return options;
  }

  FlushBarrier barrier() {
    return barrier;
  }

  /// See [CompactionPace].
  void setRate(long bytesPerSecond) {
    limiter.setBytesPerSecond(bytesPerSecond);
    setDeletionRate(bytesPerSecond == CompactionPace.FULL_SPEED ? 0 : bytesPerSecond);
  }

  /// Returns the size of all finished data files, including the output of running compactions and
  /// the files that await deletion.
  long trackedBytes() {
    return deletions.getTotalSize();
  }

  void setDeletionRate(long bytesPerSecond) {
    deletions.setDeleteRateBytesPerSecond(bytesPerSecond);
  }

  /// A rate of 0 deletes files at once, and so does a backlog as large as the store.
  private static SstFileManager deletions() {
    try {
      return new SstFileManager(Env.getDefault(), null, 0, 1, DELETION_STEP_BYTES);
    } catch (RocksDBException e) {
      throw new IllegalStateException("cannot configure RocksDB's file deletions", e);
    }
  }

  /// Changes the options to open a store that has unreadable files, and keep compactions away from
  /// them.
  RocksTuning lenient() {
    options.setCreateIfMissing(false).setParanoidChecks(false).setDisableAutoCompactions(true);
    return this;
  }

  /// Evicts a file's blocks from the cache when a compaction deletes it. They would otherwise fill
  /// the whole cache, however small the data. RocksDB's Java API has no setter for this option.
  private static Options evictingDeletedFiles() {
    Properties properties = new Properties();
    properties.setProperty("uncache_aggressiveness", EVICTION_EFFORT);
    try (DBOptions database = new DBOptions();
        ColumnFamilyOptions family =
            ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties)) {
      return new Options(database, family);
    }
  }

  /// Keeps indexes and filters with the files, which all stay open, instead of in the block cache,
  /// so that scans cannot evict them. Every block has a checksum that is verified on read.
  private BlockBasedTableConfig blocks() {
    BlockBasedTableConfig blocks =
        new BlockBasedTableConfig()
            .setFormatVersion(TABLE_FORMAT_VERSION)
            .setBlockCache(memory.blocks())
            .setBlockSize(BLOCK_BYTES)
            .setFilterPolicy(filter)
            .setWholeKeyFiltering(true);
    return memory.isStrict() ? withCachedMetadata(blocks) : blocks;
  }

  /// Caches indexes and filters with a high priority, in small parts. Once they outgrow the cache,
  /// a read loads a few kilobytes of them instead of those of a whole file.
  private static BlockBasedTableConfig withCachedMetadata(BlockBasedTableConfig blocks) {
    return blocks
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setPinTopLevelIndexAndFilter(true);
  }

  /// A Bloom filter lets reads skip memtables that do not contain the key.
  private void memtables(RocksSettings settings) {
    options
        .setWriteBufferManager(memory.memtables())
        .setWriteBufferSize(settings.memtableBytes())
        .setMaxWriteBufferNumber(settings.memtables())
        .setMaxBackgroundJobs(settings.backgroundJobs())
        .setAllowConcurrentMemtableWrite(settings.hasConcurrentInserts())
        .setMemtableMaxRangeDeletions(MEMTABLE_RANGE_DELETIONS_MAX)
        .setMemtableWholeKeyFiltering(true)
        .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE);
  }

  /// Leaves the upper levels uncompressed because they are soon rewritten. The lower levels use
  /// LZ4, which is cheap and halves compressible data. Levels fill from the bottom up, so obsolete
  /// values take about 10% of the space and a small database skips the middle levels.
  private void levels() {
    CompressionType none = CompressionType.NO_COMPRESSION;
    CompressionType cheap = CompressionType.LZ4_COMPRESSION;
    options
        .setLevelCompactionDynamicLevelBytes(true)
        .setNumLevels(7)
        .setCompressionPerLevel(List.of(none, none, cheap, cheap, cheap, cheap, cheap))
        .setLevel0FileNumCompactionTrigger(LEVEL0_COMPACTION_FILES)
        .setLevel0SlowdownWritesTrigger(LEVEL0_SLOWDOWN_FILES)
        .setLevel0StopWritesTrigger(LEVEL0_STOP_FILES)
        .setMaxBytesForLevelBase(BASE_LEVEL_BYTES)
        .setTargetFileSizeBase(FILE_BYTES)
        .setMaxCompactionBytes(COMPACTION_BYTES)
        .setSstPartitionerFactory(fileBoundaries)
        .setOptimizeFiltersForHits(false);
  }

  /// Disables the flush on close. Unflushed writes are always dropped, so every start exercises the
  /// crash recovery path.
  private void files() {
    options
        .setMaxOpenFiles(-1)
        .setParanoidChecks(true)
        .setAvoidFlushDuringShutdown(true)
        .setRateLimiter(limiter)
        .setSstFileManager(deletions)
        .setWritableFileMaxBufferSize(FILE_BUFFER_BYTES)
        .setBytesPerSync(WRITE_BACK_BYTES)
        .setMaxManifestFileSize(MANIFEST_BYTES);
  }

  private void log() {
    options
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setKeepLogFileNum(LOG_FILES)
        .setMaxLogFileSize(LOG_FILE_BYTES)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
  }

  @Override
  public void close() {
    options.close();
    limiter.close();
    deletions.close();
    filter.close();
    fileBoundaries.close();
    barrier.close();
  }
}
