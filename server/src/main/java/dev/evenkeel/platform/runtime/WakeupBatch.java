package dev.evenkeel.platform.runtime;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Batches the thread wake-ups requested during one event loop iteration. Waking a thread costs a
/// system call and often a context switch. Batching pays that once per iteration instead of once
/// per request, and gives the woken thread more work at a time.
final class WakeupBatch {
  /// Static because it is a property of the thread, regardless of which environment requests a
  /// wake-up.
  private static final ThreadLocal<@Nullable WakeupBatch> CURRENT = new ThreadLocal<>();

  /// The event loops of the process. An entry is removed once its thread has exited.
  private static final Map<Thread, QueueProbe> PROBES = new ConcurrentHashMap<>();

  private final Executor loop;
  private final SequencedSet<Runnable> pending = new LinkedHashSet<>();
  private boolean isScheduled;

  private WakeupBatch(Executor loop) {
    this.loop = loop;
  }

  /// Registers the calling thread as the event loop that runs the tasks of `loop` after its I/O
  /// events.
  static void register(Executor loop) {
    CURRENT.set(new WakeupBatch(loop));
    PROBES.keySet().removeIf(thread -> !thread.isAlive());
    PROBES.put(Thread.currentThread(), new QueueProbe(loop, System::nanoTime));
  }

  /// Returns the longest time that a task recently waited for one of the process's event loops.
  static long queueDelayNanos() {
    PROBES.keySet().removeIf(thread -> !thread.isAlive());
    return PROBES.values().stream().mapToLong(QueueProbe::poll).max().orElse(0);
  }

  /// Wakes a thread: at the end of the iteration if called from an event loop, otherwise
  /// immediately.
  ///
  /// @param wakeUp must not throw; the same instance runs once per iteration
  static void wake(Runnable wakeUp) {
    WakeupBatch batch = CURRENT.get();
    if (batch == null) {
      wakeUp.run();
    } else {
      batch.add(wakeUp);
    }
  }

  private void add(Runnable wakeUp) {
    pending.add(wakeUp);
    if (!isScheduled) {
      isScheduled = true;
      try {
        loop.execute(this::flush);
      } catch (RejectedExecutionException _) {
        flush();
      }
    }
  }

  private void flush() {
    // A wake-up may request others, including one that has already run.
    while (!pending.isEmpty()) {
      pending.removeFirst().run();
    }
    isScheduled = false;
  }
}
