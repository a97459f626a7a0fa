package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.LongAdder;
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
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// The on-disk ordered store: one RocksDB database with a single column family and RocksDB's own
/// write-ahead log disabled.
///
/// In this configuration memtables are flushed whole and in order, so a crash always leaves an
/// exact prefix of the writes.
public final class RocksItemStore implements ItemStore {
  /// The file that exists in every store's directory from the moment it is created.
  public static final String ROOT = "CURRENT";

  private static final int UNMEASURED_RANGES_MAX = 16_384;

  private final Path directory;
  private final RocksTuning tuning;
  private final RocksFailure failure;
  private final RocksDB database;
  private final CachedLookups lookups;
  private static final long READ_AHEAD_BYTES = 256 << 10;

  private final ReadOptions anyTier = new ReadOptions();
  private final ReadOptions memoryTier = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
  private final WriteOptions nonBlocking =
      new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
  private final WriteOptions blocking = new WriteOptions().setDisableWAL(true);
  private final FlushOptions flushAndWait =
      new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
  private final FullCompaction fullCompaction;
  private final ReferenceCount references = new ReferenceCount();
  private final CacheCounts cache = new CacheCounts();
  private final LongAdder writeStalls = new LongAdder();
  private final LongAdder calls = new LongAdder();
  private final LongAdder writtenBytes = new LongAdder();
  private final LongAdder bulkFiles = new LongAdder();
  private final CompactionPace pace = new CompactionPace();
  private final EmptyRanges empty = new EmptyRanges();
  private final DeferredWrites deferred = new DeferredWrites(batch -> write(batch, nonBlocking));

  /// The deleted ranges that `deletedRangeBytes` does not include yet. Measuring may read the disk.
  private final Queue<KeyRange> unmeasured = new LinkedBlockingQueue<>(UNMEASURED_RANGES_MAX);

  private final LongAdder deletedRangeBytes = new LongAdder();
  private final ReentrantLock closing = new ReentrantLock();

  /// Guarded by `closing`.
  private boolean closed;

  private RocksItemStore(RocksFailure failure, RocksTuning tuning, RocksDB database) {
    this.directory = failure.directory();
    this.failure = failure;
    this.tuning = tuning;
    this.database = database;
    this.fullCompaction = new FullCompaction(database, references, failure);
    this.lookups = new CachedLookups(database, memoryTier);
  }

  /// Opens the store in the configured directory, creating it if necessary.
  ///
  /// @param memory shared with other stores; must be closed after all of them
  /// @param onFailure receives a [CorruptStoreException] when corruption is found later, and a
  ///   [StoppedStoreException] when the store stops accepting writes; may be called on any thread
  ///   and more than once
  /// @throws IOException if another process has the store open or its files cannot be read
  /// @throws CorruptStoreException if its files are corrupt
  public static RocksItemStore open(
      RocksSettings settings, StoreMemory memory, Consumer<IOException> onFailure)
      throws IOException {
    return open(settings, new RocksTuning(settings, memory), onFailure);
  }

  /// Opens an existing store that may have unreadable files. It never compacts.
  public static RocksItemStore openLeniently(RocksSettings settings, StoreMemory memory)
      throws IOException {
    return open(settings, new RocksTuning(settings, memory).lenient(), _ -> {});
  }

  private static RocksItemStore open(
      RocksSettings settings, RocksTuning tuning, Consumer<IOException> onFailure)
      throws IOException {
    try {
      RocksDB database = new ClosedStore(settings.directory()).open(tuning.options());
      RocksBulk.deleteLeftovers(settings.directory());
      return new RocksItemStore(
          new RocksFailure(settings.directory(), onFailure), tuning, database);
    } catch (RocksDBException e) {
      tuning.close();
      throw new RocksFailure(settings.directory(), _ -> {}).of("open", e);
    } catch (IOException e) {
      tuning.close();
      throw e;
    }
  }

