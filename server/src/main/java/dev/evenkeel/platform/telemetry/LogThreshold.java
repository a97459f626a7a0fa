package dev.evenkeel.platform.telemetry;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// The current [LogLevel] of a process. Thread-safe.
public final class LogThreshold {
  private final ReentrantLock lock = new ReentrantLock();
  private final Consumer<LogLevel> onChange;
  private volatile LogLevel level = LogLevel.INFO;

  public LogThreshold(Consumer<LogLevel> onChange) {
    this.onChange = onChange;
  }

  public LogLevel get() {
    return level;
  }

  public void set(LogLevel next) {
    lock.lock();
    try {
      if (next != level) {
        level = next;
        onChange.accept(next);
      }
    } finally {
      lock.unlock();
    }
  }
}
