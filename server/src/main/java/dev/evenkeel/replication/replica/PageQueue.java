package dev.evenkeel.replication.replica;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Runs the slices of a node's pages on a thread pool. One table gets at most half of the threads,
/// and its other slices wait here, so that no other table waits behind them. Thread-safe.
public final class PageQueue {
  private final Executor pool;
  private final int slicesMax;
  private final ReentrantLock lock = new ReentrantLock();

  /// The tables that have slices in the pool. Guarded by `lock`.
  private final Map<Long, Slices> tables = new HashMap<>();

  private static final class Slices {
    private final Queue<Runnable> waiting = new ArrayDeque<>(0);
    private int inPool;
  }

  PageQueue(Executor pool, int threads) {
    this.pool = pool;
    this.slicesMax = Math.max(1, threads / 2);
  }

  void execute(long table, Runnable slice) {
    Slices slices;
    lock.lock();
    try {
      slices = tables.computeIfAbsent(table, _ -> new Slices());
      if (slices.inPool == slicesMax) {
        slices.waiting.add(slice);
        return;
      }
      slices.inPool++;
    } finally {
      lock.unlock();
    }
    submit(table, slices, slice);
  }

  private void submit(long table, Slices slices, Runnable slice) {
    pool.execute(() -> {
      slice.run();
      Runnable next = takeNext(table, slices);
      if (next != null) {
        submit(table, slices, next);
      }
    });
  }

  private @Nullable Runnable takeNext(long table, Slices slices) {
    lock.lock();
    try {
      if (slices.waiting.isEmpty() && --slices.inPool == 0) {
        tables.remove(table);
      }
      return slices.waiting.poll();
    } finally {
      lock.unlock();
    }
  }
}
