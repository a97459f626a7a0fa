package dev.evenkeel.admission;

import java.util.concurrent.atomic.AtomicLong;

/// A token bucket that refills at a steady rate. Thread-safe and lock-free.
///
/// A request is admitted as long as the bucket is not empty, and may overdraw it. A request larger
/// than the bucket therefore passes too, and the debt is repaid before the next one is admitted.
/// Concurrent threads may all see the last token; their combined overdraft is repaid like any other
/// debt. Amounts are in half units, as in [dev.evenkeel.model.Capacity].
public final class TokenBucket {
  /// Each half unit is divided into this many parts, so that low rates lose nothing to rounding.
  private static final long PARTS = 1_000_000;

  private static final double NANOS = 1e9;

  /// The minimum interval between refills.
  private static final long FILLED_EVERY_NANOS = 1_000_000;

  /// The maximum debt, as a multiple of the bucket's capacity.
  private static final long DEBT_ROOMS = 300;

  /// @param partsPerNano the refill rate
  /// @param room the bucket's capacity in parts
  private record Flow(double partsPerNano, long room) {
    static Flow of(double perSecond, double room) {
      return new Flow(perSecond * PARTS / NANOS, Math.max(PARTS, (long) (room * PARTS)));
    }
  }

  private volatile Flow flow;

  /// The current balance in parts; negative while in debt.
  private final AtomicLong level;

  private final AtomicLong filledAt;

  /// Creates a full bucket.
  ///
  /// @param perSecond the refill rate in half units per second
  /// @param room the capacity in half units; raised to 1 if lower
  /// @param now on the node's monotonic clock, like all times in this class
  public TokenBucket(double perSecond, double room, long now) {
    flow = Flow.of(perSecond, room);
    level = new AtomicLong(flow.room);
    filledAt = new AtomicLong(now);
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
    fill(now);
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
  public void flowing(double perSecond, double room) {
    flow = Flow.of(perSecond, room);
    add(0);
  }

  /// Tops the bucket up to at least the given amount, limited by its capacity.
  public void holdAtLeast(long halves) {
    long least = Math.min(halves * PARTS, flow.room);
    long had = level.get();
    while (had < least && !level.compareAndSet(had, least)) {
      had = level.get();
    }
  }

  /// Refills the bucket. A backward clock jump adds nothing, and a forward jump fills the bucket at
  /// most once.
  private void fill(long now) {
    long last = filledAt.get();
    long elapsed = now - last;
    if ((elapsed >= FILLED_EVERY_NANOS || elapsed < 0)
        && filledAt.compareAndSet(last, now)
        && elapsed > 0) {
      add((long) (elapsed * flow.partsPerNano));
    }
  }

  private void add(long parts) {
    long room = flow.room;
    long had = level.get();
    while (!level.compareAndSet(had, Math.clamp(had + parts, -DEBT_ROOMS * room, room))) {
      had = level.get();
    }
  }
}
