package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.NodeReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Protects a node from overload. While the node is near its limit, the heaviest table is throttled
/// more and more, until the load drops or another table becomes the heaviest. This keeps a noisy
/// neighbour from slowing other tables down. A table that is alone on the node is never throttled.
///
/// Applies only to client requests. Thread-safe.
final class LoadShedder {
  private static final long POLL_INTERVAL_NANOS = 100_000_000;

  /// Only one in this many requests reads the clock. A node that receives fewer is lightly loaded.
  private static final int REQUESTS_PER_POLL = 64;

  /// Per-poll factors: the heaviest table's share shrinks under overload, and all shares grow
  /// otherwise.
  private static final double DECREASE_FACTOR = 0.8;

  private static final double INCREASE_FACTOR = 1.05;

  /// The minimum share, so that no table starves.
  private static final double SHARE_MIN = 0.001;

  /// Usage below this many half units per poll is negligible.
  private static final long NEGLIGIBLE_HALVES = 20;

  /// A table's usage is averaged over about this many polls.
  private static final double AVERAGED_POLLS = 10;

  /// A table counts as a neighbour for this long after its last request, however small that was.
  private static final long ACTIVE_NANOS = 5_000_000_000L;

  /// Shedding starts after this many consecutive overloaded polls, so a short stall starts none.
  private static final int OVERLOADED_POLLS_MIN = 5;

  private final LongSupplier clock;
  private final DoubleSupplier pressure;
  private final LongPredicate isDeleted;
  private final LongPredicate isInternal;
  private final Map<Long, Tenant> tenants = new ConcurrentHashMap<>();
  private final AtomicLong polledAt;

  /// The number of requests so far. Unsynchronized, so concurrent requests may count as one.
  private int requestCount;

  /// Consecutive polls that found the node overloaded.
  private int overloadedPolls;

  /// Whether any table is being throttled. Usually false.
  private volatile boolean isShedding;

  private volatile boolean isShared;

  /// @param clock the node's monotonic clock, in nanoseconds
  /// @param pressure the node's load as a fraction of its capacity; must be fast and thread-safe
  /// @param isDeleted tests whether a table has been deleted
  /// @param isInternal selects the cluster's own tables, which do not count as neighbours
  LoadShedder(
      LongSupplier clock,
      DoubleSupplier pressure,
      LongPredicate isDeleted,
      LongPredicate isInternal) {
    this.isInternal = isInternal;
    this.isDeleted = isDeleted;
    this.clock = clock;
    this.polledAt = new AtomicLong(clock.getAsLong());
    this.pressure = pressure;
  }

  /// The usage and admitted share of one table on this node.
  static final class Tenant {
    /// Half units consumed since the last poll.
    final LongAdder consumed = new LongAdder();

    /// Requests received while the table was throttled.
    final AtomicLong requestCount = new AtomicLong();

    /// Writes that entered the region at this node while the table was throttled.
    private final AtomicLong entered = new AtomicLong();

    /// Half units per poll, averaged. Under overload, requests complete in bursts.
    private double rate;

    /// The fraction of the table's requests that is served.
    private volatile double share = 1;

    /// When a poll last saw usage from the table. Valid only if `wasActive`.
    private long activeAt;

    private boolean wasActive;

    private void measure(long now, double polls) {
      long used = consumed.sumThenReset();
      rate += (used / polls - rate) * Math.min(1, polls / AVERAGED_POLLS);
      if (used > 0) {
        activeAt = now;
        wasActive = true;
      }
    }

    private boolean isActive(long now) {
      return wasActive && now - activeAt < ACTIVE_NANOS;
    }

    double share() {
      return share;
    }

    private void scaleShare(double factor) {
      double next = share * factor;
      share = Math.clamp(next, SHARE_MIN, 1);
    }

    /// Spreads rejections evenly: with a share of 0.5, every other request is served.
    private boolean isServed(AtomicLong requests) {
      double now = share;
      long before = now < 1 ? requests.getAndIncrement() : 0;
      return now >= 1 || Math.floor((before + 1) * now) > Math.floor(before * now);
    }
  }

  /// Whether a request for the table is served now.
  boolean serves(Tenant tenant) {
    count();
    return !isShedding || tenant.isServed(tenant.requestCount);
  }

  /// See [NodeLimits#forwards].
  boolean forwards(long table) {
    Tenant tenant = isShedding ? tenants.get(table) : null;
    return tenant == null || tenant.isServed(tenant.entered);
  }

  /// Counts a write that this node applied as a follower and so could not reject.
  void recordFollowerWrite(Tenant tenant, long halves) {
    tenant.consumed.add(halves);
    count();
  }

  /// Returns the shares of the throttled tables; see [NodeReport#shed].
  SortedMap<Long, Long> shares() {
    SortedMap<Long, Long> shares = new TreeMap<>();
    if (isShedding) {
      count();
      tenants.forEach((table, tenant) -> {
        if (tenant.share < 1) {
          shares.put(table, Math.round(tenant.share * NodeReport.WHOLE_SHARE));
        }
      });
    }
    return shares;
  }

  boolean isShared() {
    return isShared;
  }

  private void count() {
    if (++requestCount % REQUESTS_PER_POLL == 0 || isShedding) {
      poll();
    }
  }

  /// Adjusts the shares, at most once per poll interval.
  void poll() {
    long now = clock.getAsLong();
    long last = polledAt.get();
    if (now - last >= POLL_INTERVAL_NANOS && polledAt.compareAndSet(last, now)) {
      adjustShares(now, (double) (now - last) / POLL_INTERVAL_NANOS);
    }
  }

  /// Returns the table's tenant, which is the same instance on every call.
  Tenant tenant(long table) {
    return tenants.computeIfAbsent(table, _ -> new Tenant());
  }

  /// Measures usage and adjusts the shares. In practice, only one thread runs this at a time.
  ///
  /// @param polls the poll intervals elapsed since the last poll; may be several, because rejected
  ///   clients back off
  private void adjustShares(long now, double polls) {
    tenants.keySet().removeIf(isDeleted::test);
    Collection<Tenant> all = tenants.values();
    all.forEach(tenant -> tenant.measure(now, polls));
    // Table 0 stands for tables whose owner is not known yet.
    long active =
        tenants.entrySet().stream()
            .filter(each -> each.getKey() != 0 && each.getValue().isActive(now))
            .filter(each -> !isInternal.test(each.getKey()))
            .count();
    isShared = active > 1;
    if (!isShared || pressure.getAsDouble() < 1) {
      overloadedPolls = 0;
      all.forEach(tenant -> tenant.scaleShare(Math.pow(INCREASE_FACTOR, polls)));
    } else if (isShedding || ++overloadedPolls >= OVERLOADED_POLLS_MIN) {
      all.stream()
          .max(Comparator.comparingDouble(each -> each.rate))
          .filter(heaviest -> heaviest.rate > NEGLIGIBLE_HALVES && heaviest.activeAt == now)
          .ifPresent(heaviest -> heaviest.scaleShare(DECREASE_FACTOR));
    }
    isShedding = all.stream().anyMatch(tenant -> tenant.share < 1);
  }
}
