package dev.evenkeel.platform.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A large pool for short tasks that may block, which uses only as many threads as they need.
///
/// One thread is woken at a time, and it wakes the next if it finds more tasks. If the tasks block,
/// the cores are free and each task soon has a thread. If they do not, a few threads empty the
/// queue first. The thread that became idle last is woken first, so the others time out.
final class ReaderPool implements Executor {
  private final int threadsMax;
  private final Duration idleTimeout;
  private final ThreadFactory factory;
  private final Runnable wakeOne = this::wakeOne;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition exited = lock.newCondition();

  // Guarded by `lock`.
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Deque<Worker> idle = new ArrayDeque<>();
  private int threads;
  private boolean isWaking;
  private boolean isClosed;

  ReaderPool(int threadsMax, Duration idleTimeout, ThreadFactory factory) {
    this.threadsMax = threadsMax;
    this.idleTimeout = idleTimeout;
    this.factory = factory;
  }

  /// @param task must not throw; dropped if the pool is closed
  @Override
  public void execute(Runnable task) {
    boolean needsThread;
    lock.lock();
    try {
      needsThread = !isClosed && tasks.add(task) && !isWaking;
    } finally {
      lock.unlock();
    }
    if (needsThread) {
      WakeupBatch.wake(wakeOne);
    }
  }

  private void wakeOne() {
    boolean needsNewThread;
    lock.lock();
    try {
      needsNewThread = signal();
    } finally {
      lock.unlock();
    }
    startIf(needsNewThread);
  }

  /// Wakes an idle thread if one is needed. Returns true if the caller must start one instead.
  private boolean signal() {
    if (tasks.isEmpty() || isWaking || (idle.isEmpty() && threads == threadsMax)) {
      return false;
    }
    isWaking = true;
    @Nullable Worker worker = idle.pollFirst();
    if (worker == null) {
      threads++;
      return true;
    }
    worker.isWoken = true;
    worker.wakeUp.signal();
    return false;
  }

  private void startIf(boolean isNeeded) {
    if (isNeeded) {
      factory.newThread(new Worker()).start();
    }
  }

  private final class Worker implements Runnable {
    private final Condition wakeUp = lock.newCondition();
    private boolean isWoken = true;

    @Override
    public void run() {
      for (Runnable task = next(); task != null; task = next()) {
        task.run();
      }
    }

    /// Returns null if the thread must exit.
    private @Nullable Runnable next() {
      Runnable task;
      boolean needsNewThread;
      lock.lock();
      try {
        while (true) {
          isWaking &= !isWoken;
          isWoken = false;
          task = tasks.poll();
          if (task != null) {
            break;
          }
          if (!sleep()) {
            threads--;
            exited.signalAll();
            return null;
          }
        }
        needsNewThread = signal();
      } finally {
        lock.unlock();
      }
      startIf(needsNewThread);
      return task;
    }

    /// Returns whether the thread was woken for a task.
    private boolean sleep() {
      idle.addFirst(this);
      try {
        long nanos = idleTimeout.toNanos();
        while (!isWoken && !isClosed && nanos > 0) {
          nanos = wakeUp.awaitNanos(nanos);
        }
      } catch (InterruptedException _) {
        // Another thread replaces this one when necessary.
      }
      if (!isWoken) {
        idle.removeLastOccurrence(this);
      }
      return isWoken;
    }
  }

  /// Lets the threads exit once the queue is empty.
  void close() {
    lock.lock();
    try {
      isClosed = true;
      idle.forEach(worker -> worker.wakeUp.signal());
    } finally {
      lock.unlock();
    }
  }

  /// Waits for the threads to exit. Returns false on timeout.
  boolean awaitTermination(Duration time) throws InterruptedException {
    lock.lock();
    try {
      long nanos = TimeUnit.NANOSECONDS.convert(time);
      while (threads > 0 && nanos > 0) {
        nanos = exited.awaitNanos(nanos);
      }
      return threads == 0;
    } finally {
      lock.unlock();
    }
  }
}
