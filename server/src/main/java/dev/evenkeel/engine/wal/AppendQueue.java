package dev.evenkeel.engine.wal;

import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A lock-free queue through which any thread passes records to the writer. It is an intrusive
/// linked stack that the writer takes in one step and reverses.
final class AppendQueue {
  private final AtomicReference<@Nullable PendingRecord> newest = new AtomicReference<>();

  private final AtomicBoolean isDue = new AtomicBoolean();

  /// Adds a record. The writer takes it only after [#markDue].
  void add(PendingRecord record) {
    @Nullable PendingRecord before;
    do {
      before = newest.get();
      record.next = before;
    } while (!newest.compareAndSet(before, record));
  }

  /// Makes all records available to the writer. Returns whether the caller must wake it.
  boolean markDue() {
    return newest.get() != null && !isDue.get() && !isDue.getAndSet(true);
  }

  /// If the queue is due, moves all records to the end of `backlog`, the oldest first.
  void drainTo(Deque<PendingRecord> backlog) {
    if (!isDue.get()) {
      return;
    }
    // Cleared first, so that a record is either taken now or marks the queue again.
    isDue.set(false);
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
