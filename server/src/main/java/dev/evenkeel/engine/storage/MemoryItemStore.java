package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// An in-memory ordered store with a version chain per key.
///
/// Each batch has a sequence number and becomes visible when [#visible] reaches it. Reads take no
/// lock. Writes share one lock with the opening and closing of cursors. A version is removed once a
/// newer one is visible and no open cursor can see it.
///
/// A store created by [#forSimulation] also records the values overwritten since the last flush, so
/// that [#crash] can restore them. It can also be set to reject writes like an on-disk store.
public final class MemoryItemStore implements ItemStore {
  /// Estimated per-key overhead of the map node, the version and the array headers.
  private static final int OVERHEAD_BYTES = 120;

  private final ConcurrentSkipListMap<byte[], Version> versions =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
  private final ReentrantLock lock = new ReentrantLock();
  private final Snapshots snapshots = new Snapshots();

  /// Keys changed by the write in progress; empty between writes.
  private final List<byte[]> touched = new ArrayList<>();

  private final LongAdder bytes = new LongAdder();
  private final @Nullable UndoLog undo;
  private volatile long visible;
  private volatile boolean closed;

  /// Guarded by `lock`.
  private Writes writes = Writes.TAKEN;

  /// How the store responds to writes and flushes.
  public enum Writes {
    TAKEN,

    /// Simulates a write stall: non-blocking writes are rejected.
    STALLED,

    /// Simulates a store that ran out of file descriptors: all writes are rejected until the next
    /// crash.
    STOPPED
  }

  private MemoryItemStore(@Nullable UndoLog undo) {
    this.undo = undo;
  }

  /// Creates a store whose contents are lost when the process exits.
  public static MemoryItemStore create() {
    return new MemoryItemStore(null);
  }

  /// Creates a store that simulates an on-disk one: flushed data survives a crash of the simulated
  /// node.
  public static MemoryItemStore forSimulation() {
    return new MemoryItemStore(new UndoLog());
  }

  @Override
  public byte @Nullable [] get(byte[] key) throws IOException {
    requireOpen();
    return newest(key);
  }

  private byte @Nullable [] newest(byte[] key) {
    // Read the chain before `visible`, so that all of the chain is visible except for a batch in
    // progress.
    Version newest = versions.get(key);
    return Version.visible(newest, visible);
  }

  @Override
  public Lookup lookup(byte[] key) {
    if (closed) {
      return Lookup.ON_DISK;
    }
    byte @Nullable [] value = newest(key);
    return value == null ? Lookup.ABSENT : new Lookup.Found(value);
  }

  @Override
  public Batch batch() {
    return new MemoryBatch();
  }

