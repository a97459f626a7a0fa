package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BusyPartitionsTest {
  private final BusyPartitions busy = new BusyPartitions();
  private final Map<Long, Long> demand = new HashMap<>();

  /// Simulates two minutes with the given per-second load for each group.
  private SortedMap<Long, Long> run(Map<Long, Long> perSecond) {
    SortedMap<Long, Long> last = new TreeMap<>();
    for (int poll = 0; poll < 40; poll++) {
      perSecond.forEach((group, units) -> demand.merge(group, 3 * units, Long::sum));
      last = busy.poll(demand, 3);
    }
    return last;
  }

  @Test
  void reportsOnlyBusyPartitions() {
    assertThat(run(Map.of(1L, 3_000L, 2L, 50L)))
        .hasEntrySatisfying(1L, units -> assertThat(units).isBetween(2_900L, 3_000L))
        .doesNotContainKey(2L);
    assertThat(run(Map.of(2L, 50L))).isEmpty();
  }

  @Test
  void reportsAtMostSixteenPartitions() {
    Map<Long, Long> all = new HashMap<>();
    for (long group = 1; group <= 100; group++) {
      all.put(group, 1_000 + group);
    }
    assertThat(run(all)).hasSize(16).containsKeys(100L, 85L).doesNotContainKey(84L);
  }
}
