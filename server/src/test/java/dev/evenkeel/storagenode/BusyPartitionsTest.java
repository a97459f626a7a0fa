package dev.evenkeel.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BusyPartitionsTest {
  private final BusyPartitions busy = new BusyPartitions();
  private final Map<Long, Long> wanted = new HashMap<>();

  /// Simulates two minutes with the given per-second load for each group.
  private SortedMap<Long, Long> use(Map<Long, Long> perSecond) {
    SortedMap<Long, Long> last = new TreeMap<>();
    for (int look = 0; look < 40; look++) {
      perSecond.forEach((group, units) -> wanted.merge(group, 3 * units, Long::sum));
      last = busy.look(wanted, 3);
    }
    return last;
  }

  @Test
  void thoseThatAreUsedMuchAreTold() {
    assertThat(use(Map.of(1L, 3_000L, 2L, 50L)))
        .hasEntrySatisfying(1L, units -> assertThat(units).isBetween(2_900L, 3_000L))
        .doesNotContainKey(2L);
    assertThat(use(Map.of(2L, 50L))).isEmpty();
  }

  @Test
  void thereAreNoMoreThanAFew() {
    Map<Long, Long> all = new HashMap<>();
    for (long group = 1; group <= 100; group++) {
      all.put(group, 1_000 + group);
    }
    assertThat(use(all)).hasSize(16).containsKeys(100L, 85L).doesNotContainKey(84L);
  }
}
