package dev.evenkeel.cluster.admission;

import java.util.concurrent.atomic.AtomicLong;

/// A token bucket that refills at a steady rate. Thread-safe and lock-free.
///
/// A request is admitted as long as the bucket is not empty, and may overdraw it. A request larger
/// than the bucket therefore passes too, and the debt is repaid before the next one is admitted.
/// Concurrent threads may all see the last token; their combined overdraft is repaid like any other
/// debt. Amounts are in half units, as in [dev.evenkeel.data.model.Capacity].
public final class TokenBucket {
  /// Each half unit is divided into this many parts, so that low rates lose nothing to rounding.
  private static final long PARTS = 1_000_000;

  private static final double NANOS = 1e9;

  /// The minimum interval between refills.
  private static final long REFILL_INTERVAL_NANOS = 1_000_000;

  /// The maximum debt, as a multiple of the bucket's capacity.
  private static final long DEBT_FACTOR_MAX = 300;

  /// Keeps the balance from overflowing. No process can use that many parts in a second.
  private static final long CAPACITY_MAX = Long.MAX_VALUE / (2 * DEBT_FACTOR_MAX);

  /// @param partsPerNano the refill rate
  /// @param capacity the bucket's capacity in parts
  private record Flow(double partsPerNano, long capacity) {
    static Flow of(double perSecond, double capacity) {
      return new Flow(
          perSecond * PARTS / NANOS, Math.clamp((long) (capacity * PARTS), PARTS, CAPACITY_MAX));
    }
  }

  private volatile Flow flow;

  /// The current balance in parts; negative while in debt.
  private final AtomicLong level;

  private final AtomicLong refilledAt;

  /// Creates a full bucket.
  ///
  /// @param perSecond the refill rate in half units per second
  /// @param capacity the capacity in half units; raised to 1 if lower
  /// @param now on the node's monotonic clock, like all times in this class
  public TokenBucket(double perSecond, double capacity, long now) {
    flow = Flow.of(perSecond, capacity);
    level = new AtomicLong(flow.capacity);
    refilledAt = new AtomicLong(now);
  }

  /// Takes tokens unless the bucket is empty, and returns whether the request is admitted.
  public boolean take(long halves, long now) {
    if (!hasAny(now)) {
      return false;
    }
    correct(halves);
    return true;
  }

  public boolean hasAny(long now) {
    refill(now);
    return level.get() > 0;
  }

  /// Charges the capacity that a request consumed beyond the tokens taken for it. A negative amount
  /// is refunded.
  public void correct(long halves) {
    add(-halves * PARTS);
  }

  /// Returns the outstanding debt in half units, or 0 if there is none.
  public long debt() {
    return Math.max(0, -level.get() / PARTS);
  }

  /// Changes the refill rate and capacity. Existing tokens are kept, up to the new capacity.
  public void setRate(double perSecond, double capacity) {
    flow = Flow.of(perSecond, capacity);
    add(0);
  }

  /// Tops the bucket up to at least the given amount, limited by its capacity.
  public void topUpTo(long halves) {
    long target = Math.min(Math.min(halves, CAPACITY_MAX / PARTS) * PARTS, flow.capacity);
    long current = level.get();
    while (current < target && !level.compareAndSet(current, target)) {
      current = level.get();
    }
  }

  /// Refills the bucket. A backward clock jump adds nothing, and a forward jump fills the bucket at
  /// most once.
  private void refill(long now) {
    long last = refilledAt.get();
    long elapsed = now - last;
    if ((elapsed >= REFILL_INTERVAL_NANOS || elapsed < 0)
        && refilledAt.compareAndSet(last, now)
        && elapsed > 0) {
      add(Math.min((long) (elapsed * flow.partsPerNano), Long.MAX_VALUE - CAPACITY_MAX));
    }
  }

  private void add(long parts) {
    long capacity = flow.capacity;
    long current = level.get();
    while (!level.compareAndSet(
        current, Math.clamp(current + parts, -DEBT_FACTOR_MAX * capacity, capacity))) {
      current = level.get();
    }
  }
}
