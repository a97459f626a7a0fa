package dev.evenkeel.frontend.api.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.platform.environment.ManualEnvironment;
import dev.evenkeel.platform.memory.HeapCache;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HotTablesTest {
  private final ManualEnvironment environment = new ManualEnvironment();
  private final HeapCache cache = new HeapCache(1 << 20, environment.clock()::monotonicNanos);
  private final HotTables hot = new HotTables(environment.clock(), cache);

  @Test
  void samplesRoundRobinKeysEvenly() {
    for (int i = 0; i < 40_000; i++) {
      hot.recordRequest(1, new S("key " + i % 4), false);
    }

    assertThat(hot.of(1))
        .hasSize(4)
        .allSatisfy(usage -> assertThat(usage.requests()).isBetween(8_500L, 11_500L));
  }

  @Test
  void reportsThrottledKeyEvenIfOthersAreUsedMore() {
    for (int i = 0; i < 30_000; i++) {
      hot.recordRequest(1, new S("key " + i % 30), false);
    }
    hot.recordRequest(1, new S("large"), true);

    List<KeyUsage> top = KeyUsage.top(hot.of(1));

    assertThat(top).hasSize(21).endsWith(new KeyUsage("large", 1, 1));
  }

  @Test
  void evictsIdleTables() {
    hot.recordRequest(1, new S("a"), true);
    assertThat(cache.reservedBytes()).isPositive();

    long hit = environment.wallMillis;
    environment.wallMillis = hit + Duration.ofMinutes(20).toMillis();

    assertThat(cache.reservedBytes()).isZero();
  }

  @Test
  void countsTheSizeOfItsKeys() {
    for (int i = 0; i < 100; i++) {
      hot.recordRequest(1, new S(i + "x".repeat(2_000)), true);
    }

    assertThat(cache.reservedBytes()).isGreaterThan(200_000);
  }
}
