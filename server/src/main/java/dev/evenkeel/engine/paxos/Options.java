package dev.evenkeel.engine.paxos;

import java.time.Duration;

/// Timeouts and limits of the consensus protocol.
///
/// @param lease how long a node's support lasts after a heartbeat, on the supporter's clock
/// @param heartbeat how often support is renewed
/// @param retransmit how long to wait without progress before repeating a request
/// @param stagger the delay that separates the campaigns of members that lose their leader at the
///   same time
/// @param grayFailureTimeout how long a follower postpones its campaign while other members report
///   that they can reach the leader
/// @param stall a leader resigns if its oldest proposal is not chosen within this time
/// @param messageBytes target message size; a message ends with the entry that reaches it
/// @param window maximum number of messages with entries in flight to one member
/// @param memoryBytes size of the chosen entries that a group keeps in memory for lagging members
/// @param openBytes a leader starts no new request while its unchosen entries total this many
///   bytes. A request of any size is therefore admitted when nothing else is open. Entries of a
///   started request or of a previous leader are always proposed.
/// @param roundTrip the longest normal round trip between two zones; zero if they are close
public record Options(
    Duration lease,
    Duration heartbeat,
    Duration retransmit,
    Duration stagger,
    Duration grayFailureTimeout,
    Duration stall,
    int messageBytes,
    int window,
    int memoryBytes,
    long openBytes,
    Duration roundTrip) {
  /// Maximum drift of a monotonic clock in either direction, in percent. Lease safety depends on
  /// this bound.
  public static final int DRIFT_PERCENT = 5;

  /// Defaults for nodes in one region.
  ///
  /// Open entries are limited to 28 MB. That is less than a node's log queue, so one group cannot
  /// fill the queue, and it lets 70 clients write maximum-size items concurrently.
  public static final Options DEFAULT =
      new Options(
          Duration.ofMillis(2_000),
          Duration.ofMillis(300),
          Duration.ofMillis(300),
          Duration.ofMillis(100),
          Duration.ofMillis(6_000),
          Duration.ofMillis(5_000),
          256 << 10,
          3,
          1 << 20,
          28 << 20,
          Duration.ZERO);

  /// The rate at which one group can send to a distant member.
  private static final int BYTES_PER_MILLISECOND = 32 << 10;

  /// Adapts the options to distant zones. The lease, on which safety depends, stays the same.
  public Options withRoundTrip(Duration next) {
    return new Options(
        lease,
        heartbeat,
        retransmit.plus(next.multipliedBy(2)),
        stagger.plus(next.dividedBy(2)),
        grayFailureTimeout,
        stall,
        messageBytes,
        window,
        memoryBytes,
        openBytes,
        next);
  }

  /// Returns the bytes that fill the link to a member. Below this, [#window] does not apply.
  long linkBytes() {
    return roundTrip.toMillis() * BYTES_PER_MILLISECOND;
  }

  /// Returns the most time that a clock within the drift bound can lose during one lease. A clock
  /// that loses more has stalled.
  public Duration lossMax() {
    return lease.multipliedBy(DRIFT_PERCENT).dividedBy(100);
  }

  /// Returns how long a node may rely on support, measured on its own clock from when it sent the
  /// heartbeat. Assumes the worst case: the supporter's clock is fast and the holder's is slow.
  long heldNanos() {
    return lease.toNanos() / (100 + DRIFT_PERCENT) * (100 - DRIFT_PERCENT);
  }

  /// Returns how long a restarted node waits before it promises anything. The wait outlasts any
  /// support given before the restart, even if the clock now runs faster.
  long restartWaitNanos() {
    return (lease.toNanos() / (100 - DRIFT_PERCENT) + 1) * (100 + DRIFT_PERCENT);
  }
}