  /// Opens a store without changing its files. A damaged file fails only the reads that need it.
  public static RocksItemStore openReadOnly(Path directory, StoreMemory memory) throws IOException {
    RocksTuning tuning = new RocksTuning(RocksSettings.of(directory), memory);
    RocksFailure failure = new RocksFailure(directory, _ -> {});
    try {
      return new RocksItemStore(
          failure,
          tuning,
          new ClosedStore(directory)
              .openReadOnly(tuning.options().setCreateIfMissing(false).setParanoidChecks(false)));
    } catch (RocksDBException e) {
      tuning.close();
      throw failure.of("open", e);
    } catch (IOException e) {
      tuning.close();
      throw e;
    }
  }

  @Override
  public byte @Nullable [] get(byte[] key) throws IOException {
    begin();
    try {
      @Nullable Lookup recent = deferred.lookup(key);
      if (recent != null) {
        return recent instanceof Lookup.Found found ? found.value() : null;
      }
      return database.get(anyTier, key);
    } catch (RocksDBException e) {
      throw failure.of("read", e);
    } finally {
      references.release();
    }
  }

  @Override
  public Lookup lookup(byte[] key) {
    if (!references.acquire()) {
      return Lookup.ON_DISK;
    }
    try {
      @Nullable Lookup recent = deferred.lookup(key);
      Lookup result = recent == null ? lookups.lookup(key) : recent;
      cache.count(!result.equals(Lookup.ON_DISK));
      return result;
    } finally {
      references.release();
    }
  }

  @Override
  public Batch batch() {
    return new RocksBatch();
  }

  @Override
  public BulkWriter bulkWriter() throws IOException {
    begin();
    try {
      bulkFiles.increment();
      return new RocksBulk(
          database, references, empty, deferred, tuning.options(), RocksBulk.file(directory));
    } finally {
      references.release();
    }
  }

  @Override
  public void write(Batch batch) throws IOException {
    if (!deferred.offer((RocksBatch) batch)) {
      deferred.tryDrain();
      write((RocksBatch) batch, nonBlocking);
    }
  }

  @Override
  public void writeBlocking(Batch batch) throws IOException {
    deferred.drain();
    write((RocksBatch) batch, blocking);
  }

  private void write(RocksBatch batch, WriteOptions options) throws IOException {
    begin();
    empty.beginWrite(batch.keys());
    try {
      database.write(options, batch.changesForWrite());
      calls.increment();
      writtenBytes.add(batch.changesForWrite().getDataSize());
      batch.deletedRanges().forEach(unmeasured::offer);
    } catch (RocksDBException e) {
      IOException error = failure.ofWrite("write", e);
      if (error instanceof StalledStoreException) {
        writeStalls.increment();
      }
      throw error;
    } finally {
      empty.endWrite(batch.keys());
      references.release();
    }
  }

  @Override
  public Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException {
    return scan(new RocksCursor.ScanRange(from, to, descending), false);
  }

  private Cursor scan(RocksCursor.ScanRange range, boolean hasLookups) throws IOException {
    if (deferred.affects(range, hasLookups)) {
      deferred.drain();
    }
    begin();
    calls.increment();
    return cursor(new ReadOptions(), range, empty, hasLookups);
  }

  @Override
  public Cursor scanWithLookups(byte[] from, byte[] to, boolean descending, boolean isMemoryOnly)
      throws IOException {
    RocksCursor.ScanRange range = new RocksCursor.ScanRange(from, to, descending);
    return isMemoryOnly ? scanMemory(range, true) : scan(range, true);
  }

  @Override
  public Cursor scanOnce(byte[] from, byte[] to) throws IOException {
    RocksCursor.ScanRange range = new RocksCursor.ScanRange(from, to, false);
    if (deferred.affects(range, false)) {
      deferred.drain();
    }
    begin();
    return cursor(
        new ReadOptions().setFillCache(false).setReadaheadSize(READ_AHEAD_BYTES),
        range,
        null,
        false);
  }

