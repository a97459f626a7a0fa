package dev.evenkeel.engine.storage;

import java.util.concurrent.atomic.LongAdder;

/// Counts the active users of a database so that it is not closed while in use, which would crash
/// the process in native code. Adds only a few nanoseconds to a read, even under contention.
final class ReferenceCount {
  private final LongAdder begun = new LongAdder();
  private final LongAdder ended = new LongAdder();
  private volatile boolean closed;

  /// Acquires a reference unless the database is closing.
  ///
  /// @return whether it succeeded, in which case [#release] must be called later, on any thread
  boolean acquire() {
    // Increment first, so that either this thread sees `closed` or close() sees the increment.
    begun.increment();
    if (closed) {
      ended.increment();
      return false;
    }
    return true;
  }

  void release() {
    ended.increment();
  }

  /// Prevents new references.
  ///
  /// @return whether all earlier references have been released
  boolean close() {
    closed = true;
    // Read `ended` first. Both counters only grow, so equal sums mean that there was a moment with
    // no references.
    long endedCount = ended.sum();
    return endedCount == begun.sum();
  }
}
