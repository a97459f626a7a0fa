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

  /// Between two rounds of the canaries, an idle node makes fewer calls than this. Light traffic
  /// must count as busy, because unpaced deletions stall the log.
  private static final int IDLE_CALLS_PER_SECOND = 10;

  /// The doublings that level 0 causes by the time that the store is busy.
  private static final double LEVEL0_DOUBLINGS = 8;

  /// The files of a bulk load do not overlap, so they do not slow down reads. This many let one
  /// compaction finish at an even rate while the files for the next arrive.
  private static final int LOADING_LEVEL0_FILES = 2 * RocksTuning.LEVEL0_COMPACTION_FILES;

  /// A load is over when it has started no file for this long.
  private static final long LOADING_NANOS = 30_000_000_000L;

  /// About the debt of one level 0 compaction. More must not accumulate, because it makes every
  /// read and every later compaction more expensive.
  private static final double DEBT_BYTES_PER_DOUBLING = 1e9;

  private static final int DOUBLINGS_PER_MEMTABLE = 4;

  private Sample last = new Sample(0, 0, 0, 0);
  private long loadedAt;

  /// The totals since the store was opened, at a time on the monotonic clock.
  record Sample(long nanos, long calls, long writtenBytes, long bulkFiles) {}

  /// The work that is waiting.
  ///
  /// @param memtables the full memtables, including one that is being flushed
  record Backlog(long memtables, long level0Files, long debtBytes) {}

  long next(Sample now, Backlog backlog) {
    double seconds = Math.max(1, now.nanos - last.nanos) / 1e9;
    boolean isIdle = now.calls - last.calls < IDLE_CALLS_PER_SECOND * seconds;
    double needed = AMPLIFICATION * (now.writtenBytes - last.writtenBytes) / seconds;
    loadedAt = now.bulkFiles > last.bulkFiles ? now.nanos : loadedAt;
    last = now;
    boolean isLoading = now.bulkFiles > 0 && now.nanos - loadedAt < LOADING_NANOS;
    int normalFiles = isLoading ? LOADING_LEVEL0_FILES : RocksTuning.LEVEL0_COMPACTION_FILES;
    double doublings =
        LEVEL0_DOUBLINGS
                * Math.max(0, backlog.level0Files - normalFiles)
                / (RocksTuning.LEVEL0_BUSY_FILES - normalFiles)
            + backlog.debtBytes / DEBT_BYTES_PER_DOUBLING
            + Math.max(0, backlog.memtables - 1) * DOUBLINGS_PER_MEMTABLE;
    long rate = (long) (Math.max((double) RATE_MIN, needed) * Math.pow(2, doublings));
    return isIdle ? FULL_SPEED : Math.min(FULL_SPEED, rate);
  }
}
