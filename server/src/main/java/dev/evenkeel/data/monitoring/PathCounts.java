package dev.evenkeel.data.monitoring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The recent outcomes on one path from clients to the cluster.
///
/// @param cause the cause of a recent failure; empty if there was none
/// @param nanos the sum of all latencies
public record PathCounts(Key key, long requests, long failures, String cause, long nanos) {
  /// The period that the counts cover.
  public static final Duration PERIOD = Duration.ofSeconds(30);

  /// @param canary the canary's name, or empty for applications
  /// @param zone the zone of the canary or applications; empty if unknown
  /// @param endpoint the URL that they called
  /// @param leader the node that led the probed partition, or 0 if unknown
  public record Key(String canary, String zone, String endpoint, int leader) {
    public Key withoutLeader() {
      return new Key(canary, zone, endpoint, 0);
    }

    /// Names the sender in a message.
    public String sender() {
      return (canary.isEmpty() ? "clients" : "canary " + canary)
          + (zone.isEmpty() || canary.equals("zone-" + zone) ? "" : " in zone " + zone);
    }
  }

  /// Whether a canary has read wrong data. No other cause replaces this one.
  public boolean hasWrongValue() {
    return cause.equals("WrongValue");
  }

  public PathCounts plus(PathCounts other) {
    return new PathCounts(
        key,
        requests + other.requests,
        failures + other.failures,
        other.cause.isEmpty() || hasWrongValue() ? cause : other.cause,
        nanos + other.nanos);
  }

  /// Sums the counts that fall into the same group, in the order of their first appearance.
  public static List<PathCounts> sum(Stream<PathCounts> all, UnaryOperator<Key> grouping) {
    Map<Key, PathCounts> sums = new LinkedHashMap<>();
    all.forEach(each -> {
      Key key = grouping.apply(each.key);
      sums.merge(
          key,
          new PathCounts(key, each.requests, each.failures, each.cause, each.nanos),
          PathCounts::plus);
    });
    return List.copyOf(sums.values());
  }
}
