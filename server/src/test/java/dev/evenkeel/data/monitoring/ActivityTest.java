package dev.evenkeel.data.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Tally;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ActivityTest {
  private static Activity of(SortedMap<Activity.Key, Double> rates) {
    return new Activity(1, 1, Tally.NONE, Tally.NONE, rates, false);
  }

  @Test
  void keepsTheRegionThrottlesAndTheBusiestTablesWithinItsLimit() {
    SortedMap<Activity.Key, Double> busy = new TreeMap<>();
    for (long table = 1; table <= 10_000; table++) {
      busy.put(new Activity.Key(table, Measure.READ_HALVES), (double) table);
    }
    Activity.Key region = new Activity.Key(Activity.REGION, Measure.FAILURES);
    Activity.Key throttles = new Activity.Key(1, Measure.THROTTLED_PROVISIONED);

    Activity sum = of(busy).plus(of(new TreeMap<>(Map.of(region, 0.1, throttles, 0.1))));

    assertThat(sum.rates())
        .hasSize(Activity.RATES_MAX)
        .containsKeys(region, throttles, busy.lastKey());
    assertThat(sum.only(2).isTruncated()).isTrue();
    assertThat(sum.only(Activity.REGION).isTruncated()).isFalse();
  }
}
