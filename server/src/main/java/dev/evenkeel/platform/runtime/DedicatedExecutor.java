package dev.evenkeel.platform.runtime;

import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// An executor with one platform thread and a queue. The thread is unparked only if it is asleep,
/// so submitting to a busy executor costs no system call.
final class DedicatedExecutor implements Executor {
  private final ConcurrentLinkedQueue<Runnable> queue = new ConcurrentLinkedQueue<>();
  private final FatalErrors fatal;
  private final Thread thread;
  private final Runnable wakeUp = this::unpark;
  private volatile boolean asleep;
  private volatile boolean closing;

  DedicatedExecutor(String name, FatalErrors fatal) {
    this.fatal = fatal;
    this.thread = Thread.ofPlatform().name(name).daemon().start(this::loop);
  }

  @Override
  public void execute(Runnable task) {
    queue.add(task);
    if (asleep) {
      WakeupBatch.wake(wakeUp);
    }
  }

  /// Stops the thread once it has run all queued tasks.
  void close() {
    closing = true;
    unpark();
  }

  private void unpark() {
    LockSupport.unpark(thread);
  }

  /// Waits for the thread to exit. Returns false on timeout.
  boolean awaitTermination(Duration time) throws InterruptedException {
    return thread.equals(Thread.currentThread()) || thread.join(time);
  }

  private void loop() {
    while (true) {
      @Nullable Runnable task = queue.poll();
      if (task == null) {
        if (closing) {
          return;
        }
        sleep();
      } else if (!fatal.run(task)) {
        return;
      }
    }
  }

  /// Parks the thread. This side sets `asleep` before rechecking the queue, and a submitter adds
  /// its task before reading `asleep`, so no wake-up is lost.
  private void sleep() {
    asleep = true;
    if (queue.isEmpty() && !closing) {
      LockSupport.park(this);
    }
    asleep = false;
  }
}
