package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Reads one page from a snapshot of the store.
public final class PageReader {
  /// The maximum number of items evaluated by an in-memory read, because other work waits for its
  /// thread.
  private static final int MEMORY_ITEMS_MAX = 256;

  /// The maximum number of bytes evaluated by an in-memory read. The last item may exceed it.
  private static final long MEMORY_BYTES_MAX = 64 << 10;

  private final PageRead read;
  private final List<BinaryItem> items = new ArrayList<>();
  private int evaluated;
  private long bytes;
  private long fetchedBytes;

  /// The size of the entries and fetched items that the page holds in memory.
  private long held;

  private PageReader(PageRead read) {
    this.read = read;
  }

  /// Reads a page. May block on disk I/O.
  ///
  /// @param abandoned once this returns true, the page may end early
  public static Page read(ItemStore store, PageRead read, BooleanSupplier abandoned)
      throws IOException {
    PageReader page = new PageReader(read);
    try (Cursor cursor = store.scan(read.range().from(), read.range().to(), read.descending())) {
      while (cursor.next()) {
        BinaryItem entry = BinaryItem.wrap(cursor.value());
        byte @Nullable [] fetched =
            read.fetch() == null ? null : store.get(read.fetch().storedKey(entry));
        page.evaluate(entry, fetched);
        if (page.isFull() || abandoned.getAsBoolean()) {
          return page.endingWith(entry);
        }
      }
    }
    return page.endingWith(null);
  }

  /// Reads a page from memory. Never blocks, and limits the time spent on the caller's thread.
  ///
  /// @return null if the page is large or requires a disk read
  /// @throws IOException as for [#read]
  public static @Nullable Page readMemory(ItemStore store, PageRead read) throws IOException {
    PageReader page = new PageReader(read);
    try (Cursor cursor =
        store.scanMemory(read.range().from(), read.range().to(), read.descending())) {
      while (cursor.next()) {
        if (page.evaluated == MEMORY_ITEMS_MAX || page.held >= MEMORY_BYTES_MAX) {
          return null;
        }
        BinaryItem entry = BinaryItem.wrap(cursor.value());
        byte @Nullable [] fetched = null;
        if (read.fetch() != null) {
          switch (store.lookup(read.fetch().storedKey(entry))) {
            case Lookup.Found found -> fetched = found.value();
            case Lookup.Absent _ -> {}
            case Lookup.OnDisk _ -> {
              return null;
            }
          }
        }
        if (read.isCostly(page.held + (fetched == null ? entry.size() : fetched.length))) {
          return null;
        }
        page.evaluate(entry, fetched);
        if (page.isFull()) {
          return page.endingWith(entry);
        }
      }
      return cursor.isCutShort() ? null : page.endingWith(null);
    }
  }

  /// @param fetched the item fetched for an index entry, or null if none was requested or found
  private void evaluate(BinaryItem entry, byte @Nullable [] fetched) {
    BinaryItem item = entry;
    evaluated++;
    bytes += entry.size();
    held += entry.size();
    if (fetched != null) {
      item = BinaryItem.wrap(fetched);
      fetchedBytes += wholeBlocks(item.size());
      held += item.size();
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
