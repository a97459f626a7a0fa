package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs [BackgroundTask]s, each on its own virtual thread, under one failure policy.
///
/// - An I/O error or `ExpectedException` fails one run. A periodic task is retried at its next
///   interval, and an on-demand task after [#RETRY_DELAY]. Any other exception is a bug and stops
///   the process.
/// - A [FailureLog] summarizes the failures. An `ExpectedException` usually means that a group is
///   electing a leader, so it is logged only after [#QUIET_PERIOD].
/// - Two gauges per task show when it last succeeded and how long it has been failing.
public final class TaskRunner implements AutoCloseable {
  static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

  private final Tasks tasks;
  private final Clock clock;
  private final Telemetry telemetry;
  private final BooleanSupplier isSystemLeader;
  private final List<BackgroundTask> started = new CopyOnWriteArrayList<>();

  /// The latest failure of each task whose last run failed, by task name.
  private final SortedMap<String, String> failing = new ConcurrentSkipListMap<>();

  private volatile boolean isClosed;

  /// Creates a runner for tasks that do not depend on the system leader.
  public TaskRunner(Environment environment, Telemetry telemetry) {
    this(
        environment,
        telemetry,
        () -> {
          throw new IllegalStateException("this runner does not know the system leader");
        });
  }

  /// @param isSystemLeader whether this process currently leads the system partition
  public TaskRunner(Environment environment, Telemetry telemetry, BooleanSupplier isSystemLeader) {
    this.tasks = environment.tasks();
    this.clock = environment.clock();
    this.telemetry = telemetry;
    this.isSystemLeader = isSystemLeader;
  }

  /// Starts a task and returns immediately. A task can be started only once.
  public void start(BackgroundTask task) {
    started.add(task);
    if (isClosed) {
      task.stop();
    }
    task.attach(tasks, telemetry.bugs());
    tasks.fork(task.name(), new Loop(task));
  }

  /// Returns the latest failure of each task whose last run failed, by task name.
  public SortedMap<String, String> failing() {
    return new TreeMap<>(failing);
  }

  /// Stops all tasks. Does not wait for runs that are in progress.
  @Override
  public void close() {
    isClosed = true;
    started.forEach(BackgroundTask::stop);
  }

  /// The thread of one task, and the record of its recent runs.
  private final class Loop implements Runnable {
    private final BackgroundTask task;

    private final FailureLog log;

    private volatile long succeededMillis;

    /// When the current series of failures began, on the monotonic clock; null if there is none.
    private volatile @Nullable Long failingSince;

    Loop(BackgroundTask task) {
      this.task = task;
      this.log = new FailureLog(task.name(), tasks, clock);
      telemetry.gauge(
          "task.last.success.seconds",
          "Unix time of the background task's last successful run, or 0 if there was none.",
          () -> succeededMillis / 1e3,
          "task",
          task.name());
      telemetry.gauge(
          "task.failing.seconds",
          "Seconds for which every run of the background task has failed.",
          () -> failingNanos() / 1e9,
          "task",
          task.name());
    }

    @Override
    public void run() {
      try {
        while (task.awaitTurn(tasks)) {
          runOnce();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        reset();
        log.stopped();
      }
    }

    private void runOnce() throws InterruptedException {
      if (task.standsBy(isSystemLeader)) {
        reset();
        log.stopped();
        return;
      }
      List<BackgroundTask.Failure> failures = task.runOnce();
      if (failures.isEmpty()) {
        onSuccess();
      } else if (!task.isStopped()) {
        onFailure(failures);
      }
    }

    private void onSuccess() {
      log.succeeded();
      reset();
      succeededMillis = clock.wallMillis();
    }

    private void onFailure(List<BackgroundTask.Failure> failures) throws InterruptedException {
      if (failingSince == null) {
        failingSince = clock.monotonicNanos();
      }
      failing.put(task.name(), failures.getFirst().message());
      log.failed(failures, failingNanos() >= QUIET_PERIOD.toNanos());
      if (task.isOnDemand() && !failures.stream().allMatch(BackgroundTask.Failure::isDeferred)) {
        tasks.pause(RETRY_DELAY);
        task.wake();
      }
    }

    private void reset() {
      failing.remove(task.name());
      failingSince = null;
    }

    private long failingNanos() {
      Long since = failingSince;
      return since == null ? 0 : clock.monotonicNanos() - since;
    }
  }
}
