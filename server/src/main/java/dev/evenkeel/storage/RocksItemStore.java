package dev.evenkeel.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.FlushOptions;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.WriteOptions;

/// The on-disk ordered store: one RocksDB database with a single column family and RocksDB's own
/// write-ahead log disabled.
///
/// In this configuration memtables are flushed whole and in order, so a crash always leaves an
/// exact prefix of the writes.
public final class RocksItemStore implements ItemStore {
  /// The file that exists in every store's directory from the moment it is created.
  public static final String ROOT = "CURRENT";

  private final Path folder;
  private final RocksTuning tuning;
  private final RocksFailure failure;
  private final RocksDB database;
  private static final long READ_AHEAD_BYTES = 256 << 10;

  private final ReadOptions anyTier = new ReadOptions();
  private final ReadOptions memoryTier = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
  private final WriteOptions atOnce = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
  private final WriteOptions inTime = new WriteOptions().setDisableWAL(true);
  private final FlushOptions flushAndWait =
      new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
  private final Uses uses = new Uses();
  private final ReentrantLock closing = new ReentrantLock();

  /// Guarded by `closing`.
  private boolean closed;

  private RocksItemStore(RocksFailure failure, RocksTuning tuning, RocksDB database) {
    this.folder = failure.folder();
    this.failure = failure;
    this.tuning = tuning;
    this.database = database;
  }

  /// Opens the store in the configured directory, creating it if necessary.
  ///
  /// @param memory shared with other stores; must be closed after all of them
  /// @param onFailure receives a [CorruptStoreException] when corruption is found later, and a
  ///     [StoppedStoreException] when the store stops accepting writes; may be called on any thread
  ///     and more than once
  /// @throws IOException if another process has the store open or its files cannot be read
  /// @throws CorruptStoreException if its files are corrupt
  public static RocksItemStore open(
      RocksSettings settings, StoreMemory memory, Consumer<IOException> onFailure)
      throws IOException {
    RocksTuning tuning = new RocksTuning(settings, memory);
    try {
      RocksDB database = RocksDB.open(tuning.options(), settings.folder().toString());
      RocksBulk.sweep(settings.folder());
      return new RocksItemStore(new RocksFailure(settings.folder(), onFailure), tuning, database);
    } catch (RocksDBException e) {
      tuning.close();
      throw new RocksFailure(settings.folder(), _ -> {}).of("open", e);
    }
  }

  @Override
  public byte @Nullable [] get(byte[] key) throws IOException {
    begin();
    try {
      return database.get(anyTier, key);
    } catch (RocksDBException e) {
      throw failure.of("read", e);
    } finally {
      uses.end();
    }
  }

  /// Reads from the memory tier only. This is cheaper than `keyMayExist` and distinguishes "absent"
  /// from "unknown". Only the latter throws, and the disk read that follows costs more than the
  /// exception. RocksDB returns an empty value if it finds a file closed, so an empty value is also
  /// treated as unknown.
  @Override
  public Lookup lookup(byte[] key) {
    if (!uses.begin()) {
      return Lookup.ON_DISK;
    }
    try {
      byte @Nullable [] value = database.get(memoryTier, key);
      if (value == null) {
        return Lookup.ABSENT;
      }
      return value.length == 0 ? Lookup.ON_DISK : new Lookup.Found(value);
    } catch (RocksDBException e) {
      // The error is not lost: the caller falls back to get(), which hits it again and reports it.
      return Lookup.ON_DISK;
    } finally {
      uses.end();
    }
  }

  @Override
  public Batch batch() {
    return new RocksBatch();
  }

  @Override
  public Bulk bulk() throws IOException {
    begin();
    try {
      return new RocksBulk(database, uses, tuning.options(), RocksBulk.file(folder));
    } finally {
      uses.end();
    }
  }

  @Override
  public void write(Batch batch) throws IOException {
    write(batch, atOnce);
  }

  @Override
  public void writeInTime(Batch batch) throws IOException {
    write(batch, inTime);
  }

