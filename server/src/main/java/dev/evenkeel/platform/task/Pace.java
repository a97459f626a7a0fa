package dev.evenkeel.platform.task;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// One job's account with the [BackgroundScheduler]. The job reports its work, and then waits for
/// its next slice. Tasks that use the same instance share one rate. Thread-safe.
public final class Pace {
  /// The minimum rate of a job without a limit.
  static final double SLICES_PER_SECOND_MIN = 32;

  /// The minimum rate of a job with a limit, as a fraction of it. Raising the limit therefore
  /// speeds the job up even on an overloaded server.
  private static final double LIMIT_FRACTION_MIN = 0.25;

  private static final int YIELDS_PER_SLICE = 4;

  private final BackgroundScheduler scheduler;
  private final Work work;
  private final Limit limit;
  private final AtomicLong uncharged = new AtomicLong();
  private final AtomicLong sinceYield = new AtomicLong();

  /// The most that a job may do per second, in the unit of its [Work].
  public record Limit(double perSecond, Scope scope) {
    static final Limit NONE = always(Double.POSITIVE_INFINITY);

    /// When a limit applies.
    public enum Scope {
      ALWAYS,
      /// While the process serves clients.
      WHILE_BUSY,
      /// While it also has no spare capacity.
      UNDER_LOAD
    }

    public static Limit always(double perSecond) {
      return new Limit(perSecond, Scope.ALWAYS);
    }

    public static Limit whileBusy(double perSecond) {
      return new Limit(perSecond, Scope.WHILE_BUSY);
    }

    public static Limit underLoad(double perSecond) {
      return new Limit(perSecond, Scope.UNDER_LOAD);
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
    admit();
    yieldAfter(amount);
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

  /// Lets requests interrupt long work that is charged separately. It does not park the thread.
  public void yieldAfter(long amount) {
    if (work.usesSpareCapacity()
        && sinceYield.addAndGet(amount) >= work.slice() / YIELDS_PER_SLICE) {
      sinceYield.set(0);
      scheduler.yieldSpareCapacity();
    }
  }

  /// Parks the calling virtual thread while the [CrashGuard] pauses this work. A job calls it
  /// before it needs much memory, unless it has already charged something.
  public void admit() throws InterruptedIOException {
    scheduler.admit(work, () -> false);
  }

  /// Combines [BackgroundScheduler#awaitResume] and [#admit].
  public void awaitResume(BooleanSupplier mustContinue) throws InterruptedIOException {
    scheduler.awaitResume(mustContinue);
    scheduler.admit(work, mustContinue);
  }

  /// Whether [#awaitResume] would wait.
  public boolean isPaused() {
    return scheduler.isPaused() || scheduler.crashes().isPaused(work);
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
    return (int) Math.min(efficient, scheduler.stepSlices(this, slices) * work.slice());
  }

  Work work() {
    return work;
  }

  double slicesPerSecondMin() {
    return limit.equals(Limit.NONE) ? SLICES_PER_SECOND_MIN : LIMIT_FRACTION_MIN * budgetMax();
  }

  /// Returns the most that the job may take from the shared budget.
  double budgetMax() {
    return limit.perSecond / work.slice();
  }

  double slicesPerSecondMax(boolean isBusy) {
    boolean applies =
        limit.scope == Limit.Scope.ALWAYS || (isBusy && limit.scope == Limit.Scope.WHILE_BUSY);
    return applies ? budgetMax() : Double.POSITIVE_INFINITY;
  }
}
