package dev.evenkeel.control.availability;

import dev.evenkeel.data.monitoring.CanaryStatus;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// The recent outcomes that canaries and applications have reported to this process, by path.
/// Thread-safe.
public final class ClientPaths {
  /// Clients choose the keys, so their number is bounded.
  private static final int PATHS_MAX = 2_000;

  private static final int CANARIES_MAX = 100;

  private final Clock time;

  /// The counts of each second on the monotonic clock.
  private final ConcurrentSkipListMap<Long, Map<PathCounts.Key, PathCounts>> seconds =
      new ConcurrentSkipListMap<>();

  private final SortedMap<String, CanaryStatus> canaries = new ConcurrentSkipListMap<>();

  private static final Comparator<PathCounts.Key> ORDER =
      Comparator.comparing(PathCounts.Key::canary)
          .thenComparing(PathCounts.Key::zone)
          .thenComparing(PathCounts.Key::endpoint)
          .thenComparingInt(PathCounts.Key::leader);

  /// @param time the region clock
  public ClientPaths(Clock time) {
    this.time = time;
  }

  /// @param age how long ago the requests ended
  public void add(Duration age, PathCounts counts) {
    long millis = time.monotonicMillis() - age.toMillis();
    if (millis > oldestMillis()) {
      Map<PathCounts.Key, PathCounts> paths =
          seconds.computeIfAbsent(millis / 1_000, _ -> new ConcurrentSkipListMap<>(ORDER));
      if (paths.size() < PATHS_MAX || paths.containsKey(counts.key())) {
        paths.merge(counts.key(), counts, PathCounts::plus);
      }
    }
  }

  public void add(CanaryStatus canary) {
    if (canaries.size() < CANARIES_MAX) {
      canaries.put(canary.name(), canary);
    }
  }

  private long oldestMillis() {
    return time.monotonicMillis() - PathCounts.PERIOD.toMillis();
  }

  /// Returns the counts of the last [PathCounts#PERIOD].
  public List<PathCounts> paths() {
    seconds.headMap(oldestMillis() / 1_000).clear();
    List<PathCounts> all =
        PathCounts.sum(
            seconds.values().stream().flatMap(each -> each.values().stream()), key -> key);
    return all.subList(0, Math.min(all.size(), PATHS_MAX));
  }

  /// Returns the canaries that have reported within the last [PathCounts#PERIOD].
  public List<CanaryStatus> canaries() {
    canaries
        .values()
        .removeIf(
            each -> Math.abs(time.wallMillis() - each.millis()) > PathCounts.PERIOD.toMillis());
    return List.copyOf(canaries.values());
  }
}
