package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.data.model.AttributeValue;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/// Tracks the most used and most throttled partition keys of one table, as recently seen by this
/// process. Counts are estimates and halve every minute. Thread-safe; under contention a sample is
/// dropped instead of waiting for the lock.
///
/// Source: Metwally et al., "Efficient Computation of Frequent and Top-k Elements in Data Streams",
/// 2005 (Space-Saving)
final class HotKeys {
  private static final int TRACKED_MAX = 100;

  /// Sampling interval for requests on untracked keys, because making room for a new key scans all
  /// tracked keys.
  private static final int UNTRACKED_SAMPLE_INTERVAL = 32;

  /// The objects for one key, without its content.
  private static final int KEY_BYTES = 160;

  private static final long HALF_LIFE_NANOS = 60_000_000_000L;

  /// See [KeyUsage].
  private record Usage(AttributeValue key, long requests, long throttled) {
    private Usage plus(long moreRequests, long moreThrottled) {
      return new Usage(key, requests + moreRequests, throttled + moreThrottled);
    }

    private Usage decayed() {
      return new Usage(key, requests / 2, throttled / 2);
    }
  }

  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`, as are the next two fields.
  private final Map<AttributeValue, Usage> usageByKey = new HashMap<>();

  private long decayedAt;
  private int untrackedRequests;

  HotKeys(long now) {
    decayedAt = now;
  }

  /// Returns whether keys may have come or gone, which is so at least once per minute of use.
  boolean count(AttributeValue key, long requests, long throttled, long now) {
    boolean isChanged = false;
    if (lock.tryLock()) {
      try {
        isChanged = now - decayedAt >= HALF_LIFE_NANOS;
        decay(now);
        Usage known = usageByKey.get(key);
        if (known != null || usageByKey.size() < TRACKED_MAX) {
          Usage before = known == null ? new Usage(key, 0, 0) : known;
          usageByKey.put(key, before.plus(requests, throttled));
          isChanged |= known == null;
        } else if (++untrackedRequests % UNTRACKED_SAMPLE_INTERVAL == 0) {
          // The new key may have been as frequent as the evicted one, so it inherits that count.
          Usage evicted = usageByKey.remove(leastUsedKey());
          Usage before = new Usage(key, evicted == null ? 0 : evicted.requests, 0);
          usageByKey.put(
              key,
              before.plus(
                  UNTRACKED_SAMPLE_INTERVAL * requests, UNTRACKED_SAMPLE_INTERVAL * throttled));
          isChanged = true;
        }
      } finally {
        lock.unlock();
      }
    }
    return isChanged;
  }

  private AttributeValue leastUsedKey() {
    return usageByKey.values().stream()
        .min(Comparator.comparingLong(Usage::requests))
        .orElseThrow()
        .key();
  }

  private void decay(long now) {
    for (;
        now - decayedAt >= HALF_LIFE_NANOS && !usageByKey.isEmpty();
        decayedAt += HALF_LIFE_NANOS) {
      usageByKey.replaceAll((key, usage) -> usage.decayed());
      usageByKey.values().removeIf(usage -> usage.requests == 0);
    }
    if (usageByKey.isEmpty()) {
      decayedAt = now;
    }
  }

  List<KeyUsage> all(long now) {
    lock.lock();
    try {
      decay(now);
      return usageByKey.values().stream()
          .map(usage -> new KeyUsage(text(usage.key), usage.requests, usage.throttled))
          .toList();
    } finally {
      lock.unlock();
    }
  }

  long heapBytes() {
    lock.lock();
    try {
      return usageByKey.keySet().stream()
          .mapToLong(key -> KEY_BYTES + 2L * text(key).length())
          .sum();
    } finally {
      lock.unlock();
    }
  }

  private static String text(AttributeValue key) {
    return switch (key) {
      case AttributeValue.S(var text) -> text;
      case AttributeValue.N(var number) -> number.toPlainString();
      case AttributeValue.B(var bytes) -> Base64.getEncoder().encodeToString(bytes.array());
      default -> throw new IllegalArgumentException("not a key value: " + key);
    };
  }
}