  private void write(Batch batch, WriteOptions options) throws IOException {
    begin();
    try {
      database.write(options, ((RocksBatch) batch).changesForWrite());
    } catch (RocksDBException e) {
      throw failure.ofWrite("write", e);
    } finally {
      uses.end();
    }
  }

  @Override
  public Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException {
    begin();
    return cursor(new ReadOptions(), new RocksCursor.Walk(from, to, descending));
  }

  @Override
  public Cursor scanOnce(byte[] from, byte[] to) throws IOException {
    begin();
    return cursor(
        new ReadOptions().setFillCache(false).setReadaheadSize(READ_AHEAD_BYTES),
        new RocksCursor.Walk(from, to, false));
  }

  /// Closing this cursor may release files that a compaction has replaced. They are deleted in the
  /// background.
  @Override
  public Cursor scanMemory(byte[] from, byte[] to, boolean descending) {
    if (!uses.begin()) {
      return new NoCursor();
    }
    ReadOptions options =
        new ReadOptions()
            .setReadTier(ReadTier.BLOCK_CACHE_TIER)
            .setBackgroundPurgeOnIteratorCleanup(true);
    return cursor(options, new RocksCursor.Walk(from, to, descending));
  }

  /// Creates a cursor that releases the caller's database reference when it is closed.
  private Cursor cursor(ReadOptions options, RocksCursor.Walk walk) {
    return new RocksCursor(
        new RocksCursor.RocksStoreHandle(database, failure, uses::end), options, walk);
  }

  @Override
  public void flush() throws IOException {
    begin();
    try {
      database.flush(flushAndWait);
    } catch (RocksDBException e) {
      throw failure.ofWrite("flush", e);
    } finally {
      uses.end();
    }
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    if (!uses.begin()) {
      return 0;
    }
    try (Slice start = new Slice(from);
        Slice limit = new Slice(to)) {
      return database
          .getApproximateSizes(
              List.of(new Range(start, limit)),
              SizeApproximationFlag.INCLUDE_FILES,
              SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
    } finally {
      uses.end();
    }
  }

  @Override
  public StoreGauges gauges() {
    if (!uses.begin()) {
      return StoreGauges.NONE;
    }
    try {
      return new StoreGauges(
          gauge("rocksdb.estimate-num-keys"),
          gauge("rocksdb.cur-size-all-mem-tables"),
          gauge("rocksdb.estimate-table-readers-mem"),
          gauge("rocksdb.total-sst-files-size"),
          gauge("rocksdb.estimate-pending-compaction-bytes"),
          gauge("rocksdb.is-write-stopped") + gauge("rocksdb.actual-delayed-write-rate") != 0);
    } finally {
      uses.end();
    }
  }

  @Override
  public boolean isBusy() {
    if (!uses.begin()) {
      return false;
    }
    try {
      return gauge("rocksdb.num-immutable-mem-table") > 0
          || Integer.parseInt(database.getProperty("rocksdb.num-files-at-level0"))
              >= RocksTuning.LEVEL0_BUSY_FILES;
    } catch (RocksDBException e) {
      throw new IllegalStateException("cannot read the number of level 0 files from RocksDB", e);
    } finally {
      uses.end();
    }
  }

  private long gauge(String property) {
    try {
      return database.getLongProperty(property);
    } catch (RocksDBException e) {
      throw new IllegalStateException("RocksDB has no property " + property, e);
    }
  }

  @Override
  public boolean retire() {
    return uses.close();
  }

  @Override
  public void close() {
    closing.lock();
    try {
      if (closed) {
        return;
      }
      if (!retire()) {
        throw new IllegalStateException("store " + folder + " has open cursors or calls in progress");
      }
      closed = true;
      database.close();
      flushAndWait.close();
      inTime.close();
      atOnce.close();
      memoryTier.close();
      anyTier.close();
      tuning.close();
    } finally {
      closing.unlock();
    }
  }

  private void begin() throws IOException {
    if (!uses.begin()) {
      throw new IOException("the ordered store " + folder + " is closed");
    }
  }
}
