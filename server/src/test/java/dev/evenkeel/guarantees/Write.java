package dev.evenkeel.guarantees;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A put or a deletion of one item. Until its response is recorded, it may or may not be applied.
public final class Write {

  /// A request without a definite response is assumed to be on its way for at most this long.
  private static final long IN_FLIGHT_MAX = 15 * Period.SECOND;

  final ReplicaView origin;
  final String key;
  final @Nullable String value;
  final long sent;
  long expires = Period.NEVER;
  long acknowledged = Period.NEVER;
  boolean isRejected;

  /// The writes of its transaction, if any.
  List<Write> transaction = List.of();

  private long abandoned = Period.NEVER;

  /// When each replica was first known to have this write, or one that beats it.
  private final Map<ReplicaView, Long> arrivals = new LinkedHashMap<>();

  /// When each replica that had this write first returned something else.
  private final Map<ReplicaView, Long> departures = new LinkedHashMap<>();

  Write(ReplicaView origin, String key, @Nullable String value, long sent) {
    this.origin = origin;
    this.key = key;
    this.value = value;
    this.sent = sent;
  }

  public static List<Write> transaction(Write... writes) {
    List<Write> all = List.of(writes);
    all.forEach(each -> each.transaction = all);
    return all;
  }

  /// Sets the item's TTL, in µs since the epoch.
  public void expireAt(long micros) {
    expires = micros;
  }

  public void acknowledge(long now) {
    acknowledged = now;
    arrive(origin, now);
  }

  public void reject() {
    isRejected = true;
  }

  /// Records a response that leaves the outcome unknown.
  public void abandon(long now) {
    abandoned = now;
  }

  void arrive(ReplicaView replica, long time) {
    arrivals.merge(replica, time, Math::min);
  }

  boolean hasArrived(ReplicaView replica, long before) {
    return arrivals.getOrDefault(replica, Period.NEVER) < before;
  }

  void depart(ReplicaView replica, long time) {
    departures.merge(replica, time, Math::min);
  }

  boolean hasDeparted(ReplicaView replica, long before) {
    return departures.getOrDefault(replica, Period.NEVER) < before;
  }

  /// Whether a replica that has not been lost was known to have this write.
  boolean isOwed(long before) {
    return arrivals.keySet().stream().anyMatch(each -> !each.isLost() && hasArrived(each, before));
  }

  boolean wasInProgressSince(long time) {
    return acknowledged >= time && (abandoned == Period.NEVER || abandoned + IN_FLIGHT_MAX >= time);
  }

  /// Returns the period in which the write was applied, if it was.
  Period period() {
    return new Period(sent, arrivals.values().stream().reduce(Period.NEVER, Math::min));
  }

  /// Whether this write is certain to win. Of two concurrent writes, either may.
  boolean beats(Write other) {
    return other.hasArrived(origin, sent)
        || (origin == other.origin
            ? other.abandoned + IN_FLIGHT_MAX < sent
            : origin.dataset.highestClock(other.period().to()) < origin.clock.lowestUsed(period()));
  }

  @Override
  public String toString() {
    return (value == null ? "the deletion" : value)
        + " in "
        + origin
        + " "
        + new Period(sent, acknowledged);
  }
}
