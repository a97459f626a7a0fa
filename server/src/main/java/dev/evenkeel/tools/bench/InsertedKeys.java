package dev.evenkeel.tools.bench;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// Allocates new key numbers and tracks the highest number below which all inserts have completed.
/// This keeps reads from requesting an item whose insert is still in flight. Shared by all drivers.
final class InsertedKeys {
  /// The maximum number of in-flight inserts; far larger than connections × pipeline depth.
  private static final int WINDOW = 1 << 17;

  private final AtomicLong next;
  private final AtomicLong completed;

  /// Slot `key % WINDOW` holds `key + 1` once the insert of `key` has completed.
  private final AtomicLongArray window = new AtomicLongArray(WINDOW);

  InsertedKeys(long present) {
    next = new AtomicLong(present);
    completed = new AtomicLong(present);
  }

  /// Allocates an unused key.
  long take() {
    return next.getAndIncrement();
  }

  /// Marks the insert of `key` as completed, whether or not it succeeded. A failed insert must not
  /// hold back later keys; it shows up as a read that finds no item.
  void markCompleted(long key) {
    window.set((int) (key % WINDOW), key + 1);
    long low = completed.get();
    while (window.get((int) (low % WINDOW)) == low + 1) {
      if (completed.compareAndSet(low, low + 1)) {
        low++;
      } else {
        low = completed.get();
      }
    }
  }

  /// Returns `count` such that all inserts of keys in `[0, count)` have completed.
  long count() {
    return completed.get();
  }
}
