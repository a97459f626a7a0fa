package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Paces all background jobs of a process, so that they do not delay requests. Thread-safe.
///
/// While the process serves clients, the jobs share a budget of slices per second. The budget grows
/// slowly while the threads of requests respond promptly, and shrinks quickly when they do not.
/// Repair takes its part first, and the other jobs divide the rest equally. Every job stays between
/// the minimum and the limit of its [Pace]. An idle process has no budget.
///
/// A job runs on its own thread and holds nothing that another job needs, so it may block freely.
public final class BackgroundScheduler {
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

  /// The bounds of [#toleranceNanos].
  private static final double TOLERANCE_NANOS_MIN = 1_000_000;

  private static final double TOLERANCE_NANOS_MAX = 2_000_000;

  /// The tolerance rises within a second, and halves in about a minute of sampling.
  private static final double TOLERANCE_INCREASE_FACTOR = 1.2;

  private static final double TOLERANCE_DECREASE_FACTOR = 0.9998;

  private static final double BUDGET_INITIAL = 50;

  /// The changes of the budget per sample. If a fraction p of the samples is late, it settles at
  /// about 5 / p slices per second.
  private static final double INCREASE = 1;

  private static final double DECREASE_FACTOR = 0.8;

  /// A job that leaves its slice unused for this long has ended or is blocked, and loses its share.
  private static final long UNUSED_NANOS_MAX = 250_000_000;

  private static final double NANOS_PER_SECOND = 1e9;

  private final Environment environment;
  private final BooleanSupplier isBusy;
  private final Map<Work, Pace> unlimited = new EnumMap<>(Work.class);
  private final Map<Work, Counter> slicesDone = new EnumMap<>(Work.class);

  /// Guards all changes to the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  /// The running jobs, and when each may start its next slice, on the monotonic clock.
  private final Map<Pace, Long> nextSliceAt = new LinkedHashMap<>();

  /// In slices per second.
  private volatile double budget = BUDGET_INITIAL;

  /// A longer queueing delay reduces the budget.
  private double toleranceNanos = TOLERANCE_NANOS_MIN;

  /// Whether the budget has delayed a job since the last sample. An unused budget must not grow,
  /// because nothing shows that it is harmless.
  private boolean isBudgetUsed;

  private boolean isSampling;

  /// @param isBusy whether the process serves clients; called by the jobs' threads for every slice
  public BackgroundScheduler(Environment environment, Telemetry telemetry, BooleanSupplier isBusy) {
    this.environment = environment;
    this.isBusy = isBusy;
    for (Work work : Work.values()) {
      unlimited.put(work, newPace(work, Pace.Limit.NONE));
      slicesDone.put(
          work,
          telemetry.counter(
              "background.slices", "Slices of background work done.", "work", work.label()));
    }
    telemetry.gauge(
        "background.budget",
        "Slices per second that background jobs share while the process serves clients.",
        () -> budget);
  }

  /// Returns the pace that all work of this kind shares, unless it has a limit.
  public Pace pace(Work work) {
    return Objects.requireNonNull(unlimited.get(work));
  }

  /// Creates the pace of a job that has a limit.
  public Pace newPace(Work work, Pace.Limit limit) {
    return new Pace(this, work, limit);
  }

  boolean isBusy() {
    return isBusy.getAsBoolean();
  }

  /// Charges slices that a job has done, and returns the time until its next one.
  Duration delayAfter(Pace job, double slices) {
    Objects.requireNonNull(slicesDone.get(job.work())).add(Math.round(slices));
    boolean hasBudget = isBusy();
    lock.lock();
    try {
      long now = environment.clock().monotonicNanos();
      removeStoppedJobs(now);
      long overdue = now - nextSliceAt.computeIfAbsent(job, _ -> now);
      double max = job.slicesPerSecondMax(hasBudget);
      double rate = hasBudget ? Math.clamp(share(job), job.slicesPerSecondMin(), max) : max;
      // The time that the work took counts towards the interval, but unused time is not saved up.
      long delay = Math.max(0, (long) (slices * NANOS_PER_SECOND / rate) - overdue);
      nextSliceAt.put(job, now + delay);
      isBudgetUsed |= delay > 0 && rate < max;
      if (hasBudget && !isSampling) {
        isSampling = true;
        environment.tasks().after(SAMPLE_INTERVAL, this::sample);
      }
      return Duration.ofNanos(delay);
    } finally {
      lock.unlock();
    }
  }

  /// Returns a running job's part of the budget, which is negative if repair needs more than all.
  private double share(Pace job) {
    int repairs = 0;
    double forRepairs = 0;
    for (Pace each : nextSliceAt.keySet()) {
      if (each.work() == Work.REPAIR) {
        repairs++;
        forRepairs += each.slicesPerSecondMax(true);
      }
    }
    return job.work() == Work.REPAIR
        ? budget / repairs
        : (budget - forRepairs) / (nextSliceAt.size() - repairs);
  }

  /// Runs on a timer, so that it meets the slices at random moments, as requests do.
  private void sample() {
    long delayNanos = environment.queueDelayNanos();
    lock.lock();
    try {
      boolean isLate = delayNanos > toleranceNanos;
      adjustTolerance(delayNanos);
      double next = isLate ? budget * DECREASE_FACTOR : budget + (isBudgetUsed ? INCREASE : 0);
      isBudgetUsed = false;
      removeStoppedJobs(environment.clock().monotonicNanos());
      isSampling = !nextSliceAt.isEmpty();
      // The next job may meet a different load.
      budget = isSampling ? next : BUDGET_INITIAL;
      if (isSampling) {
        environment.tasks().after(SAMPLE_INTERVAL, this::sample);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Delays that continue after the budget has fallen to one job's minimum rate are not caused by
  /// the jobs, so the tolerance rises to cover them.
  private void adjustTolerance(long delayNanos) {
    if (delayNanos > toleranceNanos && budget <= Pace.SLICES_PER_SECOND_MIN) {
      toleranceNanos = Math.min(TOLERANCE_NANOS_MAX, toleranceNanos * TOLERANCE_INCREASE_FACTOR);
    } else if (delayNanos <= TOLERANCE_NANOS_MIN) {
      toleranceNanos = Math.max(TOLERANCE_NANOS_MIN, toleranceNanos * TOLERANCE_DECREASE_FACTOR);
    }
  }

  private void removeStoppedJobs(long now) {
    nextSliceAt.values().removeIf(at -> now - at > UNUSED_NANOS_MAX);
  }

  /// Even a pause of zero lets other virtual threads run.
  void pause(Duration time) throws InterruptedIOException {
    try {
      environment.tasks().pause(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is shutting down");
    }
  }
}
