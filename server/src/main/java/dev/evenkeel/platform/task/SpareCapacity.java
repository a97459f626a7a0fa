package dev.evenkeel.platform.task;

/// The slices per second that jobs may add to their budget because the machine has nothing else to
/// do. Not thread-safe.
final class SpareCapacity {
  /// Linux counts CPU time in steps of 10 ms, so a shorter interval would measure mostly noise.
  private static final long INTERVAL_NANOS = 100_000_000;

  /// The share of the CPU time that jobs leave idle.
  private static final double IDLE_MIN = 0.15;

  private static final double INCREASE = 30;
  private static final double INCREASE_FACTOR = 1.1;
  private static final double DECREASE_FACTOR = 0.85;

  /// Jobs work in bursts, so the rate may exceed their average by this factor. More would take long
  /// to withdraw.
  private static final double BURST_FACTOR = 4;

  private static final double AVERAGED_SECONDS = 2;

  private volatile double slicesPerSecond;
  private double averageRate;
  private double slices;
  private long measuredAt;

  SpareCapacity(long now) {
    measuredAt = now;
  }

  /// Thread-safe.
  double slicesPerSecond() {
    return slicesPerSecond;
  }

  /// Counts work, and returns whether the caller must measure the machine and call [#adjust].
  boolean count(double done, long now) {
    slices += done;
    if (now - measuredAt < INTERVAL_NANOS) {
      return false;
    }
    double seconds = (now - measuredAt) / 1e9;
    averageRate += (slices / seconds - averageRate) * Math.min(1, seconds / AVERAGED_SECONDS);
    slices = 0;
    measuredAt = now;
    return true;
  }

  /// @param idleShare the share of the CPU time that was idle, or 0 if requests wait for another
  ///   resource
  void adjust(double idleShare) {
    double next =
        idleShare > IDLE_MIN
            ? slicesPerSecond * INCREASE_FACTOR + INCREASE
            : slicesPerSecond * DECREASE_FACTOR;
    slicesPerSecond = Math.min(next, BURST_FACTOR * averageRate + INCREASE);
  }
}
