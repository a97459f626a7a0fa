package dev.evenkeel.wal;

import java.time.Duration;

/// A moving average of the time taken to make a batch durable. Updated only by the writer; may be
/// read by any thread.
final class SyncTimes {
  /// Each new sample has a weight of one divided by this value.
  private static final int SHARE = 8;

  /// The average is discarded after the log has been idle for this long.
  private static final long FORGOTTEN_NANOS = Duration.ofSeconds(10).toNanos();

  /// The moving average. Like the fields below, it may be read by any thread.
  private volatile long typicalNanos;

  private volatile long begunAt;
  private volatile long endedAt;
  private volatile boolean isUnderWay;

  void begun(long now) {
    begunAt = now;
    isUnderWay = true;
  }

  void ended(long now) {
    long before = now - endedAt > FORGOTTEN_NANOS ? 0 : typicalNanos;
    typicalNanos = before + (now - begunAt - before) / SHARE;
    endedAt = now;
    isUnderWay = false;
  }

  /// Returns the average, or the elapsed time of the batch in progress if that is longer.
  long lately(long now) {
    long present = isUnderWay ? now - begunAt : 0;
    return Math.max(present, now - endedAt > FORGOTTEN_NANOS ? 0 : typicalNanos);
  }
}
