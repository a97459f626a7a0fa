package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageItems;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Reads one page from a snapshot of the store, in slices. A slice is limited by the entries that
/// it visits, the bytes that it decodes and the work of the filter, whatever it returns. One thread
/// may use a reader at a time.
public final class PageReader implements AutoCloseable {
  /// The entries that the first slice may visit, including deleted ones and old versions.
  static final int SLICE_ENTRIES = 768;

  /// The work of the first slice, about 200 µs. A unit of work is one byte of an unfiltered item.
  private static final long SLICE_WORK = 64 << 10;

  /// Later slices run on the read pool, and are longer because each costs a thread switch.
  static final int LATER_SLICE_FACTOR = 8;

  private static final int ITEM_WORK_MIN = 256;
  private static final int FETCH_WORK = 512;

  /// Each comparison of a filter costs this much, plus the item's size divided by the next value.
  private static final int COMPARISON_WORK = 32;

  private static final int COMPARED_BYTES_PER_WORK = 2;

  private final Cursor cursor;
  private final LongConsumer onSkipped;
  private final int comparisons;
  private final PageRead read;
  private final List<BinaryItem> items = new PageItems();
  private int evaluated;
  private @Nullable BinaryItem previous;
  private long bytes;
  private long fetchedBytes;

  /// The size of the entries and fetched items that the page holds in memory.
  private long held;

  private int sliceFactor = 1;
  private Reservation memory = MemoryPool.UNLIMITED.open();

  private PageReader(Cursor cursor, PageRead read, LongConsumer onSkipped) {

    this.cursor = cursor;
    this.read = read;
    this.onSkipped = onSkipped;
    this.comparisons = read.filter() == null ? 0 : comparisons(read.filter());
  }

  /// Takes the snapshot.
  ///
  /// @param onSkipped receives the number of deleted entries that each slice has stepped over
  public static PageReader open(ItemStore store, PageRead read, LongConsumer onSkipped)
      throws IOException {
    return new PageReader(cursor(store, read, false), read, onSkipped);
  }

  private static Cursor cursor(ItemStore store, PageRead read, boolean isMemoryOnly)
      throws IOException {
    byte[] from = read.range().from();
    byte[] to = read.range().to();
    if (read.fetch() != null) {
      return store.scanWithLookups(from, to, read.descending(), isMemoryOnly);
    }
    return isMemoryOnly
        ? store.scanMemory(from, to, read.descending())
        : store.scan(from, to, read.descending());
  }

  /// Makes the page end early if a pool has no memory for it. [#close] releases the memory.
  public PageReader reservingFrom(MemoryPool pool) {
    memory = pool.open();
    return this;
  }

  /// Reads the next slice. May block on disk I/O.
  ///
  /// @param abandoned once this returns true, the page may end early
  /// @return null if the page needs another slice
  /// @throws MemoryShortage if the pool has no memory for the first item
  public @Nullable Page readSlice(BooleanSupplier abandoned) throws IOException {
    long workLeft = SLICE_WORK * sliceFactor;
    cursor.startSlice(SLICE_ENTRIES * sliceFactor);
    sliceFactor = LATER_SLICE_FACTOR;
    try {
      while (workLeft > 0) {
        if (!cursor.next()) {
          return cursor.isPaused() ? null : endingWith(null);
        }
        BinaryItem entry = BinaryItem.wrap(cursor.value());
        byte @Nullable [] fetched =
            fetch(entry) instanceof Lookup.Found found ? found.value() : null;
        workLeft -= work(entry, fetched);
        if (!reserve(fetched == null ? entry : BinaryItem.wrap(fetched))) {
          return endingWith(previous);
        }
        previous = entry;
        evaluate(entry, fetched);
        if (isFull() || abandoned.getAsBoolean()) {
          return endingWith(entry);
        }
      }
      return null;
    } finally {
      onSkipped.accept(cursor.skippedTombstones());
    }
  }

