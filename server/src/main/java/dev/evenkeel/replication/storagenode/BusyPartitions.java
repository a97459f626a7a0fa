package dev.evenkeel.replication.storagenode;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the partitions on this node whose load is high enough to affect placement. Not
/// thread-safe.
final class BusyPartitions {
  /// The minimum load to report, in half units per second.
  private static final long RATE_MIN = 200;

  /// A node with this total load reports at least one partition, if only with a load of 0. That
  /// shows a starting node that the cluster has clients, and does not affect placement.
  private static final long TOTAL_MIN = 100;

  /// The maximum number of partitions to report, busiest first.
  private static final int REPORTED_MAX = 16;

  /// The weight of the latest sample, chosen so that the average covers about half a minute.
  private static final double SAMPLE_WEIGHT = 0.1;

  /// The smoothed load of each group.
  private final Map<Long, Rate> rates = new HashMap<>();

  /// @param demand the cumulative client demand in half units
  private record Rate(long demand, double perSecond) {}

  /// Updates the averages with the usage since the last poll.
  ///
  /// @param demand the cumulative client demand in half units, for each group that has any
  /// @return the load of the busiest groups, in half units per second
  SortedMap<Long, Long> poll(Map<Long, Long> demand, double seconds) {
    Map<Long, Rate> before = new HashMap<>(rates);
    rates.clear();
    demand.forEach((group, sum) -> {
      Rate last = before.getOrDefault(group, new Rate(0, 0));
      double now = (sum - last.demand) / seconds;
      rates.put(group, new Rate(sum, last.perSecond + SAMPLE_WEIGHT * (now - last.perSecond)));
    });
    SortedMap<Long, Long> busy = new TreeMap<>();
    rates.entrySet().stream()
        .filter(each -> each.getValue().perSecond >= RATE_MIN)
        .sorted(
            Comparator.comparingDouble((Map.Entry<Long, Rate> each) -> -each.getValue().perSecond))
        .limit(REPORTED_MAX)
        .forEach(each -> busy.put(each.getKey(), (long) each.getValue().perSecond));
    if (busy.isEmpty() && rates.values().stream().mapToDouble(Rate::perSecond).sum() >= TOTAL_MIN) {
      busy.put(Collections.min(rates.keySet()), 0L);
    }
    return busy;
  }
}
