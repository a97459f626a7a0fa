package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.ExpectedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Work that a [TaskRunner] repeats, either at an interval or on demand. The owner declares the
/// task, and uses this object to wake it, to report partial failures and to check whether it has
/// been stopped.
public final class BackgroundTask {
  /// One run of a task. It has its own virtual thread, so it may block.
  @FunctionalInterface
  public interface Body {
    /// @throws IOException if the run failed and should be retried; so does an `ExpectedException`
    void runOnce() throws IOException, InterruptedException;
  }

  /// @param what the operation that failed, for the log
  /// @param isDeferred whether the task schedules the retry itself
  record Failure(String what, Exception cause, boolean isDeferred) {
    String message() {
      return what + ", will retry: " + Bugs.describe(cause);
    }
  }

  private final String name;

  /// The delay before each run, or null if the task runs on demand.
  private final @Nullable Duration interval;

  private final Body body;

  /// Runs instead of the body unless this process is the system leader. Null if the body runs in
  /// every process.
  private final @Nullable Runnable standby;

  /// The failures of the current run. Accessed only by the task's thread.
  private final List<Failure> failures = new ArrayList<>();

  private final AtomicBoolean isWakeScheduled = new AtomicBoolean();

  /// Completed when there may be work to do. Replaced before each run.
  private volatile CompletableFuture<Void> woken = CompletableFuture.completedFuture(null);

  private volatile @Nullable Tasks timers;
  private volatile @Nullable Bugs bugs;
  private volatile boolean isStopped;

  private BackgroundTask(
      String name, @Nullable Duration interval, Body body, @Nullable Runnable standby) {
    this.name = name;
    this.interval = interval;
    this.body = body;
    this.standby = standby;
  }

  /// Declares a task that waits for `interval` before each run.
  ///
  /// @param name identifies the task in thread names, log messages and metrics
  public static BackgroundTask every(String name, Duration interval, Body body) {
    return new BackgroundTask(name, interval, body, null);
  }

  /// Declares a task that runs once when it is started, and then whenever it is woken.
  public static BackgroundTask onDemand(String name, Body body) {
    return new BackgroundTask(name, null, body, null);
  }

  /// Returns a task that does its work only while this process leads the system partition.
  public BackgroundTask onSystemLeader() {
    return onSystemLeader(() -> {});
  }

  /// @param standby runs instead of the body while another process is the system leader
  public BackgroundTask onSystemLeader(Runnable standby) {
    return new BackgroundTask(name, interval, body, standby);
  }

  /// Makes an on-demand task run again, after the current run if one is in progress. Thread-safe.
  public void wake() {
    woken.complete(null);
  }

  /// Wakes a started task after a delay, unless such a wake-up is already scheduled. Thread-safe.
  public void wakeAfter(Duration delay) {
    if (!isStopped && !isWakeScheduled.getAndSet(true)) {
      Objects.requireNonNull(timers, "the task has not been started")
          .after(
              delay,
              () -> {
                isWakeScheduled.set(false);
                wake();
              });
    }
  }

  /// Marks the current run as failed without ending it, so that one table or partition does not
  /// hold up the others. Must be called by the task's body.
  ///
  /// @param what the operation that failed, such as "cannot split partition 7"
  public void failed(String what, Exception cause) {
    failures.add(new Failure(what, cause, false));
  }

  /// Like [#failed], for a failure whose retry the task schedules itself. The next run is not
  /// delayed, so the task's other work continues at full speed.
  public void deferred(String what, Exception cause) {
    failures.add(new Failure(what, cause, true));
  }

  /// Passes a caught exception to [Bugs], unless the task has been stopped. Thread-safe.
  public void reportIfUnexpected(String what, Exception cause) {
    if (!isStopped) {
      Objects.requireNonNull(bugs, "the task has not been started").reportIfUnexpected(what, cause);
    }
  }

  /// Whether the task has been stopped. A long run should check this and end early.
  public boolean isStopped() {
    return isStopped;
  }

  /// Prevents further runs. Does not wait for a run that is in progress.
  public void stop() {
    isStopped = true;
    wake();
  }

  String name() {
    return name;
  }

  boolean isOnDemand() {
    return interval == null;
  }

  void attach(Tasks tasks, Bugs reporter) {
    bugs = reporter;
    timers = tasks;
  }

  /// Waits until the next run is due, and returns false if the task has been stopped.
  boolean awaitTurn(Tasks tasks) throws InterruptedException {
    if (isStopped) {
      return false;
    }
    if (interval != null) {
      tasks.pause(interval);
    } else {
      try {
        woken.get();
      } catch (ExecutionException e) {
        throw new IllegalStateException("a wake-up cannot fail", e);
      }
      woken = new CompletableFuture<>();
    }
    return !isStopped;
  }

  /// Returns true, after running the standby action, if this run belongs to another process.
  boolean standsBy(BooleanSupplier isSystemLeader) {
    if (standby == null || isSystemLeader.getAsBoolean()) {
      return false;
    }
    standby.run();
    return true;
  }

  /// Runs the body once and returns its failures.
  List<Failure> runOnce() throws InterruptedException {
    failures.clear();
    try {
      body.runOnce();
    } catch (IOException | UncheckedIOException | ExpectedException e) {
      failed("task " + name + " failed", e);
    }
    return failures;
  }
}
