package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.ArchiveProgress;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Tracks the time up to which the archive has every write of the cluster. Thread-safe, and
/// performs no I/O.
///
/// The lag that the nodes report cannot show this. A group without a leader, or with an unreachable
/// one, is in no node's lag, and a restart resets the lag to zero. This class therefore starts from
/// the groups that a restore needs, and counts a group as archived only as far as a leader has
/// confirmed ([ArchiveProgress]). Without confirmations the result ages, so it is an upper bound:
/// followers may have archived more, and an idle group has nothing to lose.
///
/// Times are on the monotonic clock, so that a step of the wall clock cannot hide a loss.
public final class RecoveryPoint implements MessageHandler<ArchiveProgress> {
  /// Precedes all times, so it is the minimum of any set that contains it.
  private static final long UNKNOWN = Long.MIN_VALUE;

  /// A loss is excessive once it exceeds both this time and [#INTERVALS_MAX] archive intervals.
  private static final Duration LOSS_MAX = Duration.ofMinutes(1);

  private static final int INTERVALS_MAX = 12;

  private final Catalogue catalogue;
  private final Clock time;
  private final long startedAt;

  /// By group, the time up to which it is archived.
  private final Map<Long, Long> confirmed = new ConcurrentHashMap<>();

  private final AtomicBoolean isStale = new AtomicBoolean();
  private final AtomicReference<String> timeline = new AtomicReference<>("");
  private volatile Duration interval;

  /// Guards the next two fields. Transport threads never take it.
  private final ReentrantLock lock = new ReentrantLock();

  private long point = UNKNOWN;
  private long unknownSince;

  /// @param time the region clock
  /// @param interval the archive interval, until a node has reported its own
  public RecoveryPoint(Catalogue catalogue, Clock time, Duration interval) {
    this.catalogue = catalogue;
    this.time = time;
    this.interval = interval;
    this.startedAt = time.monotonicNanos();
    this.unknownSince = startedAt;
  }

  @Override
  public void onMessage(long from, ArchiveProgress progress) {
    if (!progress.timeline().equals(timeline.getAndSet(progress.timeline()))) {
      // A restore reads only one timeline.
      confirmed.clear();
    }
    long at = monotonic(progress.micros());
    progress.complete().forEach(group -> confirmed.put(group, at));
    progress.broken().forEach(group -> confirmed.put(group, UNKNOWN));
    interval = Duration.ofMillis(progress.intervalMillis());
    isStale.set(true);
  }

  private long monotonic(long micros) {
    return time.monotonicNanos()
        - TimeUnit.MICROSECONDS.toNanos(Math.max(0, time.wallMicros() - micros));
  }

  /// How much a disaster would lose.
  ///
  /// @param seconds an upper bound, or empty if there is none
  /// @param isExcessive whether the bound is far above the archive interval, or has been missing
  ///   for that long
  record Loss(OptionalLong seconds, boolean isExcessive) {}

  Loss loss() {
    lock.lock();
    try {
      long now = time.monotonicNanos();
      if (isStale.getAndSet(false)) {
        unknownSince = point == UNKNOWN ? unknownSince : now;
        point = earliest();
      }
      long nanos = Math.max(0, now - (point == UNKNOWN ? unknownSince : point));
      return new Loss(
          point == UNKNOWN
              ? OptionalLong.empty()
              : OptionalLong.of(Math.ceilDiv(nanos, TimeUnit.SECONDS.toNanos(1))),
          nanos > Math.max(LOSS_MAX.toNanos(), INTERVALS_MAX * interval.toNanos()));
    } finally {
      lock.unlock();
    }
  }

  /// Returns the earliest time among the groups that a restore needs, and forgets deleted groups.
  private long earliest() {
    Partitioning ledger = catalogue.ledger();
    Set<Long> existing = new HashSet<>(ledger.numbers());
    existing.add(SystemPartition.ID);
    long earliest =
        Math.min(confirmed.getOrDefault(SystemPartition.ID, UNKNOWN), earliest(ledger, UNKNOWN));
    for (Table table : catalogue.tables()) {
      Partitioning partitions = table.schema().partitioning();
      existing.addAll(partitions.numbers());
      if (table.servesClients() && !table.isInternal()) {
        // A new table has no writes from before its creation. An older one may have been confirmed
        // before this process started.
        long created = monotonic(TimeUnit.MILLISECONDS.toMicros(table.identity().createdMillis()));
        earliest =
            Math.min(earliest, earliest(partitions, created >= startedAt ? created : UNKNOWN));
      }
    }
    confirmed.keySet().retainAll(existing);
    return earliest;
  }

  private long earliest(Partitioning table, long unconfirmed) {
    return table.groups().stream()
        .mapToLong(group -> archivedUntil(table, group, unconfirmed))
        .min()
        .orElseThrow();
  }

  /// Until a split's child is confirmed, a restore falls back to its parent.
  private long archivedUntil(Partitioning table, long group, long unconfirmed) {
    @Nullable Long own = confirmed.get(group);
    if (own != null) {
      return own;
    }
    @Nullable Split origin = table.origin(group);
    return origin == null ? unconfirmed : archivedUntil(table, origin.parent(), unconfirmed);
  }
}
