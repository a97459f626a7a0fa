package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Deletes the pages that a crash has left without a record; see [PagedRecords].
///
/// A writer stores its pages before the record, so a chain must stay unused for a day. A writer
/// that has stalled for longer finds its first page missing, and fails.
public final class UnusedPages {
  private static final Duration INTERVAL = Duration.ofHours(6);
  private static final Duration UNUSED_MIN = Duration.ofDays(1);

  private final SystemTable items;
  private final LongSupplier monotonicNanos;
  private final RetentionLimits retention;

  /// When each unused chain was first seen, on the monotonic clock.
  private Map<Long, Long> unusedSince = Map.of();

  public UnusedPages(SystemTable items, LongSupplier monotonicNanos, RetentionLimits retention) {
    this.items = items;
    this.monotonicNanos = monotonicNanos;
    this.retention = retention;
  }

  public BackgroundTask task() {
    return BackgroundTask.every("page-cleaner", retention.interval(INTERVAL), this::runOnce)
        .onSystemLeader();
  }

  void runOnce() {
    long start = monotonicNanos.getAsLong();
    // The keys are sorted, so each chain begins with its first page.
    Map<Long, List<BinaryItem>> chains = new TreeMap<>();
    List<Long> used = new ArrayList<>();
    for (BinaryItem item : items.all()) {
      String key = SystemTable.key(item);
      if (key.startsWith(PagedRecords.PAGE_PREFIX)) {
        chains.computeIfAbsent(PagedRecords.chainOf(key), _ -> new ArrayList<>()).add(item);
      } else {
        used.addAll(PagedRecords.chainsUsedBy(item));
      }
    }
    used.forEach(chains::remove);
    Map<Long, Long> remaining = new HashMap<>();
    chains.forEach((chain, pages) -> {
      long since = unusedSince.getOrDefault(chain, monotonicNanos.getAsLong());
      if (start - since > retention.period(UNUSED_MIN).toNanos()) {
        pages.forEach(items::deleteIf);
      } else {
        remaining.put(chain, since);
      }
    });
    unusedSince = remaining;
  }
}
