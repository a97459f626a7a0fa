package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.Usage;
import java.util.ArrayList;
import java.util.List;

/// The region-wide token bucket for the reads or writes of one table or index. Divides the rate
/// among the routers.
///
/// ```
/// level    += rate × time − usage reported by all routers
/// available = rate + level ÷ 10 s       bursts are spent and debts repaid gradually
///
/// total demand ≤ available:  a router gets its demand plus an equal part of the surplus, and one
///                            second's worth of tokens up front, as traffic may move to any router
/// total demand > available:  a router gets a share proportional to its demand, nothing up front
/// ```
///
/// The bucket counts consumed tokens, not granted ones. The total therefore converges even if a
/// router disappears, messages are lost or a request is larger than the bucket. Not thread-safe.
final class GlobalBucket {
  private static final double NANOS = 1e9;

  /// How many seconds of unused provisioned throughput are saved as burst capacity.
  static final long BURST_SECONDS = 300;

  /// On-demand tables save only enough tokens to smooth out the timing of router reports.
  private static final double SMOOTHING_SECONDS = 5;

  private static final double DEBT_SECONDS = 300;

  /// A burst or a debt is spread over roughly this many seconds.
  private static final double SPREAD_SECONDS = 10;

  /// The minimum fraction of the rate that is granted while a debt is being repaid.
  private static final double SHARE_MIN = 0.5;

  /// The window over which a router's demand is averaged.
  private static final double DEMAND_WINDOW_SECONDS = 3;

  /// The longer averaging window for the fallback rate, which a router uses when grants stop
  /// arriving. For a small table, most routers have no demand at any given moment.
  private static final double FALLBACK_WINDOW_SECONDS = 60;

  /// A router that has not reported for this long loses its share.
  private static final double SILENT_SECONDS = 5;

  /// The ratio of demand to available rate at which routers get no tokens up front. They get the
  /// full amount up to the midpoint between 1 and this ratio.
  private static final double OVERSUBSCRIBED = 2;

  /// The time in which an on-demand table's rate doubles under sustained demand.
  private static final double DOUBLING_SECONDS = 30 * 60;

  /// The growth factor above which the new rate is worth persisting.
  private static final double SIGNIFICANT_GROWTH = 1.1;

  /// An on-demand rate grows while demand exceeds this fraction of it.
  private static final double GROWTH_THRESHOLD = 0.5;

  /// The demand and debt of one router.
  private static final class RouterState {
    final long router;
    long reportedAt;

    /// The router's average demand, in half units per second.
    double demand;

    /// The router's demand averaged over a longer window, in half units per second.
    double longTermDemand;

    /// Half units that the router has overdrawn and must repay.
    double debt;

    RouterState(long router, long now) {
      this.router = router;
      this.reportedAt = now - (long) NANOS;
    }

    /// Returns the router's weight for dividing the rate. Debt increases the weight, so that one
    /// large request does not block a router for long: the table as a whole repays it.
    double weight() {
      return demand + debt / SPREAD_SECONDS;
    }
  }

  private final List<RouterState> routers = new ArrayList<>();
  private Usage.Terms terms;

  /// The current rate in half units per second. Exceeds the configured rate after on-demand growth.
  private double rate;

  private double level;
  private long refilledAt;

  GlobalBucket(Usage first, long now) {
    this.terms = first.terms();
    this.rate = terms.rate();
    this.level = rate * first.ageSeconds();
    this.refilledAt = now;
  }

  /// Returns the per-second rate that is available after the given time without traffic.
  static double rateAfterIdle(long rate, long idleSeconds) {
    return rate * (1 + Math.min(idleSeconds, BURST_SECONDS) / SPREAD_SECONDS);
  }

  /// Records a router's usage and returns its next grant.
  Grant onReport(long router, Usage usage, long now) {
    terms = usage.terms();
    refill(now);
    level = Math.max(level - usage.used(), -DEBT_SECONDS * rate);
    RouterState state = stateOf(router, now);
    double seconds = Math.clamp((now - state.reportedAt) / NANOS, 0.1, SILENT_SECONDS);
    double demand = usage.demand() / seconds;
    state.demand += (demand - state.demand) * (1 - Math.exp(-seconds / DEMAND_WINDOW_SECONDS));
    state.longTermDemand +=
        (demand - state.longTermDemand) * (1 - Math.exp(-seconds / FALLBACK_WINDOW_SECONDS));
    state.debt = usage.debt();
    state.reportedAt = now;
    return grant(usage.meter(), state);
  }

  private Grant grant(long meter, RouterState state) {
    double available = Math.max(rate + level / SPREAD_SECONDS, rate * SHARE_MIN);
    double demand = routers.stream().mapToDouble(RouterState::weight).sum();
    double longTermDemand = routers.stream().mapToDouble(each -> each.longTermDemand).sum();
    return new Grant(
        meter,
        share(available, state.weight(), demand),
        share(rate, state.longTermDemand, longTermDemand),
        upfrontTokens(demand / available));
  }

  /// Returns one router's share of the available rate.
  ///
  /// @param demand the demand of that router
  /// @param totalDemand the total demand of all routers
  private double share(double available, double demand, double totalDemand) {
    return totalDemand > available
        ? available * demand / totalDemand
        : demand + (available - totalDemand) / routers.size();
  }

  /// Returns the tokens that a router gets up front.
  ///
  /// @param demandRatio the ratio of total demand to available rate
  private long upfrontTokens(double demandRatio) {
    double headroom = Math.clamp((OVERSUBSCRIBED - demandRatio) / (OVERSUBSCRIBED - 1) * 2, 0, 1);
    double balanceFactor = Math.clamp(2 + 2 * level / (SMOOTHING_SECONDS * rate), 0, 1);
    return (long) (rate * headroom * balanceFactor);
  }

  /// Refills the bucket and drops silent routers. If the clock moved backwards, no tokens are
  /// added.
  private void refill(long now) {
    double seconds = Math.max(0, (now - refilledAt) / NANOS);
    refilledAt = now;
    routers.removeIf(state -> Math.abs(now - state.reportedAt) > SILENT_SECONDS * NANOS);
    grow(seconds);
    double saved = rate * (terms.isProvisioned() ? BURST_SECONDS : SMOOTHING_SECONDS);
    level = Math.min(level + rate * seconds, saved);
  }

  private void grow(double seconds) {
    double min = terms.rate();
    double max = Math.max(terms.rate(), terms.ceiling());
    double demand = routers.stream().mapToDouble(state -> state.demand).sum();
    double doublings = demand > rate * GROWTH_THRESHOLD ? seconds / DOUBLING_SECONDS : 0;
    rate = Math.clamp(rate * Math.pow(2, doublings), min, max);
  }

  private RouterState stateOf(long router, long now) {
    for (RouterState state : routers) {
      if (state.router == router) {
        return state;
      }
    }
    RouterState added = new RouterState(router, now);
    routers.add(added);
    return added;
  }

  /// Returns the current rate in half units per second if it has grown significantly beyond the
  /// configured rate, otherwise 0.
  long grown() {
    boolean hasReachedCeiling = rate > terms.rate() && rate >= terms.ceiling();
    return rate > terms.rate() * SIGNIFICANT_GROWTH || hasReachedCeiling ? (long) rate : 0;
  }

  /// Whether no router has reported for so long that the bucket can be discarded.
  boolean isIdle(long now) {
    return now - refilledAt > BURST_SECONDS * NANOS;
  }
}
