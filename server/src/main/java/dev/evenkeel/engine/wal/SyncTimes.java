package dev.evenkeel.engine.wal;

import java.time.Duration;

/// A moving average of the time taken to make a batch durable. Updated only by the writer; may be
/// read by any thread.
final class SyncTimes {
  /// Each new sample has a weight of one divided by this value.
  private static final int SMOOTHING = 8;

  /// The average is discarded after the log has been idle for this long.
  private static final long EXPIRY_NANOS = Duration.ofSeconds(10).toNanos();

  /// The moving average. Like the fields below, it may be read by any thread.
  private volatile long averageNanos;

  private volatile long startedAt;
  private volatile long endedAt;
  private volatile boolean isSyncing;

  void begun(long now) {
    startedAt = now;
    isSyncing = true;
  }

  void ended(long now) {
    long before = now - endedAt > EXPIRY_NANOS ? 0 : averageNanos;
    averageNanos = before + (now - startedAt - before) / SMOOTHING;
    endedAt = now;
    isSyncing = false;
  }

  /// Returns the average, or the elapsed time of the batch in progress if that is longer.
  long recentNanos(long now) {
    long current = isSyncing ? now - startedAt : 0;
    return Math.max(current, now - endedAt > EXPIRY_NANOS ? 0 : averageNanos);
  }
}
