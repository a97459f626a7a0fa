package dev.evenkeel.platform.environment;

import java.time.Duration;
import java.util.concurrent.Executor;

/// Threads and timers. Code that runs in the simulation must not start threads of its own.
public interface Tasks {
  /// Returns an executor that runs tasks one at a time, in submission order. An idle executor may
  /// run a task immediately on the calling thread. Tasks must therefore not assume that they run
  /// later or on another thread, and must not block. Wrap expensive work in a [LongStep].
  Executor serial(String name);

  /// Returns an executor with its own thread, for work that blocks on disk I/O, such as writing the
  /// log. Tasks run one at a time, in submission order, and never on the calling thread.
  Executor dedicated(String name);

  /// Returns the small thread pool for reads that may access the disk and take much CPU time.
  Executor reads();

  /// Returns the number of threads in [#reads].
  default int readThreads() {
    return 4;
  }

  /// Returns the large thread pool for short reads that clients wait for. It keeps many requests in
  /// flight at the disk.
  default Executor lookups() {
    return reads();
  }

  /// Returns the number of threads in [#lookups].
  default int lookupThreads() {
    return readThreads();
  }

  /// Runs sequential code on a new virtual thread. It may block on futures and
  /// `java.util.concurrent` locks, but never on a monitor (`synchronized`).
  void fork(String name, Runnable body);

  /// Whether the caller can wait without occupying a thread that other work needs.
  default boolean isOnVirtualThread() {
    return false;
  }

  /// Parks the calling virtual thread for at least the given time.
  ///
  /// @throws InterruptedException if the environment shuts down
  void pause(Duration time) throws InterruptedException;

  /// Lets the operating system run any other thread that is waiting for this CPU.
  default void yieldCpu() {}

  /// Runs the task once, after at least `delay`, on one of the environment's threads. The task must
  /// not block.
  Timer after(Duration delay, Runnable task);

  /// Declares that the calling thread is an event loop: each iteration handles external events
  /// first, then the tasks submitted to `loop`. Wake-ups of other threads may then be batched until
  /// the end of the iteration.
  default void registerEventLoop(Executor loop) {}

  /// Runs a task after the other work of an event loop's current iteration, or at once on any other
  /// thread. The work of one iteration can then share the task.
  ///
  /// @param task must not block or throw
  default void atEndOfIteration(Runnable task) {
    task.run();
  }

  /// A scheduled task.
  interface Timer {
    /// Prevents the task from starting. A task that has already started runs to completion.
    void cancel();
  }
}
