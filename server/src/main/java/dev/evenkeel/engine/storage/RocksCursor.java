package dev.evenkeel.engine.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// A cursor backed by a bounded RocksDB iterator. RocksDB pins the store's state when it creates an
/// iterator, which provides the snapshot.
final class RocksCursor implements Cursor {
  private final RocksFailure failure;
  private final Runnable whenClosed;
  private final boolean descending;
  private final Slice from;
  private final Slice to;
  private final ReadOptions options;
  private final RocksIterator items;
  private @Nullable CacheCounts cache;
  private boolean started;

  /// Whether the cursor is positioned at an item.
  private boolean valid;

  private boolean cutShort;
  private boolean closed;

  /// @param options owned and closed by this cursor
  RocksCursor(RocksStoreHandle store, ReadOptions options, ScanRange range) {
    this.failure = store.failure();
    this.whenClosed = store.cursorClosed();
    this.descending = range.descending();
    this.from = new Slice(range.from());
    this.to = new Slice(range.to());
    this.options = options.setIterateLowerBound(from).setIterateUpperBound(to);
    this.items = store.database().newIterator(options);
  }

  /// Counts this memory-only scan as one hit or miss when it is closed.
  RocksCursor countedIn(CacheCounts counts) {
    cache = counts;
    return this;
  }

  @Override
  public boolean next() throws IOException {
    if (started && !valid) {
      return false;
    }
    if (started) {
      step();
    } else {
      started = true;
      start();
    }
    valid = items.isValid();
    if (!valid) {
      requireEnd();
    }
    return valid;
  }

  /// Distinguishes the end of the range from a cache miss and from an error.
  private void requireEnd() throws IOException {
    try {
      items.status();
    } catch (RocksDBException e) {
      cutShort = RocksFailure.isOutsideMemory(e);
      if (cutShort) {
        return;
      }
      throw failure.of("scan", e);
    }
  }

  private void start() {
    if (descending) {
      items.seekToLast();
    } else {
      items.seekToFirst();
    }
  }

  private void step() {
    if (descending) {
      items.prev();
    } else {
      items.next();
    }
  }

  @Override
  public void rewind() {
    started = false;
    cutShort = false;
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
    return cutShort;
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    items.close();
    options.close();
    to.close();
    from.close();
    if (cache != null) {
      cache.count(!cutShort);
    }
    whenClosed.run();
  }

  /// The range `[from, to)` and direction of a scan.
  @SuppressWarnings("ArrayRecordComponent")
  record ScanRange(byte[] from, byte[] to, boolean descending) {}

  /// The parts of the store that a cursor uses.
  record RocksStoreHandle(RocksDB database, RocksFailure failure, Runnable cursorClosed) {}
}
