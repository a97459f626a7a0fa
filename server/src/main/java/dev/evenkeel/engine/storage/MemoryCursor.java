package dev.evenkeel.engine.storage;

import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A cursor over the versions in a [MemoryItemStore] that were visible at a given sequence number.
final class MemoryCursor implements Cursor {
  private final Map<byte[], Version> all;
  private final Iterable<Map.Entry<byte[], Version>> range;
  private final long sequence;
  private final Runnable whenClosed;
  private Iterator<Map.Entry<byte[], Version>> entries;
  private byte @Nullable [] key;
  private byte @Nullable [] value;
  private long entriesLeft = Long.MAX_VALUE;
  private long skipped;
  private boolean closed;

  MemoryCursor(
      Map<byte[], Version> all,
      Iterable<Map.Entry<byte[], Version>> range,
      long sequence,
      Runnable whenClosed) {
    this.all = all;
    this.range = range;
    this.entries = range.iterator();
    this.sequence = sequence;
    this.whenClosed = whenClosed;
  }

  @Override
  public boolean next() {
    if (closed) {
      throw new IllegalStateException("the cursor is closed");
    }
    while (entriesLeft > 0 && entries.hasNext()) {
      entriesLeft--;
      Map.Entry<byte[], Version> entry = entries.next();
      value = Version.visible(entry.getValue(), sequence);
      if (value != null) {
        key = entry.getKey();
        return true;
      }
      skipped++;
    }
    key = null;
    value = null;
    return false;
  }

  @Override
  public void startSlice(int entries) {
    entriesLeft = entries;
    skipped = 0;
  }

  @Override
  public boolean isPaused() {
    return entries.hasNext();
  }

  @Override
  public long skippedTombstones() {
    return skipped;
  }

  @Override
  public Lookup lookup(byte[] other) {
    byte @Nullable [] found = Version.visible(all.get(other), sequence);
    return found == null ? Lookup.ABSENT : new Lookup.Found(found);
  }

  @Override
  public void rewind() {
    entries = range.iterator();
  }

  @Override
  public byte[] key() {
    return current(key);
  }

  @Override
  public byte[] value() {
    return current(value);
  }

  private static byte[] current(byte @Nullable [] bytes) {
    if (bytes == null) {
      throw new IllegalStateException("the cursor is not positioned at an item");
    }
    return bytes;
  }

  @Override
  public boolean isCutShort() {
    return false;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      whenClosed.run();
    }
  }
}
