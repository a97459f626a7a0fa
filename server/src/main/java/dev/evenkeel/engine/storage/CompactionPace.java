package dev.evenkeel.engine.storage;

/// Chooses the rate at which flushes and compactions read and write. While requests arrive, they
/// run only as fast as the writes require, instead of in bursts that take a whole core and fill the
/// disk's queue. A backlog raises the rate exponentially, long before RocksDB would stall writes.
/// Not thread-safe.
final class CompactionPace {
  /// In bytes per second, like all rates here. No compaction is this fast.
  static final long FULL_SPEED = 4L << 30;

  static final long RATE_MIN = 32L << 20;

  /// Every byte is at least flushed, and then read and written by one compaction. The backlog shows
  /// how much more a store needs.
  private static final int AMPLIFICATION = 3;

  /// Canaries and the catalogue make fewer calls than this.
  private static final int IDLE_CALLS_PER_SECOND = 50;

  private static final double LEVEL0_FILES_PER_DOUBLING = 1.5;

  /// About the debt of one level 0 compaction. More must not accumulate, because it makes every
  /// read and every later compaction more expensive.
  private static final double DEBT_BYTES_PER_DOUBLING = 1e9;

  private static final int DOUBLINGS_PER_MEMTABLE = 4;

  private Sample last = new Sample(0, 0, 0);

  /// The totals since the store was opened, at a time on the monotonic clock.
  record Sample(long nanos, long calls, long writtenBytes) {}

  /// The work that is waiting.
  ///
  /// @param memtables the full memtables, including one that is being flushed
  record Backlog(long memtables, long level0Files, long debtBytes) {}

  long next(Sample now, Backlog backlog) {
    double seconds = Math.max(1, now.nanos - last.nanos) / 1e9;
    boolean isIdle = now.calls - last.calls < IDLE_CALLS_PER_SECOND * seconds;
    double needed = AMPLIFICATION * (now.writtenBytes - last.writtenBytes) / seconds;
    last = now;
    double doublings =
        Math.max(0, backlog.level0Files - RocksTuning.LEVEL0_COMPACTION_FILES)
                / LEVEL0_FILES_PER_DOUBLING
            + backlog.debtBytes / DEBT_BYTES_PER_DOUBLING
            + Math.max(0, backlog.memtables - 1) * DOUBLINGS_PER_MEMTABLE;
    long rate = (long) (Math.max((double) RATE_MIN, needed) * Math.pow(2, doublings));
    return isIdle ? FULL_SPEED : Math.min(FULL_SPEED, rate);
  }
}
