package dev.evenkeel.control.trigger;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/// Wakes one waiting thread. A signal that arrives while nobody waits ends the next wait.
final class Signal {
  private final Tasks tasks;
  private final Semaphore permits = new Semaphore(0);

  Signal(Tasks tasks) {
    this.tasks = tasks;
  }

  /// Thread-safe. Does not block.
  void raise() {
    if (permits.availablePermits() == 0) {
      permits.release();
    }
  }

  void await() throws InterruptedException {
    permits.acquire();
    permits.drainPermits();
  }

  void await(Duration timeout) throws InterruptedException {
    Tasks.Timer timer = tasks.after(timeout, this::raise);
    try {
      await();
    } finally {
      timer.cancel();
    }
  }
}
