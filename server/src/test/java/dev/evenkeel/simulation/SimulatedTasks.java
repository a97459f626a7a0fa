package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Implements executors, threads and timers as simulator events of one incarnation of a node.
final class SimulatedTasks implements Tasks {
  private static final long READ_NANOS_MAX = 300_000;
  private static final long TIMER_LATE_NANOS_MAX = 2_000_000;

  private final Incarnation incarnation;
  private final RandomGenerator random;

  private long timers;

  long cpuYields;

  /// The reads blocked by a hung disk, or null if the disk is not hung.
  private @Nullable List<Runnable> hanging;

  SimulatedTasks(Incarnation incarnation) {
    this.incarnation = incarnation;
    this.random = incarnation.stream("tasks");
  }

  @Override
  public Executor serial(String name) {
    return new SimulatedExecutor(incarnation, name, random, true);
  }

  @Override
  public Executor dedicated(String name) {
    return new SimulatedExecutor(incarnation, name, random, false);
  }

  @Override
  public Executor reads() {
    return this::read;
  }

  @Override
  public void yieldCpu() {
    cpuYields++;
  }

  private void read(Runnable task) {
    if (hanging == null) {
      incarnation.after(random.nextLong(READ_NANOS_MAX + incarnation.readDelayNanos), "read", task);
    } else {
      hanging.add(task);
    }
  }

  /// Returns the number of timers that have fired.
  long timers() {
    return timers;
  }

  /// Blocks or unblocks disk reads.
  void hang(boolean now) {
    List<Runnable> waiting = hanging;
    hanging = now ? new ArrayList<>() : null;
    if (waiting != null) {
      waiting.forEach(this::read);
    }
  }

  @Override
  public boolean isOnVirtualThread() {
    return Thread.currentThread().isVirtual();
  }

  @Override
  public void fork(String name, Runnable body) {
    Executor carrier =
        stretch -> incarnation.after(SimulatedExecutor.delay(random), "thread " + name, stretch);
    VirtualThreads.unstarted(carrier, name, () -> run(body)).start();
  }

  private void run(Runnable body) {
    try {
      body.run();
    } catch (PowerLoss _) {
      // The machine lost power, so the incarnation ends with this event.
    } catch (Throwable bug) {
      incarnation.simulator().fail(bug);
    }
  }

  @Override
  public void pause(Duration time) {
    park(time.toNanos() + random.nextLong(TIMER_LATE_NANOS_MAX));
  }

  /// Parks the calling virtual thread for exactly the given time.
  void park(long nanos) {
    Thread thread = Thread.currentThread();
    if (!thread.isVirtual()) {
      throw new IllegalStateException("only a virtual thread may wait");
    }
    boolean[] due = new boolean[1];
    incarnation.after(
        nanos,
        "wake " + thread.getName(),
        () -> {
          due[0] = true;
          LockSupport.unpark(thread);
        });
    while (!due[0]) {
      LockSupport.park();
    }
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    Runnable counted =
        () -> {
          timers++;
          task.run();
        };
    return incarnation.after(
            delay.toNanos() + random.nextLong(TIMER_LATE_NANOS_MAX), "timer", counted)
        ::cancel;
  }
}
