package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Runs a job repeatedly until it is closed or the environment shuts down, either after a fixed
/// delay or whenever it is woken.
public final class Routine implements AutoCloseable {
  /// The work to repeat. It runs on the routine's own thread, so it may block.
  @FunctionalInterface
  public interface Job {
    void run() throws InterruptedException;
  }

  private final Tasks tasks;
  private final String name;

  /// The delay before each run, or null if the routine runs on demand.
  private final @Nullable Duration interval;

  private final Job job;

  /// Completed when there may be work to do. Replaced before each run.
  private volatile CompletableFuture<Void> woken = new CompletableFuture<>();

  /// Whether a delayed wake-up is already scheduled.
  private final AtomicBoolean isWakeScheduled = new AtomicBoolean();

  private volatile boolean closed;

  /// Creates a routine that waits for a fixed delay before each run.
  ///
  /// @param name the thread name
  public Routine(Tasks tasks, String name, Duration interval, Job job) {
    this(job, tasks, name, interval);
  }

  private Routine(Job job, Tasks tasks, String name, @Nullable Duration interval) {
    this.tasks = tasks;
    this.name = name;
    this.interval = interval;
    this.job = job;
  }

  /// Creates a routine that runs once when started and then whenever it is woken.
  ///
  /// @param name the thread name
  public static Routine onDemand(Tasks tasks, String name, Job job) {
    return new Routine(job, tasks, name, null);
  }

  /// Starts the routine and returns immediately.
  public void start() {
    tasks.fork(name, this::run);
    wake();
  }

  /// Makes an on-demand routine run again, after the current run if one is in progress.
  /// Thread-safe.
  public void wake() {
    woken.complete(null);
  }

  /// Schedules a wake-up after a delay, unless one is already scheduled. Thread-safe.
  public void wakeAfter(Duration delay) {
    if (!isWakeScheduled.getAndSet(true)) {
      tasks.after(
          delay,
          () -> {
            isWakeScheduled.set(false);
            wake();
          });
    }
  }

  /// Whether the routine is closed. Long-running jobs should check this and stop early.
  public boolean isClosed() {
    return closed;
  }

  /// Stops the routine without waiting. A run that is in progress continues to its end.
  @Override
  public void close() {
    closed = true;
    wake();
  }

  private void run() {
    try {
      while (!closed) {
        await();
        if (!closed) {
          job.run();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("wake-up failed unexpectedly", e);
    }
  }

  private void await() throws InterruptedException, ExecutionException {
    if (interval != null) {
      tasks.pause(interval);
    } else {
      woken.get();
      woken = new CompletableFuture<>();
    }
  }
}
