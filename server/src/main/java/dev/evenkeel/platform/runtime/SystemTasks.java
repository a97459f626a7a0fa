package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The production [Tasks], backed by platform and virtual threads.
final class SystemTasks implements Tasks, AutoCloseable {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  static final int READ_THREADS = Math.max(4, 2 * PROCESSORS);

  /// On a disk with a latency of 1 ms, a core can start about this many reads before the first
  /// ends.
  static final int LOOKUP_THREADS = Math.clamp(32L * PROCESSORS, 64, 512);

  /// How long [#close] waits for threads to exit.
  static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration IDLE_THREAD_TIMEOUT = Duration.ofSeconds(30);

  private static final Set<SystemTasks> OPEN = ConcurrentHashMap.newKeySet();

  private final FatalErrors fatal;
  private final ThreadPoolExecutor serialRuns;
  private final ThreadPoolExecutor longSteps;
  private final ThreadPoolExecutor reads;
  private final ReaderPool lookups;
  private final ScheduledThreadPoolExecutor timers;
  private final List<DedicatedExecutor> dedicated = new CopyOnWriteArrayList<>();
  private final Set<Thread> forked = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  SystemTasks(FatalErrors fatal) {
    this.fatal = fatal;
    this.serialRuns = pool("serial", PROCESSORS);
    this.longSteps = pool("long-step", PROCESSORS);
    this.reads = pool("read", READ_THREADS);
    this.lookups = new ReaderPool(LOOKUP_THREADS, IDLE_THREAD_TIMEOUT, daemons("lookup"));
    this.timers = new ScheduledThreadPoolExecutor(1, daemons("timer"));
    timers.setRemoveOnCancelPolicy(true);
    timers.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    timers.setRejectedExecutionHandler((task, pool) -> {});
    OPEN.add(this);
  }

  /// Returns the running threads that any open instance has forked.
  static List<Thread> allForked() {
    return OPEN.stream().flatMap(tasks -> tasks.forked.stream()).toList();
  }

  @Override
  public Executor serial(String name) {
    return new SerialExecutor(serialRuns, longSteps, fatal);
  }

  @Override
  public Executor dedicated(String name) {
    DedicatedExecutor executor = new DedicatedExecutor(name, fatal);
    dedicated.add(executor);
    return executor;
  }

  @Override
  public Executor reads() {
    return task -> reads.execute(() -> fatal.run(task));
  }

  @Override
  public int readThreads() {
    return READ_THREADS;
  }

  @Override
  public Executor lookups() {
    return task -> lookups.execute(() -> fatal.run(task));
  }

  @Override
  public int lookupThreads() {
    return LOOKUP_THREADS;
  }

  @Override
  public boolean isOnVirtualThread() {
    return Thread.currentThread().isVirtual();
  }

  @Override
  public void fork(String name, Runnable body) {
    Thread thread = Thread.ofVirtual().name(name).unstarted(() -> runForked(body));
    forked.add(thread);
    thread.start();
    if (closed) {
      thread.interrupt();
    }
  }

  @Override
  public void pause(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }

  @Override
  public void yieldCpu() {
    YieldingThreads.yieldCpu();
  }

  @Override
  public void atEndOfIteration(Runnable task) {
    WakeupBatch.wake(task);
  }

  @Override
  public void registerEventLoop(Executor loop) {
    WakeupBatch.register(loop);
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    ScheduledFuture<?> timer =
        timers.schedule(() -> fatal.run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> timer.cancel(false);
  }

  @Override
  public void close() {
    closed = true;
    timers.shutdown();
    serialRuns.shutdown();
    longSteps.shutdown();
    reads.shutdown();
    lookups.close();
    forked.forEach(Thread::interrupt);
    dedicated.forEach(DedicatedExecutor::close);
    try {
      awaitTermination(System.nanoTime() + CLOSE_TIMEOUT.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      OPEN.remove(this);
    }
  }

  private void awaitTermination(long deadlineNanos) throws InterruptedException {
    for (ThreadPoolExecutor pool : List.of(timers, serialRuns, longSteps, reads)) {
      if (!pool.awaitTermination(remaining(deadlineNanos).toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
    }
    if (!lookups.awaitTermination(remaining(deadlineNanos))) {
      return;
    }
    for (DedicatedExecutor executor : dedicated) {
      if (!executor.awaitTermination(remaining(deadlineNanos))) {
        return;
      }
    }
    for (Thread thread : forked) {
      if (!thread.equals(Thread.currentThread()) && !thread.join(remaining(deadlineNanos))) {
        return;
      }
    }
  }

  private static Duration remaining(long deadlineNanos) {
    return Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
  }

  private void runForked(Runnable body) {
    try {
      fatal.run(body);
    } finally {
      forked.remove(Thread.currentThread());
    }
  }

  /// Creates a pool that starts threads on demand, so that an unused pool costs nothing. Tasks
  /// submitted after shutdown are dropped.
  private static ThreadPoolExecutor pool(String name, int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_THREAD_TIMEOUT.toNanos(),
            TimeUnit.NANOSECONDS,
            new LinkedBlockingQueue<>(),
            daemons(name),
            new ThreadPoolExecutor.DiscardPolicy());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static ThreadFactory daemons(String name) {
    return Thread.ofPlatform().name(name + "-", 1).daemon().factory();
  }
}
