package dev.evenkeel.platform.task;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// One job's account with the [BackgroundScheduler]. The job reports its work, and then waits for
/// its next slice. Tasks that use the same instance share one rate. Thread-safe.
public final class Pace {
  /// The minimum rate of a job without a limit.
  static final double SLICES_PER_SECOND_MIN = 32;

  /// The minimum rate of a job with a limit, as a fraction of it. Raising the limit therefore
  /// speeds the job up even on an overloaded server.
  private static final double LIMIT_FRACTION_MIN = 0.25;

  private final BackgroundScheduler scheduler;
  private final Work work;
  private final Limit limit;
  private final AtomicLong uncharged = new AtomicLong();

  /// The most that a job may do per second, in the unit of its [Work].
  public record Limit(double perSecond, boolean appliesWhenIdle) {
    static final Limit NONE = always(Double.POSITIVE_INFINITY);

    public static Limit always(double perSecond) {
      return new Limit(perSecond, true);
    }

    public static Limit whileBusy(double perSecond) {
      return new Limit(perSecond, false);
    }
  }

  Pace(BackgroundScheduler scheduler, Work work, Limit limit) {
    this.scheduler = scheduler;
    this.work = work;
    this.limit = limit;
  }

  /// Reports work, and parks the calling virtual thread once it adds up to a slice. It is cheap
  /// enough to call for every item.
  public void charge(long amount) throws InterruptedIOException {
    if (uncharged.addAndGet(amount) < work.slice()) {
      return;
    }
    // A large amount is charged slice by slice, so that the job's other tasks get their turns.
    long remaining = uncharged.getAndSet(0);
    while (remaining > 0) {
      long part = remaining < 2L * work.slice() ? remaining : work.slice();
      scheduler.pause(delayAfter(part));
      remaining -= part;
    }
  }

  /// Reports work without blocking, and returns how long the caller must wait before it continues.
  public Duration delayAfter(long amount) {
    return scheduler.delayAfter(this, (double) amount / work.slice());
  }

  /// Returns the size of the next step, for work that cannot pause within a step.
  ///
  /// @param efficient the size on an idle server
  public int stepSize(int efficient) {
    return stepSize(efficient, 1);
  }

  /// Like [#stepSize(int)], for a step whose work is spread over several slices.
  public int stepSize(int efficient, int slices) {
    return scheduler.isBusy() ? (int) Math.min(efficient, (long) slices * work.slice()) : efficient;
  }

  Work work() {
    return work;
  }

  double slicesPerSecondMin() {
    return limit.equals(Limit.NONE)
        ? SLICES_PER_SECOND_MIN
        : LIMIT_FRACTION_MIN * slicesPerSecondMax(true);
  }

  double slicesPerSecondMax(boolean isBusy) {
    return (isBusy || limit.appliesWhenIdle ? limit : Limit.NONE).perSecond / work.slice();
  }
}
