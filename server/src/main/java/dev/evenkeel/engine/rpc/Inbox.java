package dev.evenkeel.engine.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/// A bounded serial executor that queues deliveries for one in-process receiver.
final class Inbox {
  private final Executor executor;
  private final int queuedMax;
  private final AtomicInteger queued = new AtomicInteger();
  private volatile boolean closed;

  Inbox(Executor executor, int queuedMax) {
    this.executor = executor;
    this.queuedMax = queuedMax;
  }

  /// Queues the task, or drops it and returns false if the inbox is full.
  boolean offer(Runnable task) {
    if (queued.incrementAndGet() > queuedMax) {
      queued.decrementAndGet();
      return false;
    }
    executor.execute(() -> {
      queued.decrementAndGet();
      run(task);
    });
    return true;
  }

  /// Queues the task regardless of the limit. Used for peer events and for responses, which are
  /// already bounded by the caller's call limit.
  void add(Runnable task) {
    executor.execute(() -> run(task));
  }

  /// Drops all queued and future tasks.
  void close() {
    closed = true;
  }

  private void run(Runnable task) {
    if (!closed) {
      task.run();
    }
  }
}
