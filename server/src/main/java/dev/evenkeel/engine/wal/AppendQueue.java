package dev.evenkeel.engine.wal;

import java.util.Deque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A lock-free queue through which any thread passes records to the writer. It is an intrusive
/// linked stack that the writer takes in one step and reverses.
final class AppendQueue {
  private final AtomicReference<@Nullable PendingRecord> newest = new AtomicReference<>();

  /// Adds a record. Returns true if the queue was empty, in which case the caller must wake the
  /// writer.
  boolean add(PendingRecord record) {
    @Nullable PendingRecord before;
    do {
      before = newest.get();
      record.next = before;
    } while (!newest.compareAndSet(before, record));
    return before == null;
  }

  /// Moves all records to the end of `backlog`, the oldest first.
  void drainTo(Deque<PendingRecord> backlog) {
    if (newest.get() == null) {
      return;
    }
    @Nullable PendingRecord record = newest.getAndSet(null);
    @Nullable PendingRecord oldest = null;
    while (record != null) {
      @Nullable PendingRecord older = record.next;
      record.next = oldest;
      oldest = record;
      record = older;
    }
    while (oldest != null) {
      @Nullable PendingRecord newer = oldest.next;
      oldest.next = null;
      backlog.add(oldest);
      oldest = newer;
    }
  }
}
