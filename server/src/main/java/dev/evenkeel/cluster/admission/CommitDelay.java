package dev.evenkeel.cluster.admission;

import java.util.concurrent.atomic.AtomicLong;

/// Measures how long the writes led by this node wait between being proposed and being applied.
/// This includes queueing in the network and on followers, which no local probe can see.
///
/// Like CoDel, it reports the minimum over an interval. A burst or one slow group delays some
/// writes; only a standing queue delays all of them.
///
/// Source: Nichols and Jacobson, "Controlling Queue Delay", ACM Queue 10(5), 2012.
public final class CommitDelay {
  /// An overloaded node completes writes in bursts, so a measurement stays valid for this long.
  private static final long VALID_NANOS = 1_000_000_000;

  private static final long NONE = Long.MAX_VALUE;

  private final AtomicLong minimum = new AtomicLong(NONE);
  private volatile long lastShortest;
  private volatile long delayNanos;
  private volatile long measuredAt;

  /// Records the delay of one applied write. Thread-safe.
  public void record(long nanos) {
    if (nanos < minimum.get()) {
      minimum.accumulateAndGet(nanos, Math::min);
    }
  }

  /// Ends the interval and returns the shortest delay of the last two intervals that had writes.
  /// Returns 0 if those are not recent, so that one slow write never counts as a queue.
  ///
  /// @param now on the monotonic clock
  public long poll(long now) {
    long shortest = minimum.getAndSet(NONE);
    if (shortest != NONE) {
      delayNanos = isRecent(now) ? Math.min(shortest, lastShortest) : 0;
      lastShortest = shortest;
      measuredAt = now;
    }
    return isRecent(now) ? delayNanos : 0;
  }

  private boolean isRecent(long now) {
    return now - measuredAt < VALID_NANOS;
  }
}
