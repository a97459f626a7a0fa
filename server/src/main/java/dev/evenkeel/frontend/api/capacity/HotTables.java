package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.memory.HeapCache;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The [HotKeys] of every table that this process has recently served. Thread-safe.
public final class HotTables {
  private static final int SAMPLE_INTERVAL = 16;

  /// The multiplier of a linear congruential generator. Source: Knuth's MMIX.
  private static final long MULTIPLIER = 6_364_136_223_846_793_005L;

  private final Clock clock;

  private final HeapCache cache;

  /// Keeps this database's entries apart from those of others in the process.
  private final Object database = new Object();

  private long randomState = MULTIPLIER;

  private record Key(Object database, long table) implements HeapCache.Key<HotKeys> {
    @Override
    public long heapBytes(HotKeys keys) {
      return keys.heapBytes();
    }
  }

  HotTables(Clock clock, HeapCache cache) {
    this.clock = clock;
    this.cache = cache;
  }

  /// Records a completed request on a partition key. Throttled requests are always counted; others
  /// are sampled at a rate of one in [#SAMPLE_INTERVAL].
  public void recordRequest(long table, AttributeValue partitionKey, boolean isThrottled) {
    if (isThrottled || isSampled()) {
      long now = clock.monotonicNanos();
      Key key = new Key(database, table);
      HotKeys keys = cache.get(key, _ -> new HotKeys(now));
      if (keys.count(partitionKey, isThrottled ? 1 : SAMPLE_INTERVAL, isThrottled ? 1 : 0, now)) {
        cache.put(key, keys);
      }
    }
  }

  /// Samples pseudo-randomly, because taking every 16th request would always pick the same key from
  /// a client that cycles through four keys. Concurrent calls may draw the same number.
  private boolean isSampled() {
    long next = randomState * MULTIPLIER + 1;
    randomState = next;
    return (next >>> Integer.SIZE) % SAMPLE_INTERVAL == 0;
  }

  /// Returns the usage of a table's tracked keys, in no particular order.
  public List<KeyUsage> of(long table) {
    @Nullable HotKeys keys = cache.get(new Key(database, table));
    return keys == null ? List.of() : keys.all(clock.monotonicNanos());
  }
}
