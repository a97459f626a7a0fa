package dev.evenkeel.cluster.admission;

/// Detects a partition whose load has been high for long enough that it should be split. Polled
/// about every two seconds. Not thread-safe.
public final class HotPartitionDetector {
  private static final double NANOS = 1e9;

  /// The fraction of the partition throughput limit above which a partition is hot.
  private static final double HOT_FRACTION = 0.7;

  /// Consecutive polls that must find the partition hot before a split is due.
  private static final int HOT_POLLS_MIN = 3;

  /// Polls to skip after a failed split.
  private static final int BACKOFF_POLLS = 30;

  private long reads;
  private long writes;
  private long polledAt;

  /// Consecutive polls that found the partition hot; negative while backing off.
  private int hotPolls;

  /// Uses the partition's current usage counters as the baseline.
  public HotPartitionDetector(PartitionLimiter limiter, long now) {
    setBaseline(limiter, now);
  }

  /// Evaluates the usage since the last poll.
  ///
  /// @return whether the partition should be split now
  public boolean isDue(PartitionLimiter limiter, long now) {
    double seconds = (now - polledAt) / NANOS;
    boolean isHot =
        limiter.readDemand() - reads > HOT_FRACTION * PartitionLimiter.READS * seconds
            || limiter.writeDemand() - writes > HOT_FRACTION * PartitionLimiter.WRITES * seconds;
    hotPolls = isHot || hotPolls < 0 ? hotPolls + 1 : 0;
    setBaseline(limiter, now);
    return hotPolls >= HOT_POLLS_MIN;
  }

  /// Delays the next attempt after the partition could not be split.
  public void backOff() {
    hotPolls = -BACKOFF_POLLS;
  }

  private void setBaseline(PartitionLimiter limiter, long now) {
    reads = limiter.readDemand();
    writes = limiter.writeDemand();
    polledAt = now;
  }
}
