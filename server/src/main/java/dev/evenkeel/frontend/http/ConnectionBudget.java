package dev.evenkeel.frontend.http;

import java.util.concurrent.atomic.AtomicLong;

/// One connection's share of the memory budget for large responses. Thread-safe.
///
/// A connection may hold up to a quarter of the memory that remains free. A lone client can
/// therefore get the largest responses, while many clients get smaller ones. Some memory always
/// remains for the next client, however many others fail to read their responses.
final class ConnectionBudget {
  private static final int SHARE = 4;

  private final MemoryBound shared;
  private final AtomicLong bytes = new AtomicLong();

  ConnectionBudget(MemoryBound shared) {
    this.shared = shared;
  }

  /// Reserves memory. Returns false, reserving nothing, if the budget does not allow it.
  boolean tryReserve(long count) {
    long held = bytes.addAndGet(count);
    if (shared.tryReserve(count)) {
      if (held <= shared.free() / SHARE) {
        return true;
      }
      shared.release(count);
    }
    bytes.addAndGet(-count);
    return false;
  }

  void release(long count) {
    bytes.addAndGet(-count);
    shared.release(count);
  }
}
