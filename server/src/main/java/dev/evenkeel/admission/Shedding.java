package dev.evenkeel.admission;

import dev.evenkeel.message.About;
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

/// Keeps a node from having more to do than it can: while it is near its limit the table that takes
/// most of it is served less and less, until there is room again or another takes more. So nobody
/// is slowed down by a neighbour. A table that is alone on the node has nobody to give way to.
///
/// Only requests of clients are asked about here. Any thread.
final class Shedding {
  private static final long LOOK_NANOS = 100_000_000;

  /// Requests of which one looks at the clock. A node with fewer has little to do.
  private static final int LOOKS_ONE_IN = 64;

  /// What becomes of the heaviest table's share at each look, and of all shares when there is room.
  private static final double LESS = 0.8;

  private static final double MORE = 1.05;

  /// Nobody starves.
  private static final double SHARE_MIN = 0.001;

  /// Half units a look below which a table takes nothing worth mentioning.
  private static final long SLIGHT = 20;

  /// A table's usage is averaged over about this many polls.
  private static final double AVERAGED_POLLS = 10;

  /// A table counts as a neighbour for this long after its last request, however small that was.
  private static final long ACTIVE_NANOS = 5_000_000_000L;

  /// Shedding starts after this many consecutive overloaded polls, so a short stall starts none.
  private static final int OVERLOADED_POLLS_MIN = 5;

  private final LongSupplier clock;
  private final DoubleSupplier pressure;
  private final LongPredicate isGone;
  private final Map<Long, Tenant> tenants = new ConcurrentHashMap<>();
  private final AtomicLong lookedAt;

  /// Requests so far; those that come at the same moment may count as one.
  private int asked;

  /// Consecutive polls that found the node overloaded.
  private int overloadedPolls;

  /// Whether any table is served less than it asks. Most of the time none is.
  private volatile boolean sheds;

  /// @param clock the node's monotonic one, in nanoseconds
  /// @param pressure how much the node has to do, as a share of what it can; any thread, quick
  /// @param isGone whether a table was deleted
  Shedding(LongSupplier clock, DoubleSupplier pressure, LongPredicate isGone) {
    this.isGone = isGone;
    this.clock = clock;
    this.lookedAt = new AtomicLong(clock.getAsLong());
    this.pressure = pressure;
  }

  /// A table on this node.
  static final class Tenant {
    /// Half units that it has taken since the last look.
    final LongAdder taken = new LongAdder();

    /// Requests that came while it is served less.
    final AtomicLong asked = new AtomicLong();

    /// The same count for writes that enter the region at this node.
    private final AtomicLong entered = new AtomicLong();

    /// Half units per poll, averaged. Under overload, requests complete in bursts.
    private double rate;

    /// Of its requests.
    private volatile double share = 1;

    /// When a poll last found that the table had used something; meaningful if `wasActive`.
    private long activeAt;

    private boolean wasActive;

    private void measure(long now, double polls) {
      long used = taken.sumThenReset();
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

    private void serve(double factor) {
      double next = share * factor;
      share = Math.clamp(next, SHARE_MIN, 1);
    }

    /// Evenly: with a share of a half every second request is served.
    private boolean isServed(AtomicLong requests) {
      double now = share;
      long before = now < 1 ? requests.getAndIncrement() : 0;
      return now >= 1 || Math.floor((before + 1) * now) > Math.floor(before * now);
    }
  }

  /// Whether a request on that table is served now.
  boolean serves(Tenant tenant) {
    count();
    return !sheds || tenant.isServed(tenant.asked);
  }

  /// See [NodeLimits#forwards].
  boolean forwards(long table) {
    Tenant tenant = sheds ? tenants.get(table) : null;
    return tenant == null || tenant.isServed(tenant.entered);
  }

  /// The node has taken a write that another leads, and which it could not refuse.
  void followed(Tenant tenant, long halves) {
    tenant.taken.add(halves);
    count();
  }

  /// See [About#shed].
  SortedMap<Long, Long> shares() {
    SortedMap<Long, Long> shares = new TreeMap<>();
    if (sheds) {
      count();
      tenants.forEach((table, tenant) -> {
        if (tenant.share < 1) {
          shares.put(table, Math.round(tenant.share * About.WHOLE_SHARE));
        }
      });
    }
    return shares;
  }

  private void count() {
    if (++asked % LOOKS_ONE_IN == 0 || sheds) {
      poll();
    }
  }

  /// Adjusts the shares, unless that was done within the last interval.
  void poll() {
    long now = clock.getAsLong();
    long last = lookedAt.get();
    if (now - last >= LOOK_NANOS && lookedAt.compareAndSet(last, now)) {
      look(now, (double) (now - last) / LOOK_NANOS);
    }
  }

  /// That of a table, which stays the same.
  Tenant tenant(long table) {
    return tenants.computeIfAbsent(table, _ -> new Tenant());
  }

  /// One thread at a time, in effect.
  ///
  /// @param looks that were due since the last: clients that are refused come back late
  private void look(long now, double looks) {
    tenants.keySet().removeIf(isGone::test);
    Collection<Tenant> all = tenants.values();
    all.forEach(tenant -> tenant.measure(now, looks));
    // Table 0 stands for tables whose owner is not known yet.
    long active =
        tenants.entrySet().stream()
            .filter(each -> each.getKey() != 0 && each.getValue().isActive(now))
            .count();
    if (active < 2 || pressure.getAsDouble() < 1) {
      overloadedPolls = 0;
      all.forEach(tenant -> tenant.serve(Math.pow(MORE, looks)));
    } else if (sheds || ++overloadedPolls >= OVERLOADED_POLLS_MIN) {
      all.stream()
          .max(Comparator.comparingDouble(each -> each.rate))
          .filter(heaviest -> heaviest.rate > SLIGHT && heaviest.activeAt == now)
          .ifPresent(heaviest -> heaviest.serve(LESS));
    }
    sheds = all.stream().anyMatch(tenant -> tenant.share < 1);
  }
}
