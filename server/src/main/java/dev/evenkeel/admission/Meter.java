package dev.evenkeel.admission;

import dev.evenkeel.message.Grant;
import dev.evenkeel.message.Use;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// What a router admits of the reads or the writes of one table or index, and what it has to tell
/// of them. Any thread.
final class Meter {
  /// How long it goes on to tell that nothing was used: whoever divides the rate is to see it fall.
  private static final int REPORTS_IDLE = 10;

  /// After so many reports without an answer nobody is there to ask.
  private static final int REPORTS_UNANSWERED = 3;

  private final long number;
  private final TokenBucket bucket;
  private final LongAdder used = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private volatile Use.Terms terms;

  /// Reports since it was last used. Of whoever reports.
  private int idle;

  /// The last grant, and how many reports were made since.
  private volatile @Nullable Grant grant;

  private final AtomicInteger unanswered = new AtomicInteger();

  /// Until global admission control has spoken, one second of the whole rate is there at once, and
  /// tokens come at the whole rate.
  Meter(long number, Use.Terms terms, long now) {
    this.number = number;
    this.terms = terms;
    this.bucket = new TokenBucket(terms.rate(), terms.rate(), now);
  }

  long number() {
    return number;
  }

  boolean take(long halves, long now) {
    if (bucket.take(halves, now)) {
      used.add(halves);
      return true;
    }
    refused.add(halves);
    return false;
  }

  boolean hasAny(long now) {
    boolean hasAny = bucket.hasAny(now);
    if (!hasAny) {
      refused.add(2);
    }
    return hasAny;
  }

  /// Takes what was consumed beyond what was taken; less than nothing is given back.
  void correct(long halves) {
    bucket.correct(halves);
    used.add(halves);
  }

  /// Something was consumed for which no tokens were taken.
  void count(long halves) {
    used.add(halves);
  }

  /// The table was changed: until the next grant the router's part changes with it.
  void changed(long rate, long ceiling) {
    Use.Terms before = terms;
    if (before.rate() != rate || before.ceiling() != ceiling) {
      terms = new Use.Terms(rate, ceiling);
      Grant last = grant;
      if (last == null) {
        flowing((double) rate);
      } else {
        double factor = (double) rate / before.rate();
        grant =
            new Grant(number, last.perSecond() * factor, last.lasting() * factor, last.atOnce());
        flowing(last.perSecond() * factor);
      }
    }
  }

  /// What there is to tell since the last time.
  Use use(LongUnaryOperator ages) {
    long admitted = used.sumThenReset();
    long wanted = admitted + refused.sumThenReset();
    idle = wanted == 0 ? idle + 1 : 0;
    Grant last = grant;
    if (unanswered.incrementAndGet() == REPORTS_UNANSWERED && last != null) {
      flowing(last.lasting());
    }
    return new Use(
        number,
        terms,
        admitted,
        wanted,
        bucket.debt(),
        last == null ? ages.applyAsLong(Use.number(number)) : 0);
  }

  /// Whether there is something to tell, or was not long ago.
  boolean isInUse() {
    return idle < REPORTS_IDLE || used.sum() != 0 || refused.sum() != 0;
  }

  void granted(Grant next) {
    grant = next;
    unanswered.set(0);
    flowing(next.perSecond());
    if (next.atOnce() > 0) {
      bucket.holdAtLeast(next.atOnce());
    }
  }

  private void flowing(double perSecond) {
    bucket.flowing(perSecond, Math.max(perSecond, (double) terms.rate()));
  }
}
