package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/// Tracks when this node first saw each unfinished transaction. The start times recorded by other
/// nodes come from wall clocks, which can be arbitrarily wrong. Not thread-safe.
final class FirstSeenTimes {
  private final Clock clock;

  /// First-seen times, on the monotonic clock.
  private final Map<TransactionId, Long> sinceNanos = new HashMap<>();

  FirstSeenTimes(Clock clock) {
    this.clock = clock;
  }

  void track(TransactionId id) {
    sinceNanos.putIfAbsent(id, clock.monotonicNanos());
  }

  /// Tracks exactly the given transactions, adding new ones and dropping all others.
  void trackOnly(Collection<TransactionId> all) {
    sinceNanos.keySet().retainAll(new HashSet<>(all));
    all.forEach(this::track);
  }

  boolean isOlderThan(TransactionId id, Duration age) {
    Long since = sinceNanos.get(id);
    return since != null && clock.monotonicNanos() - since >= age.toNanos();
  }
}
