package dev.evenkeel.admission;

/// Detects a partition whose load has been high for long enough that it should be split. Polled
/// about every two seconds. Not thread-safe.
public final class Busyness {
  private static final double NANOS = 1e9;

  /// The fraction of the partition throughput limit above which a partition is hot.
  private static final double BUSY = 0.7;

  /// Consecutive polls that must find the partition hot before a split is due.
  private static final int LOOKS = 3;

  /// Polls to skip after a failed split.
  private static final int REST_LOOKS = 30;

  private long reads;
  private long writes;
  private long lookedAt;

  /// Consecutive polls that found the partition hot; negative while backing off.
  private int busy;

  /// Uses the partition's current usage counters as the baseline.
  public Busyness(PartitionUse use, long now) {
    seen(use, now);
  }

  /// Evaluates the usage since the last poll.
  ///
  /// @return whether the partition should be split now
  public boolean isDue(PartitionUse use, long now) {
    double seconds = (now - lookedAt) / NANOS;
    boolean isBusy =
        use.readsWanted() - reads > BUSY * PartitionUse.READS * seconds
            || use.writesWanted() - writes > BUSY * PartitionUse.WRITES * seconds;
    busy = isBusy || busy < 0 ? busy + 1 : 0;
    seen(use, now);
    return busy >= LOOKS;
  }

  /// Delays the next attempt after the partition could not be split.
  public void rest() {
    busy = -REST_LOOKS;
  }

  private void seen(PartitionUse use, long now) {
    reads = use.readsWanted();
    writes = use.writesWanted();
    lookedAt = now;
  }
}
