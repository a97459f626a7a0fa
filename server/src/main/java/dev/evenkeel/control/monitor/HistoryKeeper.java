package dev.evenkeel.control.monitor;

import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.availability.History;
import dev.evenkeel.control.availability.LiveReports;
import dev.evenkeel.control.availability.WindowRecord;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stores a monitor's segments in the [History], and caches the history that the rules need.
final class HistoryKeeper {
  /// The table is created only after this time, so that a server for a short test never has it.
  private static final long CREATION_DELAY_MILLIS = Duration.ofMinutes(1).toMillis();

  /// The number of partitions in a multi-node cluster.
  private static final int PARTITIONS = 3;

  private final RegionView region;
  private final History history;
  private final LiveReports live;
  private final boolean isMultiProcess;
  private final Clock time;
  private final long startedMillis;
  private final Map<String, Loaded> cache = new ConcurrentHashMap<>();

  /// @param window the current window when the records were read
  private record Loaded(long window, SortedMap<Long, WindowRecord> records) {}

  HistoryKeeper(RegionView region, History history, LiveReports live, boolean isMultiProcess) {
    this.region = region;
    this.history = history;
    this.live = live;
    this.isMultiProcess = isMultiProcess;
    this.time = region.peers().time();
    this.startedMillis = time.monotonicMillis();
  }

  /// Returns the processes that should report in every window. Routers are not registered.
  SortedSet<String> expected() {
    SortedSet<String> nodes = new TreeSet<>();
    if (isMultiProcess) {
      region.zones().zones().keySet().forEach(number -> nodes.add("node " + number));
    }
    return nodes;
  }

  /// Whether the history is stored, now or as soon as there is something to store.
  boolean isEnabled() {
    return history.retention().get().isPositive();
  }

  /// Stores the segments that are due. Blocks.
  void store(boolean isEvaluating) throws IOException {
    List<WindowSegment> due = live.due(isEvaluating);
    @Nullable Table table = history.tables().find(InternalTable.AVAILABILITY);
    if (isEnabled() && table != null) {
      SortedMap<Long, List<WindowSegment>> byWindow =
          due.stream()
              .collect(
                  Collectors.groupingBy(WindowSegment::window, TreeMap::new, Collectors.toList()));
      for (Map.Entry<Long, List<WindowSegment>> window : byWindow.entrySet()) {
        history.write(table, window.getKey(), window.getValue(), expected());
        window.getValue().forEach(live::markStored);
      }
    } else if (!isEnabled() || !hasTables()) {
      due.forEach(live::markStored);
    } else if (isEvaluating && time.monotonicMillis() - startedMillis >= CREATION_DELAY_MILLIS) {
      history.tables().create(InternalTable.AVAILABILITY, isMultiProcess ? PARTITIONS : 1);
    }
  }

  /// A cluster without any table stays unused, so that its only node can still join another one.
  private boolean hasTables() {
    return region.catalogue().tablesAfter("").findAny().isPresent();
  }

  /// Reads the history of the given tables once per window, and drops that of others. Blocks.
  void load(SortedSet<String> tables) throws IOException {
    cache.keySet().retainAll(tables);
    long window = WindowSegment.windowOf(time.wallMillis());
    try {
      for (String table : tables) {
        @Nullable Loaded loaded = cache.get(table);
        if (loaded == null || loaded.window != window) {
          cache.put(table, new Loaded(window, history.read(table, window - BudgetRules.WINDOWS)));
        }
      }
    } finally {
      // If the history cannot be read, the rules must work with the recent windows alone.
      tables.forEach(table -> cache.putIfAbsent(table, new Loaded(0, new TreeMap<>())));
    }
  }

  /// Returns a table's stored records, or null if [#load] has not tried to read them yet.
  @Nullable SortedMap<Long, WindowRecord> cached(String table) {
    @Nullable Loaded loaded = cache.get(table);
    return loaded == null ? null : loaded.records;
  }
}
