package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.Usage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// A router's token bucket and usage counters for the reads or writes of one table or index.
/// Thread-safe.
final class Meter {
  /// How many zero-usage reports an idle meter still sends, so that the server sees the demand
  /// fall.
  private static final int REPORTS_IDLE = 10;

  /// After this many reports without a response, the server is presumed unreachable.
  private static final int REPORTS_UNANSWERED = 3;

  private final long number;
  private final TokenBucket bucket;
  private final LongAdder used = new LongAdder();
  private final LongAdder rejected = new LongAdder();
  private volatile Usage.Terms terms;

  /// Reports since the meter was last used. Accessed only by the reporting task.
  private int idle;

  /// The latest grant, and the number of reports sent since it arrived.
  private volatile @Nullable Grant grant;

  private final AtomicInteger unanswered = new AtomicInteger();

  /// Until the first grant arrives, the bucket refills at the table's full rate. It starts with the
  /// tokens that the table may use in one second, including burst capacity.
  ///
  /// @param idleSeconds how long this router has not used the table
  Meter(long number, Usage.Terms terms, long idleSeconds, long now) {
    this.number = number;
    this.terms = terms;
    double tokens =
        GlobalBucket.rateAfterIdle(terms.rate(), terms.isProvisioned() ? idleSeconds : 0);
    this.bucket = new TokenBucket(terms.rate(), tokens, now);
  }

  long number() {
    return number;
  }

  boolean take(long halves, long now) {
    if (bucket.take(halves, now)) {
      used.add(halves);
      return true;
    }
    rejected.add(halves);
    return false;
  }

  boolean hasAny(long now) {
    boolean hasAny = bucket.hasAny(now);
    if (!hasAny) {
      rejected.add(2);
    }
    return hasAny;
  }

  /// Charges capacity consumed beyond the tokens already taken. A negative amount is refunded.
  void correct(long halves) {
    bucket.correct(halves);
    used.add(halves);
  }

  /// Counts consumed capacity for which no tokens were taken.
  void count(long halves) {
    used.add(halves);
  }

  /// Applies a change to the table's limits. Until the next grant, the router's share scales with
  /// the rate.
  void updateTerms(long rate, long ceiling) {
    Usage.Terms before = terms;
    if (before.rate() != rate || before.ceiling() != ceiling) {
      terms = new Usage.Terms(rate, ceiling);
      Grant last = grant;
      if (last == null) {
        setRate((double) rate);
      } else {
        double factor = (double) rate / before.rate();
        grant =
            new Grant(
                number,
                last.perSecond() * factor,
                last.fallbackRate() * factor,
                last.upfrontTokens());
        setRate(last.perSecond() * factor);
      }
    }
  }

  /// Returns the usage since the last report and resets the counters.
  Usage nextReport(LongUnaryOperator ages) {
    long admitted = used.sumThenReset();
    long demand = admitted + rejected.sumThenReset();
    idle = demand == 0 ? idle + 1 : 0;
    Grant last = grant;
    if (unanswered.incrementAndGet() == REPORTS_UNANSWERED && last != null) {
      setRate(last.fallbackRate());
    }
    return new Usage(
        number, terms, admitted, demand, bucket.debt(), last == null ? savedSeconds(ages) : 0);
  }

  /// As in DynamoDB, a provisioned table has its full burst capacity from the start.
  private long savedSeconds(LongUnaryOperator ages) {
    return terms.isProvisioned()
        ? GlobalBucket.BURST_SECONDS
        : ages.applyAsLong(Usage.number(number));
  }

  /// Whether the meter has unreported usage or was used recently.
  boolean isInUse() {
    return idle < REPORTS_IDLE || used.sum() != 0 || rejected.sum() != 0;
  }

  void onGrant(Grant next) {
    grant = next;
    unanswered.set(0);
    setRate(next.perSecond());
    if (next.upfrontTokens() > 0) {
      bucket.topUpTo(next.upfrontTokens());
    }
  }

  private void setRate(double perSecond) {
    bucket.setRate(perSecond, Math.max(perSecond, (double) terms.rate()));
  }
}