  @Override
  public void write(Batch batch) throws IOException {
    lock.lock();
    try {
      if (writes == Writes.STALLED) {
        throw new StalledStoreException("writes to the store are stalled");
      }
      writeBlocking(batch);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void writeBlocking(Batch batch) throws IOException {
    requireOpen();
    lock.lock();
    try {
      requireNotStopped();
      if (undo != null) {
        undo.begin();
      }
      install(((MemoryBatch) batch).list());
    } finally {
      lock.unlock();
    }
  }

  private void requireNotStopped() throws IOException {
    if (writes == Writes.STOPPED) {
      throw new StoppedStoreException("the store has stopped: Too many open files");
    }
  }

  /// Sets how writes are handled. Only for stores created by [#forSimulation]. A stopped store
  /// resumes only after [#crash].
  public void writes(Writes next) {
    lock.lock();
    try {
      requireUndoLog();
      writes = writes == Writes.STOPPED ? writes : next;
    } finally {
      lock.unlock();
    }
  }

  private void install(List<MemoryBatch.Change> changes) {
    long sequence = visible + 1;
    for (MemoryBatch.Change change : changes) {
      switch (change) {
        case MemoryBatch.Put put -> change(put.key(), put.value(), sequence);
        case MemoryBatch.Delete delete -> change(delete.key(), null, sequence);
        case MemoryBatch.DeleteRange range ->
            between(range.from(), range.to()).keySet().forEach(key -> change(key, null, sequence));
      }
    }
    publish(sequence);
  }

  private void change(byte[] key, byte @Nullable [] value, long sequence) {
    Version before = versions.get(key);
    byte @Nullable [] old = Version.visible(before, sequence);
    if (old == null && value == null) {
      return;
    }
    if (undo != null) {
      undo.replaced(key, old);
    }
    versions.put(key, new Version(sequence, value, before));
    bytes.add(weight(key, value) - weight(key, old));
    touched.add(key);
  }

  private static long weight(byte[] key, byte @Nullable [] value) {
    return value == null ? 0 : OVERHEAD_BYTES + key.length + (long) value.length;
  }

  private void publish(long sequence) {
    visible = sequence;
    touched.forEach(this::prune);
    touched.clear();
  }

  /// Drops the versions of the key that no reader can see any more.
  private void prune(byte[] key) {
    Version before = versions.get(key);
    if (before == null || before.isSingle()) {
      return;
    }
    Version after = Version.pruned(before, visible, snapshots.sequences());
    if (after == null) {
      versions.remove(key);
      return;
    }
    if (after != before) {
      versions.put(key, after);
    }
    if (!after.isSingle()) {
      snapshots.pin(key, after.sequence());
    }
  }

  @Override
  public Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException {
    requireOpen();
    return openCursor(from, to, descending);
  }

  private Cursor openCursor(byte[] from, byte[] to, boolean descending) {
    lock.lock();
    try {
      long sequence = visible;
      snapshots.open(sequence);
      NavigableMap<byte[], Version> range = between(from, to);
      return new MemoryCursor(
          versions,
          (descending ? range.descendingMap() : range).entrySet(),
          sequence,
          () -> closed(sequence));
    } finally {
      lock.unlock();
    }
  }

  private void closed(long sequence) {
    lock.lock();
    try {
      snapshots.close(sequence).forEach(this::prune);
    } finally {
      lock.unlock();
    }
  }

  private NavigableMap<byte[], Version> between(byte[] from, byte[] to) {
    return Arrays.compareUnsigned(from, to) < 0
        ? versions.subMap(from, true, to, false)
        : Collections.emptyNavigableMap();
  }

  @Override
  public Cursor scanMemory(byte[] from, byte[] to, boolean descending) {
    return closed ? new CacheMissCursor() : openCursor(from, to, descending);
  }

  @Override
  public void flush() throws IOException {
    requireOpen();
    lock.lock();
    try {
      requireNotStopped();
      if (undo != null) {
        undo.clear();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns the number of batches written since the last flush. Only for stores created by
  /// [#forSimulation].
  public int unflushedBatches() {
    lock.lock();
    try {
      return requireUndoLog().size();
    } finally {
      lock.unlock();
    }
  }

  /// Reverts to the state at the last flush. Only for stores created by [#forSimulation].
  public void crash() {
    crash(0);
  }

  /// Reverts to the state at the last flush plus the first `kept` batches after it, as if the store
  /// had flushed those automatically. Invalidates open cursors and reopens the store for the
  /// restarted node.
  public void crash(int kept) {
    lock.lock();
    try {
      UndoLog log = requireUndoLog();
      touched.addAll(snapshots.closeAll());
      long sequence = visible + 1;
      log.unwind(kept, replaced -> restore(replaced, sequence));
      log.clear();
      publish(sequence);
      closed = false;
      writes = Writes.TAKEN;
    } finally {
      lock.unlock();
    }
  }

  private void restore(UndoLog.Replaced replaced, long sequence) {
    Version before = versions.get(replaced.key());
    bytes.add(
        weight(replaced.key(), replaced.value())
            - weight(replaced.key(), Version.visible(before, sequence)));
    versions.put(replaced.key(), new Version(sequence, replaced.value(), before));
    touched.add(replaced.key());
  }

  private UndoLog requireUndoLog() {
    if (undo == null) {
      throw new IllegalStateException("this store does not simulate crashes");
    }
    return undo;
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    long total = 0;
    for (var entry : between(from, to).entrySet()) {
      total += weight(entry.getKey(), Version.visible(entry.getValue(), visible));
    }
    return total;
  }

  /// Returns the approximate memory usage in bytes.
  public long heldBytes() {
    return bytes.sum();
  }

  @Override
  public StoreGauges gauges() {
    return new StoreGauges(versions.size(), bytes.sum(), 0, 0, 0, false, 0, 0, 0);
  }

  @Override
  public boolean retire() {
    lock.lock();
    try {
      closed = true;
      return snapshots.count() == 0;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    if (!retire()) {
      throw new IllegalStateException("cursors are still open");
    }
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new IOException("the store is closed");
    }
  }
}
