package dev.evenkeel.api.capacity;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.message.KeyUse;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [HotKeys] of all tables that this process was asked for of late. Any thread.
public final class HotTables {
  private static final int SAMPLED = 16;

  /// Of a linear congruential generator. Source: Knuth's MMIX.
  private static final long MULTIPLIER = 6_364_136_223_846_793_005L;

  private final Clock clock;

  /// By the tables' numbers.
  private final Map<Long, HotKeys> tables = new ConcurrentHashMap<>();

  private long drawn = MULTIPLIER;
  private volatile long sweptAt;

  HotTables(Clock clock) {
    this.clock = clock;
    this.sweptAt = clock.monotonicNanos();
  }

  /// A request on a partition key has come to its end. Of those that were not throttled one in
  /// [#SAMPLED] is looked at.
  public void met(long table, AttributeValue partitionKey, boolean isThrottled) {
    if (isThrottled || isSampled()) {
      long now = clock.monotonicNanos();
      sweep(now);
      tables
          .computeIfAbsent(table, _ -> new HotKeys(now))
          .count(partitionKey, isThrottled ? 1 : SAMPLED, isThrottled ? 1 : 0, now);
    }
  }

  /// By a sequence that looks like chance: every sixteenth request of a client that goes round four
  /// keys would always be on the same one. Two that come at the same moment may count as one.
  private boolean isSampled() {
    long next = drawn * MULTIPLIER + 1;
    drawn = next;
    return (next >>> Integer.SIZE) % SAMPLED == 0;
  }

  /// Tables that are idle, or gone, take no memory for long.
  private void sweep(long now) {
    if (now - sweptAt >= HotKeys.FADES_NANOS) {
      sweptAt = now;
      tables.values().removeIf(keys -> keys.isEmpty(now));
    }
  }

  /// In no order.
  public List<KeyUse> of(long table) {
    @Nullable HotKeys keys = tables.get(table);
    return keys == null ? List.of() : keys.all(clock.monotonicNanos());
  }

  int size() {
    return tables.size();
  }
}