  /// Reads a page from memory. Never blocks.
  ///
  /// @return null if the page needs more than one slice or a disk read
  public static @Nullable Page readMemory(ItemStore store, PageRead read, LongConsumer onSkipped)
      throws IOException {
    try (Cursor cursor = cursor(store, read, true)) {
      return new PageReader(cursor, read, onSkipped).readFromMemory();
    }
  }

  private @Nullable Page readFromMemory() throws IOException {
    long workLeft = SLICE_WORK;
    cursor.startSlice(SLICE_ENTRIES);
    try {
      while (cursor.next()) {
        BinaryItem entry = BinaryItem.wrap(cursor.value());
        Lookup lookup = fetch(entry);
        byte @Nullable [] fetched = lookup instanceof Lookup.Found found ? found.value() : null;
        workLeft -= work(entry, fetched);
        if (workLeft < 0 || lookup instanceof Lookup.OnDisk) {
          return null;
        }
        evaluate(entry, fetched);
        if (isFull()) {
          return endingWith(entry);
        }
      }
      return cursor.isCutShort() || cursor.isPaused() ? null : endingWith(null);
    } finally {
      onSkipped.accept(cursor.skippedTombstones());
    }
  }

  @Override
  public void close() {
    cursor.close();
    memory.close();
  }

  /// Reserves an item, and the objects that the filter may decode from it. Returns false if the
  /// page must end before it.
  private boolean reserve(BinaryItem item) {
    int stored = item.bytes().length;
    long decoded =
        read.filter() != null && stored > LongStep.SHORT_BYTES_MAX ? item.decodedBytes() : 0;
    if (previous == null) {
      memory.add(stored + decoded);
    } else if (!memory.tryAdd(stored + decoded)) {
      return false;
    }
    memory.add(-decoded);
    return true;
  }

  /// Reads the item of an index entry from the same snapshot, if the page needs it.
  private Lookup fetch(BinaryItem entry) throws IOException {
    if (read.fetch() == null) {
      return Lookup.ABSENT;
    }
    Lookup item = cursor.lookup(read.fetch().storedKey(entry));
    if (item instanceof Lookup.Absent) {
      throw new IOException("a local index entry has no item; run 'evenkeel scrub'");
    }
    return item;
  }

  private long work(BinaryItem entry, byte @Nullable [] fetched) {
    long size = (long) entry.weight() + (fetched == null ? 0 : fetched.length);
    return Math.max(ITEM_WORK_MIN, size)
        + (read.fetch() == null ? 0 : FETCH_WORK)
        + comparisons * (COMPARISON_WORK + size / COMPARED_BYTES_PER_WORK);
  }

  private static int comparisons(Condition filter) {
    return switch (filter) {
      case Condition.And(var terms) -> terms.stream().mapToInt(PageReader::comparisons).sum();
      case Condition.Or(var terms) -> terms.stream().mapToInt(PageReader::comparisons).sum();
      case Condition.Not(var term) -> comparisons(term);
      case Condition.In(_, var candidates) -> candidates.size();
      case Condition.Comparison _, Condition.Between _, Condition.Predicate _ -> 1;
    };
  }

  /// @param fetched the item fetched for an index entry, or null if none was requested
  private void evaluate(BinaryItem entry, byte @Nullable [] fetched) {
    BinaryItem item = entry;
    evaluated++;
    bytes += entry.size();
    held += entry.weight();
    if (fetched != null) {
      item = BinaryItem.wrap(fetched);
      fetchedBytes += wholeBlocks(item.size());
      held += item.weight();
    }
    if (read.matches(item)) {
      items.add(item);
    }
  }

  private boolean isFull() {
    return evaluated >= read.itemsMax() || held >= read.bytesMax();
  }

  /// @param last null if the page reached the end of the range
  private Page endingWith(@Nullable BinaryItem last) {
    return new Page(items, evaluated, bytes, fetchedBytes, last);
  }

  private static long wholeBlocks(int size) {
    return Math.ceilDiv((long) size, Limits.READ_UNIT_BYTES) * Limits.READ_UNIT_BYTES;
  }
}
