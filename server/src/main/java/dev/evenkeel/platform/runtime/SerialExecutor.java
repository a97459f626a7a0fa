package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.LongStep;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Runs tasks one at a time, in order, on the threads that submit them. At a [LongStep], the queue
/// passes to a thread of the long step pool. Executors take turns there, one long step at a time.
///
/// `waiting` counts the tasks that have been submitted and have not finished. The thread that
/// raises it from 0 runs its own task, followed by any that other threads queue in the meantime.
/// The atomic counter also makes each task's writes visible to the next task.
///
/// If a thread is descheduled between queueing its task and counting it, the running thread may run
/// that task in place of a counted one. The count can then reach 0 while the queue is not empty. A
/// task therefore runs inline only if the queue is empty.
final class SerialExecutor implements Executor {
  /// The maximum number of queued tasks that one thread runs before handing the rest to the pool.
  static final int DRAIN_TASKS_MAX = 64;

  private final Executor pool;
  private final Executor longSteps;
  private final FatalErrors fatal;
  private final Queue<Runnable> queue;

  /// Invariant: a task is queued before it is counted here. The exceptions are a task that runs
  /// inline, and one whose thread raised the count from 0 but could not run it inline.
  private final AtomicInteger waiting = new AtomicInteger();

  SerialExecutor(Executor pool, Executor longSteps, FatalErrors fatal) {
    this(pool, longSteps, fatal, new ConcurrentLinkedQueue<>());
  }

  /// @param queue an empty, thread-safe queue that nothing else uses
  SerialExecutor(Executor pool, Executor longSteps, FatalErrors fatal, Queue<Runnable> queue) {
    this.pool = pool;
    this.longSteps = longSteps;
    this.fatal = fatal;
    this.queue = queue;
  }

  @Override
  public void execute(Runnable task) {
    if (waiting.get() == 0 && waiting.compareAndSet(0, 1)) {
      if (!queue.isEmpty() || task instanceof LongStep) {
        queue.add(task);
        drain();
      } else {
        runAndDrain(task);
      }
      return;
    }
    queue.add(task);
    if (waiting.getAndIncrement() == 0) {
      drain();
    }
  }

  private void runAndDrain(Runnable task) {
    if (fatal.run(task) && waiting.decrementAndGet() > 0) {
      drain();
    }
  }

  /// Runs queued tasks. Called only by the running thread, with `waiting` above 0. If a task
  /// throws, the count stays above 0, so that no further tasks run.
  private void drain() {
    for (int done = 0; done < DRAIN_TASKS_MAX; done++) {
      @Nullable Runnable task = queue.poll();
      if (task == null) {
        throw new AssertionError("a serial executor counted a task that is not in its queue");
      }
      if (task instanceof LongStep) {
        longSteps.execute(() -> runAndDrain(task));
        return;
      }
      if (!fatal.run(task) || waiting.decrementAndGet() == 0) {
        return;
      }
    }
    pool.execute(this::drain);
  }
}
