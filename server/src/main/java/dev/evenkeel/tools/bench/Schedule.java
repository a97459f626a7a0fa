package dev.evenkeel.tools.bench;

/// Computes when one driver's operations are due, in nanoseconds on the monotonic clock.
///
/// In an open loop, a total of `rate` operations per second is assigned to the drivers round-robin.
/// Operation *k* of driver *d* of *n* is due at `start + (k × n + d) / rate`, regardless of earlier
/// operations. In a closed loop, the next operation is always due immediately.
final class Schedule {
  private final long start;
  private final double offsetNanos;
  private final double intervalNanos;
  private long issued;

  private Schedule(long start, double offsetNanos, double intervalNanos) {
    this.start = start;
    this.offsetNanos = offsetNanos;
    this.intervalNanos = intervalNanos;
  }

  /// Returns an open-loop schedule, in which operations are due at fixed times.
  static Schedule open(long startNanos, double rate, int driver, int drivers) {
    double gap = 1e9 / rate;
    return new Schedule(startNanos, gap * driver, gap * drivers);
  }

  /// Returns a closed-loop schedule, in which operations are due immediately.
  static Schedule closed() {
    return new Schedule(0, 0, 0);
  }

  /// Returns when the next operation is due, which is `now` in a closed loop.
  long due(long now) {
    return intervalNanos == 0 ? now : start + (long) (offsetNanos + issued * intervalNanos);
  }

  /// Advances to the next operation.
  void advance() {
    issued++;
  }

  /// Returns the number of operations due before `end` that have not started, or 0 in a closed
  /// loop.
  long backlog(long end) {
    if (intervalNanos == 0) {
      return 0;
    }
    double due = (end - start - offsetNanos) / intervalNanos;
    return Math.max(0, (long) Math.ceil(due) - issued);
  }
}
