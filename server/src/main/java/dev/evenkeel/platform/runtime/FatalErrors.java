package dev.evenkeel.platform.runtime;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Reports only the first fatal error to the node. Later ones are usually its consequences.
final class FatalErrors {
  private final Consumer<Throwable> handler;
  private final AtomicBoolean reported = new AtomicBoolean();

  FatalErrors(Consumer<Throwable> handler) {
    this.handler = handler;
  }

  void report(Throwable bug) {
    if (reported.compareAndSet(false, true)) {
      handler.accept(bug);
    }
  }

  /// Runs the task. If it throws, reports the error and returns false.
  boolean run(Runnable task) {
    try {
      task.run();
      return true;
    } catch (Throwable bug) {
      report(bug);
      return false;
    }
  }
}
