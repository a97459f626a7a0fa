package dev.evenkeel.node;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/// Suppresses repeated messages, so that a failure that recurs on every attempt is logged only
/// once. Thread-safe.
final class Repetitions {
  /// A message that has not occurred for this long counts as new again.
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(1);

  private static final int KNOWN_MAX = 100;

  private final ReentrantLock lock = new ReentrantLock();

  /// When each message last occurred.
  private final Map<String, Long> heard = new LinkedHashMap<>();

  boolean isNew(String sentence, long nowNanos) {
    lock.lock();
    try {
      heard.values().removeIf(last -> nowNanos - last > FORGOTTEN_AFTER.toNanos());
      boolean isNew = heard.put(sentence, nowNanos) == null;
      if (heard.size() > KNOWN_MAX) {
        heard.remove(heard.keySet().iterator().next());
      }
      return isNew;
    } finally {
      lock.unlock();
    }
  }
}