  /// Closing this cursor may release files that a compaction has replaced. They are deleted in the
  /// background.
  @Override
  public Cursor scanMemory(byte[] from, byte[] to, boolean descending) {
    return scanMemory(new RocksCursor.ScanRange(from, to, descending), false);
  }

  private Cursor scanMemory(RocksCursor.ScanRange range, boolean hasLookups) {
    if (deferred.affects(range, hasLookups) || !references.acquire()) {
      return new CacheMissCursor();
    }
    ReadOptions options =
        new ReadOptions()
            .setReadTier(ReadTier.BLOCK_CACHE_TIER)
            .setBackgroundPurgeOnIteratorCleanup(true);
    return cursor(options, range, empty, hasLookups).countedIn(cache);
  }

  /// Creates a cursor that releases the caller's database reference when it is closed.
  private RocksCursor cursor(
      ReadOptions options,
      RocksCursor.ScanRange range,
      @Nullable EmptyRanges known,
      boolean hasLookups) {
    return new RocksCursor(
        new RocksCursor.RocksStoreHandle(database, failure, references::release),
        options,
        range,
        known,
        hasLookups);
  }

  @Override
  public void follow(PrecedingLog log) {
    tuning.barrier().follow(log);
  }

  @Override
  public void flush() throws IOException {
    deferred.drain();
    begin();
    try {
      requireWritable();
      database.flush(flushAndWait);
    } catch (RocksDBException e) {
      throw failure.ofWrite("flush", e);
    } finally {
      references.release();
    }
  }

  /// Throws the error that has stopped RocksDB, if any. A stopped RocksDB still queues a flush,
  /// which fails and then occupies a background thread for a second. It resumes after a full disk
  /// only once those threads are idle, so repeated flushes would keep it stopped forever.
  private void requireWritable() throws RocksDBException {
    try (WriteBatch nothing = new WriteBatch()) {
      database.write(nonBlocking, nothing);
    } catch (RocksDBException e) {
      if (!RocksFailure.isStall(e)) {
        throw e;
      }
    }
  }

  @Override
  public void compact() throws IOException {
    long rangeBytes = deletedRangeBytes.sum();
    flush();
    fullCompaction.run();
    deletedRangeBytes.add(-rangeBytes);
  }

  /// Assumes that each tombstone hides one value of average size.
  @Override
  public long deletedBytes() throws IOException {
    begin();
    try {
      measureDeletedRanges();
      long bytes = gauge("rocksdb.cur-size-active-mem-table");
      long entries = gauge("rocksdb.num-entries-active-mem-table");
      long tombstones = gauge("rocksdb.num-deletes-active-mem-table");
      for (TableFile file : TableFile.all(database)) {
        bytes += file.bytes();
        entries += file.entries();
        tombstones += file.tombstones();
      }
      double share = Math.min(1, (double) tombstones / Math.max(1, entries - tombstones));
      return (long) (share * bytes) + deletedRangeBytes.sum();
    } finally {
      references.release();
    }
  }

  /// Ignores ranges that have been filled again, such as those of a rebuilt replica.
  private void measureDeletedRanges() throws IOException {
    for (KeyRange range = unmeasured.poll(); range != null; range = unmeasured.poll()) {
      long bytes = approximateBytes(range.from(), range.to(), SizeApproximationFlag.INCLUDE_FILES);
      if (bytes > 0) {
        try (Cursor cursor = scanOnce(range.from(), range.to())) {
          deletedRangeBytes.add(cursor.next() ? 0 : bytes);
        }
      }
    }
  }

