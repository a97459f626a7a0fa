package dev.evenkeel.config;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The settings of a cluster whose zones are distant sites.
///
/// @param roundTrip the longest normal round trip between two zones
/// @param leaderZones the most preferred first
public record SiteSettings(Duration roundTrip, List<String> leaderZones) {
  public static final SiteSettings NONE = new SiteSettings(Duration.ZERO, List.of());

  /// A leader must renew its lease with another zone well before the lease ends, or it stops
  /// serving. The round trip is therefore limited to a tenth of the lease.
  private static final Duration ROUND_TRIP_MAX = Duration.ofMillis(200);

  /// A transaction that arrives at another site than its leaders' takes this many round trips.
  private static final int REQUEST_ROUND_TRIPS = 8;

  static Duration parseRoundTrip(SettingValue setting) throws CommandException {
    Duration time = MonitoringSettings.threshold(setting);
    if (time.compareTo(ROUND_TRIP_MAX) > 0) {
      throw CommandException.usage(
          setting.source() + " must be at most 200ms; use global tables for more distant sites");
    }
    return time;
  }

  static List<String> parseZones(SettingValue setting) throws CommandException {
    String zones =
        setting.matching(
            "(" + MemberSettings.ZONE + "( *, *" + MemberSettings.ZONE + ")*)?",
            "a list of zones in lower case, such as a,b");
    return Stream.of(zones.split(" *, *", -1)).filter(zone -> !zone.isEmpty()).distinct().toList();
  }

  /// Rejects a leader zone that has no node.
  public void requireAmong(Collection<String> zones) throws CommandException {
    for (String zone : leaderZones) {
      if (!zones.contains(zone)) {
        throw CommandException.usage(
            "--leader-zones names '"
                + zone
                + "', but the zones are "
                + String.join(", ", new TreeSet<>(zones)));
      }
    }
  }

  /// Adds the time that a request may spend between the sites. Without it, the thresholds of a
  /// single site would report ordinary requests as slow.
  Duration plusTravel(Duration time) {
    return time.plus(roundTrip.multipliedBy(REQUEST_ROUND_TRIPS));
  }

  /// Returns the default latency target. The travel between distant sites can use up the usual
  /// target, and a healthy cluster would then miss it. The target is therefore raised until half of
  /// the usual one remains for the work itself. It is rounded up to whole seconds, because only
  /// some values are valid.
  Duration latencyTarget(Duration usual) {
    Duration needed = plusTravel(usual.dividedBy(2));
    return needed.compareTo(usual) <= 0
        ? usual
        : Duration.ofSeconds(Math.ceilDiv(needed.toMillis(), 1_000));
  }
}
