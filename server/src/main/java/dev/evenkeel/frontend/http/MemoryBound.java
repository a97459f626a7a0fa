package dev.evenkeel.frontend.http;

import java.util.concurrent.atomic.AtomicLong;

/// A shared memory budget for either large request bodies or large responses. Small ones are
/// bounded by the limits on connections and in-flight requests. Thread-safe.
final class MemoryBound {
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  MemoryBound(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /// Reserves memory. Returns false, reserving nothing, if the budget would be exceeded.
  boolean tryReserve(long count) {
    if (bytes.addAndGet(count) > bytesMax) {
      bytes.addAndGet(-count);
      return false;
    }
    return true;
  }

  void release(long count) {
    bytes.addAndGet(-count);
  }

  long bytes() {
    return bytes.get();
  }

  /// Returns the number of bytes still available.
  long free() {
    return bytesMax - bytes.get();
  }

  /// Whether more than half of the budget is reserved.
  boolean isScarce() {
    return 2 * bytes.get() > bytesMax;
  }
}
