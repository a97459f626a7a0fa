package dev.evenkeel.api.capacity;

import dev.evenkeel.message.KeyUse;
import dev.evenkeel.model.AttributeValue;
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
  private static final int KEPT = 100;

  /// Sampling interval for requests on untracked keys, because making room for a new key scans all
  /// tracked keys.
  private static final int COUNTED_OF = 32;

  static final long FADES_NANOS = 60_000_000_000L;

  /// See [KeyUse].
  private record Use(AttributeValue key, long requests, long throttled) {
    private Use plus(long more, long refused) {
      return new Use(key, requests + more, throttled + refused);
    }

    private Use faded() {
      return new Use(key, requests / 2, throttled / 2);
    }
  }

  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`, as are the next two fields.
  private final Map<AttributeValue, Use> uses = new HashMap<>();

  private long fadedAt;
  private int strangers;

  HotKeys(long now) {
    fadedAt = now;
  }

  void count(AttributeValue key, long requests, long throttled, long now) {
    if (lock.tryLock()) {
      try {
        fade(now);
        Use known = uses.get(key);
        if (known != null || uses.size() < KEPT) {
          Use before = known == null ? new Use(key, 0, 0) : known;
          uses.put(key, before.plus(requests, throttled));
        } else if (++strangers % COUNTED_OF == 0) {
          // The new key may have been as frequent as the evicted one, so it inherits that count.
          Use least = uses.remove(least());
          Use before = new Use(key, least == null ? 0 : least.requests, 0);
          uses.put(key, before.plus(COUNTED_OF * requests, COUNTED_OF * throttled));
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private AttributeValue least() {
    return uses.values().stream().min(Comparator.comparingLong(Use::requests)).orElseThrow().key();
  }

  private void fade(long now) {
    for (; now - fadedAt >= FADES_NANOS && !uses.isEmpty(); fadedAt += FADES_NANOS) {
      uses.replaceAll((key, use) -> use.faded());
      uses.values().removeIf(use -> use.requests == 0);
    }
    if (uses.isEmpty()) {
      fadedAt = now;
    }
  }

  List<KeyUse> all(long now) {
    lock.lock();
    try {
      fade(now);
      return uses.values().stream()
          .map(use -> new KeyUse(text(use.key), use.requests, use.throttled))
          .toList();
    } finally {
      lock.unlock();
    }
  }

  /// Whether all counts have decayed to zero.
  boolean isEmpty(long now) {
    lock.lock();
    try {
      fade(now);
      return uses.isEmpty();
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
