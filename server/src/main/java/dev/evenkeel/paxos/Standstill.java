package dev.evenkeel.paxos;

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
final class Standstill {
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
  private @Nullable Heard prompt;

  /// A late heartbeat that becomes the baseline if the following ones are equally late, or null if
  /// the latest heartbeat was prompt.
  private @Nullable Heard late;

  /// A heartbeat's arrival time and offset.
  private record Heard(long at, long difference) {
    long after(Heard other) {
      return at - other.at;
    }

    long laterThan(Heard other) {
      return difference - other.difference;
    }
  }

  Standstill(Options options) {
    this.lossMax = options.lossMax().toNanos();
    this.lease = options.lease().toNanos();
  }

  /// @param sent the send time on the peer's clock
  /// @param now the arrival time on the local clock
  /// @return whether the local clock has lost more time since earlier heartbeats than the drift
  ///     bound allows
  boolean isSeen(long sent, long now) {
    Heard heard = new Heard(now, now - sent);
    Heard before = prompt;
    if (before == null) {
      prompt = heard;
      return false;
    }
    if (heard.laterThan(before) <= heard.after(before) / RISE_DIVISOR) {
      prompt = heard;
      late = null;
    } else {
      followLate(heard);
    }
    return heard.laterThan(before) < -boundBetween(before, heard);
  }

  private void followLate(Heard heard) {
    Heard first = late;
    if (first == null) {
      late = heard;
      return;
    }
    long later = heard.laterThan(first);
    boolean isAsLate = Math.abs(later) <= boundBetween(first, heard);
    boolean isLeaseAgo = heard.after(first) >= lease;
    if (isAsLate && isLeaseAgo) {
      prompt = first;
      late = null;
    } else if (!isAsLate && (later < 0 || isLeaseAgo)) {
      late = heard;
    }
  }

  /// Returns how much the offset between two clocks within the drift bound can change between two
  /// samples.
  private long boundBetween(Heard one, Heard next) {
    return next.after(one) / DRIFT_DIVISOR + lossMax;
  }
}
