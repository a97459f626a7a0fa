package dev.evenkeel.http;

import java.util.concurrent.atomic.AtomicLong;

/// One connection's share of the memory budget for large responses. Thread-safe.
///
/// A connection may hold up to a quarter of the memory that remains free. A lone client can
/// therefore get the largest responses, while many clients get smaller ones. Some memory always
/// remains for the next client, however many others fail to read their responses.
final class AnswerMemory {
  private static final int SHARE = 4;

  private final MemoryBound ofAll;
  private final AtomicLong bytes = new AtomicLong();

  AnswerMemory(MemoryBound ofAll) {
    this.ofAll = ofAll;
  }

  /// Reserves memory. Returns false, reserving nothing, if the budget does not allow it.
  boolean take(long count) {
    long held = bytes.addAndGet(count);
    if (ofAll.take(count)) {
      if (held <= ofAll.free() / SHARE) {
        return true;
      }
      ofAll.giveBack(count);
    }
    bytes.addAndGet(-count);
    return false;
  }

  void giveBack(long count) {
    bytes.addAndGet(-count);
    ofAll.giveBack(count);
  }
}
