package dev.evenkeel.admission;

import dev.evenkeel.message.Grant;
import dev.evenkeel.message.Use;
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
  private static final double BURST_SECONDS = 300;

  /// On-demand tables save only enough tokens to smooth out the timing of router reports.
  private static final double EVENED_SECONDS = 5;

  private static final double DEBT_SECONDS = 300;

  /// A burst or a debt is spread over roughly this many seconds.
  private static final double SPREAD_SECONDS = 10;

  /// The minimum fraction of the rate that is granted while a debt is being repaid.
  private static final double LEAST_SHARE = 0.5;

  /// The window over which a router's demand is averaged.
  private static final double MEMORY_SECONDS = 3;

  /// The longer averaging window for the fallback rate, which a router uses when grants stop
  /// arriving. For a small table, most routers have no demand at any given moment.
  private static final double USUAL_SECONDS = 60;

  /// A router that has not reported for this long loses its share.
  private static final double SILENT_SECONDS = 5;

  /// The ratio of demand to available rate at which routers get no tokens up front. They get the
  /// full amount up to the midpoint between 1 and this ratio.
  private static final double CROWDED = 2;

  /// The time in which an on-demand table's rate doubles under sustained demand.
  private static final double DOUBLED_SECONDS = 30 * 60;

  /// The growth factor above which the new rate is worth persisting.
  private static final double NOTABLE = 1.1;

  /// An on-demand rate grows while demand exceeds this fraction of it.
  private static final double GROWS_FROM = 0.5;

  /// The demand and debt of one router.
  private static final class Part {
    final long router;
    long heardAt;

    /// The router's average demand, in half units per second.
    double wanted;

    /// The router's demand averaged over a longer window, in half units per second.
    double usual;

    /// Half units that the router has overdrawn and must repay.
    double debt;

    Part(long router, long now) {
      this.router = router;
      this.heardAt = now - (long) NANOS;
    }

    /// Returns the router's weight for dividing the rate. Debt increases the weight, so that one
    /// large request does not block a router for long: the table as a whole repays it.
    double weight() {
      return wanted + debt / SPREAD_SECONDS;
    }
  }

  private final List<Part> parts = new ArrayList<>();
  private Use.Terms terms;

  /// The current rate in half units per second. Exceeds the configured rate after on-demand growth.
  private double rate;

  private double level;
  private long at;

  GlobalBucket(Use first, long now) {
    this.terms = first.terms();
    this.rate = terms.rate();
    this.level = rate * first.ageSeconds();
    this.at = now;
  }

  /// Records a router's usage and returns its next grant.
  Grant heard(long router, Use use, long now) {
    terms = use.terms();
    passed(now);
    level = Math.max(level - use.used(), -DEBT_SECONDS * rate);
    Part part = part(router, now);
    double seconds = Math.clamp((now - part.heardAt) / NANOS, 0.1, SILENT_SECONDS);
    double wanted = use.wanted() / seconds;
    part.wanted += (wanted - part.wanted) * (1 - Math.exp(-seconds / MEMORY_SECONDS));
    part.usual += (wanted - part.usual) * (1 - Math.exp(-seconds / USUAL_SECONDS));
    part.debt = use.debt();
    part.heardAt = now;
    return grant(use.meter(), part);
  }

  private Grant grant(long meter, Part part) {
    double given = Math.max(rate + level / SPREAD_SECONDS, rate * LEAST_SHARE);
    double wanted = parts.stream().mapToDouble(Part::weight).sum();
    double usual = parts.stream().mapToDouble(each -> each.usual).sum();
    return new Grant(
        meter,
        share(given, part.weight(), wanted),
        share(rate, part.usual, usual),
        atOnce(wanted / given));
  }

  /// Returns one router's share of the available rate.
  ///
  /// @param wanted the demand of that router
  /// @param all the total demand of all routers
  private double share(double given, double wanted, double all) {
    return all > given ? given * wanted / all : wanted + (given - all) / parts.size();
  }

  /// Returns the tokens that a router gets up front.
  ///
  /// @param crowd the ratio of total demand to available rate
  private long atOnce(double crowd) {
    double room = Math.clamp((CROWDED - crowd) / (CROWDED - 1) * 2, 0, 1);
    double standing = Math.clamp(2 + 2 * level / (EVENED_SECONDS * rate), 0, 1);
    return (long) (rate * room * standing);
  }

  /// Refills the bucket and drops silent routers. If the clock moved backwards, no tokens are
  /// added.
  private void passed(long now) {
    double seconds = Math.max(0, (now - at) / NANOS);
    at = now;
    parts.removeIf(part -> Math.abs(now - part.heardAt) > SILENT_SECONDS * NANOS);
    grow(seconds);
    double saved = rate * (terms.isProvisioned() ? BURST_SECONDS : EVENED_SECONDS);
    level = Math.min(level + rate * seconds, saved);
  }

  private void grow(double seconds) {
    double least = terms.rate();
    double most = Math.max(terms.rate(), terms.ceiling());
    double wanted = parts.stream().mapToDouble(part -> part.wanted).sum();
    double doublings = wanted > rate * GROWS_FROM ? seconds / DOUBLED_SECONDS : 0;
    rate = Math.clamp(rate * Math.pow(2, doublings), least, most);
  }

  private Part part(long router, long now) {
    for (Part part : parts) {
      if (part.router == router) {
        return part;
      }
    }
    Part added = new Part(router, now);
    parts.add(added);
    return added;
  }

  /// Returns the current rate in half units per second if it has grown significantly beyond the
  /// configured rate, otherwise 0.
  long grown() {
    boolean hasReachedCeiling = rate > terms.rate() && rate >= terms.ceiling();
    return rate > terms.rate() * NOTABLE || hasReachedCeiling ? (long) rate : 0;
  }

  /// Whether no router has reported for so long that the bucket can be discarded.
  boolean isIdle(long now) {
    return now - at > BURST_SECONDS * NANOS;
  }
}
