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
/// the minimum and the limit of its [Pace]. On top of the budget, they share the [SpareCapacity].
/// An idle process has no budget.
///
/// A job runs on its own thread and holds nothing that another job needs, so it may block freely.
public final class BackgroundScheduler implements AutoCloseable {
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

  private static final Duration RESUME_POLL_INTERVAL = Duration.ofMillis(100);

  /// With spare capacity, steps grow so that a job needs about this many per second.
  private static final int STEPS_PER_SECOND = 50;

  private static final double NANOS_PER_SECOND = 1e9;

  private final Environment environment;
  private final Conditions conditions;
  private final CrashGuard crashes;
  private final JobMeters meters = new JobMeters();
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

  private final SpareCapacity spare;
  private volatile boolean isUsingSpareCapacity;
  private volatile boolean isClosed;

  /// When a job last waited for an operator's pause to end, on the monotonic clock.
  private volatile long waitedAt;

  /// What the jobs must adapt to. Called by their threads.
  public interface Conditions {
    /// Whether the process serves clients. Called for every slice.
    boolean isBusy();

    /// Whether requests wait for a disk, a link or another node.
    default boolean isCongested() {
      return false;
    }

    /// Called for every item.
    default JobPace pace() {
      return JobPace.NORMAL;
    }
  }

  public BackgroundScheduler(Environment environment, Telemetry telemetry, Conditions conditions) {
    this(environment, telemetry, conditions, CrashGuard.disabled(environment));
  }

  public BackgroundScheduler(
      Environment environment, Telemetry telemetry, Conditions conditions, CrashGuard crashes) {
    this.crashes = crashes;
    this.waitedAt = environment.clock().monotonicNanos();
    this.environment = environment;
    this.conditions = conditions;
    this.spare = new SpareCapacity(environment.clock().monotonicNanos());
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
    telemetry.gauge(
        "background.spare",
        "Slices per second that background jobs may add to their budget because the machine is partly idle.",
        spare::slicesPerSecond);
  }

  /// Returns the pace that all work of this kind shares, unless it has a limit.
  public Pace pace(Work work) {
    return Objects.requireNonNull(unlimited.get(work));
  }

  /// Creates the pace of a job that has a limit.
  public Pace newPace(Work work, Pace.Limit limit) {
    return new Pace(this, work, limit);
  }

  public JobMeters meters() {
    return meters;
  }

  public boolean isPaused() {
    return conditions.pace() == JobPace.PAUSED && !isClosed;
  }

  /// Parks the calling virtual thread while an operator has paused the jobs. Work that protects
  /// data must not call it.
  ///
  /// @param mustContinue ends the wait, so that a cancelled job can release what it holds
  public void awaitResume(BooleanSupplier mustContinue) throws InterruptedIOException {
    while (isPaused() && !mustContinue.getAsBoolean()) {
      pause(RESUME_POLL_INTERVAL);
      waitedAt = environment.clock().monotonicNanos();
    }
  }

  public CrashGuard crashes() {
    return crashes;
  }

  /// Waits while the work is paused after crashes, and then records that it runs.
  void admit(Work work, BooleanSupplier mustContinue) throws InterruptedIOException {
    while (crashes.isPaused(work) && !mustContinue.getAsBoolean()) {
      if (isClosed) {
        throw new InterruptedIOException("the node is shutting down");
      }
      pause(RESUME_POLL_INTERVAL);
    }
    crashes.onUse(work);
  }

  /// Returns for how long work has run since a time on the monotonic clock, or since its last pause
  /// if that ended later.
  public Duration runningTime(Work work, long startedAt) {
    long now = environment.clock().monotonicNanos();
    long sincePause = Math.min(now - waitedAt, now - crashes.resumesAt(work));
    return Duration.ofNanos(Math.max(0, Math.min(now - startedAt, sincePause)));
  }

  /// Spare capacity belongs to a job only while no other thread wants it. A job within its budget
  /// keeps its share of the CPU, so it cannot starve.
  void yieldSpareCapacity() {
    if (isUsingSpareCapacity) {
      environment.tasks().yieldCpu();
    }
  }

  /// Returns how many slices a step that cannot pause may have.
  double stepSlices(Pace job, int slicesMin) {
    if (!conditions.isBusy() || conditions.pace() == JobPace.FULL) {
      return Double.POSITIVE_INFINITY;
    }
    return job.work().usesSpareCapacity()
        ? Math.max(slicesMin, spare.slicesPerSecond() / STEPS_PER_SECOND)
        : slicesMin;
  }

  /// Charges slices that a job has done, and returns the time until its next one.
  Duration delayAfter(Pace job, double slices) {
    Objects.requireNonNull(slicesDone.get(job.work())).add(Math.round(slices));
    crashes.onUse(job.work());
    boolean isBusy = conditions.isBusy();
    boolean hasBudget = isBusy && conditions.pace() != JobPace.FULL;
    if (hasBudget && job.work().usesSpareCapacity()) {
      measureSpareCapacity(slices);
    }
    lock.lock();
    try {
      long now = environment.clock().monotonicNanos();
      removeStoppedJobs(now);
      long overdue = now - nextSliceAt.computeIfAbsent(job, _ -> now);
      double budgeted = Math.clamp(share(job), job.slicesPerSecondMin(), job.budgetMax());
      double added =
          job.work().usesSpareCapacity() ? spare.slicesPerSecond() / nextSliceAt.size() : 0;
      double max = job.slicesPerSecondMax(isBusy);
      double rate = hasBudget ? Math.min(budgeted + added, max) : max;
      // The time that the work took counts towards the interval, but unused time is not saved up.
      long delay = Math.max(0, (long) (slices * NANOS_PER_SECOND / rate) - overdue);
      nextSliceAt.put(job, now + delay);
      isUsingSpareCapacity = hasBudget && spare.slicesPerSecond() >= 1;
      isBudgetUsed |= hasBudget && delay > 0 && budgeted < job.budgetMax();
      if (hasBudget && !isSampling) {
        isSampling = true;
        environment.tasks().after(SAMPLE_INTERVAL, this::sample);
      }
      return Duration.ofNanos(delay);
    } finally {
      lock.unlock();
    }
  }

  /// Measures without the lock, which the timer thread needs.
  private void measureSpareCapacity(double slices) {
    lock.lock();
    try {
      if (!spare.count(slices, environment.clock().monotonicNanos())) {
        return;
      }
    } finally {
      lock.unlock();
    }
    double idle = environment.idleCpuShare();
    boolean isCongested = idle > 0 && conditions.isCongested();
    lock.lock();
    try {
      spare.adjust(isCongested ? 0 : idle);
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
        forRepairs += each.budgetMax();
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

  /// Ends the waits of paused jobs.
  @Override
  public void close() {
    isClosed = true;
  }
}
