package dev.evenkeel.engine.storage;

import java.util.concurrent.atomic.LongAdder;

/// Counts the outcomes of memory-only reads, which requests try first. Thread-safe.
///
/// RocksDB's own statistics add about 300 ns to a read. They would also count each miss twice, and
/// include the reads of compactions, backups and scrub.
record CacheCounts(LongAdder hits, LongAdder misses) {
  CacheCounts() {
    this(new LongAdder(), new LongAdder());
  }

  void count(boolean isHit) {
    (isHit ? hits : misses).increment();
  }
}
