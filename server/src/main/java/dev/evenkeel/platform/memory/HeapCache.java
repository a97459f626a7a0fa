package dev.evenkeel.platform.memory;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The one cache of a process, for everything that can be computed again or forgotten. Thread-safe.
///
/// Clients choose the number and the size of the entries, so a limit on their count bounds nothing.
/// Every entry states its size instead. Entries that are used often survive a flood of new ones.
public final class HeapCache implements MemoryUse {
  /// The cache's own objects for an entry, and the key's.
  private static final int ENTRY_BYTES = 200;

  /// Entries of expired sessions and deleted tables would otherwise stay until the cache is full.
  private static final Duration LIFETIME = Duration.ofMinutes(15);

  /// Keeps nothing.
  public static final HeapCache NONE = new HeapCache(0, () -> 0);

  private final long capacity;
  private final Cache<Key<?>, Entry> entries;

  /// Identifies a value of type `V`. Keys of different classes must not be equal.
  public interface Key<V> {
    /// Returns an upper estimate of the heap that this key and the value keep in use.
    long heapBytes(V value);
  }

  private record Entry(Object value, int bytes) {}

  public HeapCache(long capacity, LongSupplier monotonicNanos) {
    this.capacity = capacity;
    this.entries =
        Caffeine.newBuilder()
            .maximumWeight(capacity)
            .weigher((Key<?> _, Entry entry) -> entry.bytes)
            .expireAfterWrite(LIFETIME)
            .ticker(monotonicNanos::getAsLong)
            .executor(Runnable::run)
            .build();
  }

  @SuppressWarnings("unchecked") // Only put adds entries.
  public <V> @Nullable V get(Key<V> key) {
    @Nullable Entry entry = entries.getIfPresent(key);
    return entry == null ? null : (V) entry.value;
  }

  /// Returns the cached value, or computes and adds it. Concurrent callers may each compute it.
  public <V, K extends Key<V>> V get(K key, Function<K, V> compute) {
    @Nullable V value = get(key);
    if (value == null) {
      value = compute.apply(key);
      put(key, value);
    }
    return value;
  }

  /// Adds or replaces a value. Call it again when a value has changed its size.
  public <V> void put(Key<V> key, V value) {
    if (capacity > 0) {
      entries.put(key, new Entry(value, Math.toIntExact(ENTRY_BYTES + key.heapBytes(value))));
    }
  }

  @Override
  public long capacity() {
    return capacity;
  }

  @Override
  public long reservedBytes() {
    entries.cleanUp();
    return entries.policy().eviction().orElseThrow().weightedSize().orElseThrow();
  }
}
