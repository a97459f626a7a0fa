package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.Usage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// A global admission control (GAC) server. Tracks the usage of its assigned tables across all
/// routers and grants each router a share of their rates. Thread-safe.
///
/// All state comes from router reports, each of which includes the table's limits, so the state may
/// be discarded at any time. That loses only saved burst capacity, on-demand growth that has not
/// been persisted yet ([#grown]) and recent consumption ([#consumed]).
public final class GlobalAdmission {
  private static final int SWEEP_EVERY_REPORTS = 1 << 14;

  private final ReentrantLock lock = new ReentrantLock();

  /// Buckets by meter. Guarded by `lock`, as is `reports`.
  private final Map<Long, GlobalBucket> buckets = new HashMap<>();

  private long reports;

  /// Provisioned capacity consumed since the last call to [#consumed()], in half units by meter.
  /// Guarded by `lock`.
  private Map<Long, Long> consumed = new HashMap<>();

  /// Records a router's usage report.
  ///
  /// @param router the reporting router
  /// @param now on this server's monotonic clock
  /// @return the rates that the router may admit from now on
  public List<Grant> onReport(long router, List<Usage> usages, long now) {
    List<Grant> grants = new ArrayList<>(usages.size());
    lock.lock();
    try {
      for (Usage usage : usages) {
        if (usage.terms().isProvisioned()) {
          consumed.merge(usage.meter(), usage.used(), Long::sum);
        }
        grants.add(
            buckets
                .computeIfAbsent(usage.meter(), _ -> new GlobalBucket(usage, now))
                .onReport(router, usage, now));
        if (++reports % SWEEP_EVERY_REPORTS == 0) {
          buckets.values().removeIf(bucket -> bucket.isIdle(now));
        }
      }
    } finally {
      lock.unlock();
    }
    return grants;
  }

  /// Returns and resets the capacity consumed by provisioned tables and indexes, in half units by
  /// meter.
  public Map<Long, Long> consumed() {
    lock.lock();
    try {
      Map<Long, Long> result = consumed;
      consumed = new HashMap<>();
      return result;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the rates of on-demand tables and indexes that have grown significantly, in half units
  /// per second by meter (see [Usage#meter]).
  public Map<Long, Long> grown() {
    lock.lock();
    try {
      Map<Long, Long> grown = new TreeMap<>();
      buckets.forEach((meter, bucket) -> {
        if (bucket.grown() > 0) {
          grown.put(meter, bucket.grown());
        }
      });
      return grown;
    } finally {
      lock.unlock();
    }
  }
}
