package dev.evenkeel.frontend.http;

import java.time.Duration;

/// Limits the cost of one queue's requests in flight. The limit grows while they finish within a
/// target time and shrinks while they do not, so it settles at about the work that the cluster
/// completes in that time. Not thread-safe.
///
/// A request that is stuck, as during an election, soon stops counting. It would otherwise block
/// the requests for healthy partitions.
///
/// Source: the delay-based window of [RFC 6817](https://www.rfc-editor.org/rfc/rfc6817).
final class InFlightWindow {
  /// The cost of a request in addition to the bytes of its body.
  static final int REQUEST_COST = 2 << 10;

  private static final long LIMIT_MIN = 8L * REQUEST_COST;
  private static final long LIMIT_INITIAL = 32L * REQUEST_COST;

  /// A request counts for one to two periods. A period is this multiple of the target time.
  private static final int TARGETS_PER_PERIOD = 5;

  /// A limit that has not been used for this long is outdated.
  private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

  private long limit = LIMIT_INITIAL;

  /// Whether the last request had to wait. An unused limit does not grow.
  private boolean wasFull;

  private long period;
  private long periodStart;

  /// The cost of the unfinished requests that started in this period, and in the one before.
  private long current;

  private long previous;

  InFlightWindow(long now) {
    periodStart = now;
  }

  boolean isOpen(long now, long targetNanos) {
    if (now - periodStart > TARGETS_PER_PERIOD * targetNanos) {
      limit = now - periodStart > IDLE_NANOS ? LIMIT_INITIAL : limit;
      periodStart = now;
      period++;
      previous = current;
      current = 0;
    }
    wasFull = current + previous >= limit;
    return !wasFull;
  }

  /// Counts a request, and returns the period to pass to [#remove].
  long add(int cost) {
    current += cost;
    return period;
  }

  void remove(int cost, long startPeriod) {
    if (startPeriod == period) {
      current -= cost;
    } else if (startPeriod == period - 1) {
      previous -= cost;
    }
  }

  /// Adapts to a request's duration. One round of requests can about double or halve the limit.
  void adapt(int cost, long nanos, long targetNanos) {
    if (wasFull) {
      // Every busy queue gains the same amount per round, so their limits converge.
      limit += 2 * Math.min(cost, limit) * REQUEST_COST / limit;
    }
    if (nanos > targetNanos) {
      limit = Math.max(LIMIT_MIN, limit - cost * (nanos - targetNanos) / nanos / 2);
    } else if (wasFull) {
      limit += cost * (targetNanos - nanos) / targetNanos;
    }
  }
}
