package dev.evenkeel.chaos.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/// Threads that each repeat a step, and can be paused together. The first failure ends them all.
final class Activities implements AutoCloseable {
  private final ReentrantReadWriteLock pause = new ReentrantReadWriteLock(true);
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private volatile boolean isClosed;

  void repeat(String name, Duration interval, Calls.Check step) {
    threads.add(Thread.ofPlatform().name(name).daemon().start(() -> run(interval, step)));
  }

  private void run(Duration interval, Calls.Check step) {
    try {
      while (!isClosed && failure.get() == null) {
        long start = System.nanoTime();
        pause.readLock().lockInterruptibly();
        try {
          step.run();
        } finally {
          pause.readLock().unlock();
        }
        // The load must not rise as the servers warm up, so the step's own time counts.
        long wait =
            ThreadLocalRandom.current().nextLong(interval.toNanos()) + interval.toNanos() / 2;
        Thread.sleep(Duration.ofNanos(start + wait - System.nanoTime()));
      }
    } catch (Exception | AssertionError e) {
      if (!isClosed) {
        failure.compareAndSet(null, e);
      }
    }
  }

  /// Waits for the current steps, and runs the body before any other begins.
  void whilePaused(Calls.Check body) throws Exception {
    pause.writeLock().lock();
    try {
      check();
      body.run();
    } finally {
      pause.writeLock().unlock();
    }
  }

  /// Throws the first failure.
  void check() {
    @Nullable Throwable first = failure.get();
    if (first != null) {
      throw new AssertionError(first.getMessage(), first);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    threads.forEach(Thread::interrupt);
  }
}