  @Override
  public void pace(long nanos) {
    if (!references.acquire()) {
      return;
    }
    try {
      long allCalls = calls.sum() + cache.hits().sum() + cache.misses().sum();
      tuning.setRate(
          pace.next(
              new CompactionPace.Sample(nanos, allCalls, writtenBytes.sum(), bulkFiles.sum()),
              new CompactionPace.Backlog(
                  gauge("rocksdb.num-immutable-mem-table"),
                  level0Files(),
                  gauge("rocksdb.estimate-pending-compaction-bytes"))));
    } finally {
      references.release();
    }
  }

  /// Spreads the deletion of replaced files over time, in a new store that is not paced.
  public void limitDeletions(long bytesPerSecond) {
    tuning.setDeletionRate(bytesPerSecond);
  }

  @Override
  public void stopPacing() {
    if (references.acquire()) {
      tuning.setRate(CompactionPace.FULL_SPEED);
      fullCompaction.cancelIfPinned();
      references.release();
    }
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return approximateBytes(
        from, to, SizeApproximationFlag.INCLUDE_FILES, SizeApproximationFlag.INCLUDE_MEMTABLES);
  }

  private long approximateBytes(byte[] from, byte[] to, SizeApproximationFlag... parts) {
    if (!references.acquire()) {
      return 0;
    }
    try (Slice start = new Slice(from);
        Slice limit = new Slice(to)) {
      return database.getApproximateSizes(List.of(new Range(start, limit)), parts)[0];
    } finally {
      references.release();
    }
  }

  @Override
  public StoreFiles files() {
    return new RocksFiles(database, references, failure);
  }

  @Override
  public long transientBytes() {
    if (!references.acquire()) {
      return 0;
    }
    try {
      // RocksDB allocates the whole of a file, and a tenth more, when it begins to write it.
      long unfinished = gauge("rocksdb.num-running-compactions") * RocksTuning.FILE_BYTES * 11 / 10;
      long unused = Math.max(0, tuning.trackedBytes() - gauge("rocksdb.total-sst-files-size"));
      return unfinished + unused;
    } finally {
      references.release();
    }
  }

  @Override
  public StoreGauges gauges() {
    if (!references.acquire()) {
      return StoreGauges.NONE;
    }
    try {
      return new StoreGauges(
          gauge("rocksdb.estimate-num-keys"),
          gauge("rocksdb.cur-size-all-mem-tables"),
          gauge("rocksdb.estimate-table-readers-mem"),
          gauge("rocksdb.total-sst-files-size"),
          gauge("rocksdb.estimate-pending-compaction-bytes"),
          gauge("rocksdb.is-write-stopped") + gauge("rocksdb.actual-delayed-write-rate") != 0,
          writeStalls.sum(),
          cache.hits().sum(),
          cache.misses().sum());
    } finally {
      references.release();
    }
  }

  @Override
  public boolean isBusy() {
    if (!references.acquire()) {
      return false;
    }
    try {
      return gauge("rocksdb.num-immutable-mem-table") > 0
          || level0Files() >= RocksTuning.LEVEL0_BUSY_FILES;
    } finally {
      references.release();
    }
  }

  private int level0Files() {
    try {
      return Integer.parseInt(database.getProperty("rocksdb.num-files-at-level0"));
    } catch (RocksDBException e) {
      throw new IllegalStateException("cannot read the number of level 0 files from RocksDB", e);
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
    if (references.acquire()) {
      fullCompaction.end();
      references.release();
    }
    return references.close();
  }

  @Override
  public void close() {
    closing.lock();
    try {
      if (closed) {
        return;
      }
      if (!retire()) {
        throw new IllegalStateException(
            "store " + directory + " has open cursors or calls in progress");
      }
      closed = true;
      database.close();
      fullCompaction.close();
      flushAndWait.close();
      blocking.close();
      nonBlocking.close();
      memoryTier.close();
      anyTier.close();
      tuning.close();
    } finally {
      closing.unlock();
    }
  }

  private void begin() throws IOException {
    if (!references.acquire()) {
      throw new IOException("the ordered store " + directory + " is closed");
    }
  }
}
