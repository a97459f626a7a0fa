package dev.evenkeel.engine.paxos;

import org.jspecify.annotations.Nullable;

/// Uses one peer's heartbeats to detect that the local clock has stalled. This happens when a
/// hypervisor pauses a virtual machine, and no local clock reveals it.
///
/// A heartbeat's offset is its local arrival time minus the sender's timestamp, which equals the
/// clock difference plus the network delay. A delayed message increases the offset. The offset can
/// fall below that of a promptly delivered heartbeat only if the local clock has lost time since.
///
/// The offset increases permanently if the peer's clock stalls, for example when a hypervisor
/// pauses its machines one after another. An offset that stays equally high for one lease duration
/// therefore becomes the new baseline. A long period of network delay or maximum clock drift can
/// then cause a false positive, which costs one round of heartbeats.
///
/// Not thread-safe.
final class ClockStallDetector {
  /// The slowest permitted clock falls behind the fastest by at most the elapsed time divided by
  /// this value (one ninth).
  private static final int DRIFT_DIVISOR =
      (100 - Options.DRIFT_PERCENT) / (2 * Options.DRIFT_PERCENT);

  /// The baseline may rise by the elapsed time divided by this value, to allow for a slower network
  /// path or a faster clock.
  private static final int RISE_DIVISOR = 100;

  /// The most time that a clock within the drift bound can lose during one lease.
  private final long lossMax;

  private final long lease;

  /// The latest promptly delivered heartbeat, or null before the first one.
  private @Nullable Sample baseline;

  /// A late heartbeat that becomes the baseline if the following ones are equally late, or null if
  /// the latest heartbeat was prompt.
  private @Nullable Sample late;

  /// A heartbeat's arrival time and offset.
  private record Sample(long at, long offset) {
    long after(Sample other) {
      return at - other.at;
    }

    long laterThan(Sample other) {
      return offset - other.offset;
    }
  }

  ClockStallDetector(Options options) {
    this.lossMax = options.lossMax().toNanos();
    this.lease = options.lease().toNanos();
  }

  /// @param sent the send time on the peer's clock
  /// @param now the arrival time on the local clock
  /// @return whether the local clock has lost more time since earlier heartbeats than the drift
  ///   bound allows
  boolean detectsStall(long sent, long now) {
    Sample sample = new Sample(now, now - sent);
    Sample before = baseline;
    if (before == null) {
      baseline = sample;
      return false;
    }
    if (sample.laterThan(before) <= sample.after(before) / RISE_DIVISOR) {
      baseline = sample;
      late = null;
    } else {
      trackLate(sample);
    }
    return sample.laterThan(before) < -boundBetween(before, sample);
  }

  private void trackLate(Sample sample) {
    Sample first = late;
    if (first == null) {
      late = sample;
      return;
    }
    long later = sample.laterThan(first);
    boolean isAsLate = Math.abs(later) <= boundBetween(first, sample);
    boolean isLeaseAgo = sample.after(first) >= lease;
    if (isAsLate && isLeaseAgo) {
      baseline = first;
      late = null;
    } else if (!isAsLate && (later < 0 || isLeaseAgo)) {
      late = sample;
    }
  }

  /// Returns how much the offset between two clocks within the drift bound can change between two
  /// samples.
  private long boundBetween(Sample one, Sample next) {
    return next.after(one) / DRIFT_DIVISOR + lossMax;
  }
}
