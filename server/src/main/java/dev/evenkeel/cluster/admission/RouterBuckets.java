package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.Usage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// The token buckets of one router: a read bucket and a write bucket for each recently used table
/// and index. Thread-safe. Admitting a request takes no lock and allocates nothing.
public final class RouterBuckets {
  private volatile Meters meters = Meters.NONE;
  private final ReentrantLock lock = new ReentrantLock();

  /// The seconds since each meter was discarded, until its burst capacity would be full again.
  /// Without this, every short pause would earn a full burst. Guarded by `lock`.
  private final Map<Long, Long> idleSeconds = new HashMap<>();

  /// Takes tokens for a request before it is forwarded.
  ///
  /// @param meter see [Usage#meter]
  /// @param rate see [Usage.Terms], which also describes `ceiling`
  /// @param halves the minimum that the request will consume
  /// @return whether the request is admitted
  public boolean take(long meter, long rate, long ceiling, long halves, long now) {
    return meter(meter, rate, ceiling, now).take(halves, now);
  }

  /// Whether a request would be admitted. Takes no tokens.
  public boolean hasAny(long meter, long rate, long ceiling, long now) {
    return meter(meter, rate, ceiling, now).hasAny(now);
  }

  /// Charges the capacity that a request consumed beyond the tokens taken for it. A negative amount
  /// is refunded.
  public void correct(long meter, long halves) {
    Meter known = meters.find(meter);
    if (known != null && halves != 0) {
      known.correct(halves);
    }
  }

  /// Counts a request's consumption when rate limits are not enforced.
  public void count(long meter, long rate, long ceiling, long halves, long now) {
    meter(meter, rate, ceiling, now).count(halves);
  }

  private Meter meter(long meter, long rate, long ceiling, long now) {
    Meter known = meters.find(meter);
    if (known == null) {
      return add(meter, new Usage.Terms(rate, ceiling), now);
    }
    known.updateTerms(rate, ceiling);
    return known;
  }

  private Meter add(long meter, Usage.Terms terms, long now) {
    lock.lock();
    try {
      @Nullable Meter known = meters.find(meter);
      if (known == null) {
        known =
            new Meter(
                meter, terms, idleSeconds.getOrDefault(meter, GlobalBucket.BURST_SECONDS), now);
        meters = meters.with(known);
      }
      return known;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the usage of all active meters since the last call, and discards the idle meters. Call
  /// once per second.
  ///
  /// @param ages maps a table or index ID to its age in seconds
  public List<Usage> collectUsage(LongUnaryOperator ages) {
    List<Usage> usages = new ArrayList<>();
    List<Meter> idle = new ArrayList<>(0);
    for (Meter meter : meters.all()) {
      if (meter.isInUse()) {
        usages.add(meter.nextReport(ages));
      } else {
        idle.add(meter);
      }
    }
    lock.lock();
    try {
      idleSeconds.replaceAll((_, seconds) -> seconds + 1);
      idleSeconds.values().removeIf(seconds -> seconds >= GlobalBucket.BURST_SECONDS);
      if (!idle.isEmpty()) {
        idle.forEach(meter -> idleSeconds.put(meter.number(), 0L));
        meters = meters.without(idle);
      }
    } finally {
      lock.unlock();
    }
    return usages;
  }

  public void onGrant(Grant grant) {
    Meter known = meters.find(grant.meter());
    if (known != null) {
      known.onGrant(grant);
    }
  }
}
