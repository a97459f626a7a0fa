package dev.evenkeel.tools.gameday;

import java.time.Duration;
import java.util.List;

/// What a game day does.
///
/// @param faults the faults in order; empty for a [RegionLoss]
/// @param seed chooses the nodes and the requests
/// @param hold how long each fault lasts
/// @param timeout how long the cluster may take to recover from a fault
/// @param rate the approximate number of requests per second
public record Scenario(
    List<Fault.Kind> faults, long seed, Duration hold, Duration timeout, int rate) {
  /// An outage lasts at most this long, because it shows nothing new after that.
  private static final Duration OUTAGE_MAX = Duration.ofSeconds(5);

  Duration hold(Fault fault) {
    if (fault.kind() == Fault.Kind.LOSE_QUORUM) {
      return hold;
    }
    return fault.losesQuorum() && hold.compareTo(OUTAGE_MAX) > 0 ? OUTAGE_MAX : hold;
  }
}
