package dev.evenkeel.platform.task;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/// Suppresses repeated messages, so that a failure that recurs on every attempt is logged only
/// once. Thread-safe.
public final class LogThrottle {
  /// A message that has not occurred for this long counts as new again.
  private static final Duration EXPIRY = Duration.ofMinutes(1);

  private static final int TRACKED_MAX = 100;

  private final ReentrantLock lock = new ReentrantLock();

  /// When each message last occurred.
  private final Map<String, Long> lastSeen = new LinkedHashMap<>();

  public boolean isNew(String message, long nowNanos) {
    lock.lock();
    try {
      lastSeen.values().removeIf(last -> nowNanos - last > EXPIRY.toNanos());
      boolean isNew = lastSeen.put(message, nowNanos) == null;
      if (lastSeen.size() > TRACKED_MAX) {
        lastSeen.remove(lastSeen.keySet().iterator().next());
      }
      return isNew;
    } finally {
      lock.unlock();
    }
  }
}
