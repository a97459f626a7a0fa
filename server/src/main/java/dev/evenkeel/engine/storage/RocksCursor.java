package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/// A cursor backed by a bounded RocksDB iterator. RocksDB pins the store's state when it creates an
/// iterator, which provides the snapshot.
///
/// With [EmptyRanges], RocksDB interrupts each step that skips too many entries. The cursor then
/// records the run of deleted entries so far, and seeks past the part that is known to follow.
final class RocksCursor implements Cursor {
  /// Must exceed the entries that RocksDB visits for two keys. It seeks past a key's versions after
  /// eight of them, at most three times per key.
  static final int STEP_ENTRIES_MAX = 64;

  private final RocksStoreHandle store;
  private final ScanRange range;
  private final Slice from;
  private final Slice to;
  private final ReadOptions options;
  private final @Nullable EmptyRanges empty;
  private final long mark;
  private final RocksIterator items;

  /// Null unless the cursor serves lookups, because an explicit snapshot takes the database's lock.
  private final @Nullable Snapshot snapshot;

  private @Nullable CacheCounts cache;
  private @Nullable SliceMeter slice;
  private State state = State.SEEKING;

  /// The key at which to continue, or null at the start of the range and at an item.
  private byte @Nullable [] target;

  /// The bound since which the cursor has found no item, or null at an item.
  private byte @Nullable [] runStart;

  private boolean closed;

  private enum State {
    SEEKING,
    AT_ITEM,
    CUT_SHORT,
    ENDED
  }

  /// @param options owned and closed by this cursor
  /// @param empty null to read every entry, in steps of any length
  RocksCursor(
      RocksStoreHandle store,
      ReadOptions options,
      ScanRange range,
      @Nullable EmptyRanges empty,
      boolean hasLookups) {
    this.store = store;
    this.range = range;
    this.from = new Slice(range.from());
    this.to = new Slice(range.to());
    this.options =
        options
            .setIterateLowerBound(from)
            .setIterateUpperBound(to)
            .setMaxSkippableInternalKeys(empty == null ? 0 : STEP_ENTRIES_MAX);
    this.empty = empty;
    this.mark = empty == null ? 0 : empty.mark();
    this.snapshot = hasLookups ? store.database().getSnapshot() : null;
    this.items = store.database().newIterator(hasLookups ? options.setSnapshot(snapshot) : options);
    rewind();
  }

  /// Counts this memory-only scan as one hit or miss when it is closed.
  RocksCursor countedIn(CacheCounts counts) {
    cache = counts;
    return this;
  }

  @Override
  public boolean next() throws IOException {
    while (hasMore() && (slice == null || slice.tryStep())) {
      move();
      if (items.isValid()) {
        state = State.AT_ITEM;
        target = null;
        runStart = null;
        return true;
      }
      onStopped();
    }
    return false;
  }

  private boolean hasMore() {
    return state == State.SEEKING || state == State.AT_ITEM;
  }

  private void move() {
    if (!range.descending()) {
      if (state == State.AT_ITEM) {
        items.next();
      } else {
        items.seek(target == null ? range.from() : target);
      }
    } else if (state == State.AT_ITEM) {
      items.prev();
    } else if (target == null) {
      items.seekToLast();
    } else {
      items.seekForPrev(target);
    }
  }

  /// Distinguishes the end of the range from an interrupted step, a cache miss and an error.
  private void onStopped() throws IOException {
    state = State.ENDED;
    try {
      items.status();
    } catch (RocksDBException e) {
      if (RocksFailure.isInterruptedStep(e)) {
        continueAt(interruptedKey(e));
      } else if (RocksFailure.isOutsideMemory(e)) {
        state = State.CUT_SHORT;
      } else {
        throw store.failure().of("scan", e);
      }
    }
  }

  /// Returns the key that an interrupted step had reached, which may be an item's. RocksDB provides
  /// it as the property `rocksdb.iterator.internal-key`. The Java API lacks iterator properties,
  /// but `key()` returns the same field; `DeletedEntriesTest` checks that.
  private byte[] interruptedKey(RocksDBException interruption) throws IOException {
    byte[] key = items.key();
    int order = Arrays.compareUnsigned(key, target == null ? range.start() : target);
    if (range.descending() ? order >= 0 : order <= 0) {
      throw store.failure().of("resuming a scan", interruption);
    }
    return key;
  }

  private void continueAt(byte[] key) {
    if (slice != null) {
      // The exception and the seek cost about as much as the step.
      slice.update(STEP_ENTRIES_MAX);
    }
    byte[] bound = range.descending() ? KeyRange.successor(key) : key;
    if (runStart == null) {
      runStart = bound;
    } else if (empty != null) {
      empty.add(
          range.descending() ? new KeyRange(bound, runStart) : new KeyRange(runStart, bound), mark);
    }
    target = key;
    seekBeyond(bound);
    if (slice != null) {
      slice.resume();
    }
  }

  /// Moves the target past the range that is known to be empty at a bound, if there is one.
  private void seekBeyond(byte[] bound) {
    state = State.SEEKING;
    KeyRange known = empty == null ? null : empty.beyond(bound, range.descending(), mark);
    if (known != null) {
      target = range.descending() ? known.from() : known.to();
    }
  }

  @Override
  public void startSlice(int entries) {
    slice = new SliceMeter(store.database(), entries);
  }

  @Override
  public boolean isPaused() {
    return hasMore();
  }

  @Override
  public long skippedTombstones() {
    return slice == null ? 0 : slice.tombstones();
  }

  @Override
  public Lookup lookup(byte[] key) throws IOException {
    Objects.requireNonNull(snapshot, "the cursor was opened without lookups");
    boolean isMemoryOnly = cache != null;
    try {
      byte @Nullable [] value = store.database().get(options, key);
      if (value == null) {
        return Lookup.ABSENT;
      }
      // As in RocksItemStore.lookup, an empty value from memory is uncertain.
      return isMemoryOnly && value.length == 0 ? Lookup.ON_DISK : new Lookup.Found(value);
    } catch (RocksDBException e) {
      if (isMemoryOnly) {
        return Lookup.ON_DISK;
      }
      throw store.failure().of("read", e);
    }
  }

  @Override
  public void rewind() {
    target = null;
    runStart = range.start();
    seekBeyond(range.start());
  }

  @Override
  public byte[] key() {
    return items.key();
  }

  @Override
  public byte[] value() {
    return items.value();
  }

  @Override
  public boolean isCutShort() {
    return state == State.CUT_SHORT;
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    items.close();
    options.close();
    if (snapshot != null) {
      store.database().releaseSnapshot(snapshot);
    }
    to.close();
    from.close();
    if (cache != null) {
      cache.count(!isCutShort());
    }
    store.cursorClosed().run();
  }

  /// The range `[from, to)` and direction of a scan.
  @SuppressWarnings("ArrayRecordComponent")
  record ScanRange(byte[] from, byte[] to, boolean descending) {
    byte[] start() {
      return descending ? to : from;
    }
  }

  /// The parts of the store that a cursor uses.
  record RocksStoreHandle(RocksDB database, RocksFailure failure, Runnable cursorClosed) {}
}
