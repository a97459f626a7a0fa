package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [HotKeys] of every table that this process has recently served. Thread-safe.
public final class HotTables {
  private static final int SAMPLE_INTERVAL = 16;

  /// The multiplier of a linear congruential generator. Source: Knuth's MMIX.
  private static final long MULTIPLIER = 6_364_136_223_846_793_005L;

  private final Clock clock;

  /// Keyed by table ID.
  private final Map<Long, HotKeys> tables = new ConcurrentHashMap<>();

  private long randomState = MULTIPLIER;
  private volatile long sweptAt;

  HotTables(Clock clock) {
    this.clock = clock;
    this.sweptAt = clock.monotonicNanos();
  }

  /// Records a completed request on a partition key. Throttled requests are always counted; others
  /// are sampled at a rate of one in [#SAMPLE_INTERVAL].
  public void recordRequest(long table, AttributeValue partitionKey, boolean isThrottled) {
    if (isThrottled || isSampled()) {
      long now = clock.monotonicNanos();
      sweep(now);
      tables
          .computeIfAbsent(table, _ -> new HotKeys(now))
          .count(partitionKey, isThrottled ? 1 : SAMPLE_INTERVAL, isThrottled ? 1 : 0, now);
    }
  }

  /// Samples pseudo-randomly, because taking every 16th request would always pick the same key from
  /// a client that cycles through four keys. Concurrent calls may draw the same number.
  private boolean isSampled() {
    long next = randomState * MULTIPLIER + 1;
    randomState = next;
    return (next >>> Integer.SIZE) % SAMPLE_INTERVAL == 0;
  }

  /// Frees the entries of idle and deleted tables.
  private void sweep(long now) {
    if (now - sweptAt >= HotKeys.HALF_LIFE_NANOS) {
      sweptAt = now;
      tables.values().removeIf(keys -> keys.isEmpty(now));
    }
  }

  /// Returns the usage of a table's tracked keys, in no particular order.
  public List<KeyUsage> of(long table) {
    @Nullable HotKeys keys = tables.get(table);
    return keys == null ? List.of() : keys.all(clock.monotonicNanos());
  }

  int size() {
    return tables.size();
  }
}
