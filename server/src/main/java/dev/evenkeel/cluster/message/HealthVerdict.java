package dev.evenkeel.cluster.message;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The health of the whole region. One process computes it, and the others request it from that
/// process.
///
/// @param tolerates the failure that the region is designed to survive when healthy
/// @param problems ordered by severity, worst first
/// @param indispensable the nodes that must not be stopped now, by number, each with the reason
public record HealthVerdict(
    State state,
    FailureDomain tolerates,
    List<Problem> problems,
    SortedMap<Integer, String> indispensable) {

  /// The label is a released value in `/health` and `/status`.
  public enum State {
    /// Every group is available, and would stay so after the loss of any one failure domain.
    HEALTHY("sound"),
    /// Every group is available, but some would not be after the loss of a failure domain.
    AT_RISK("at risk"),
    /// Some groups are unavailable.
    FAILING("failing"),
    /// The verdict could not be obtained.
    UNKNOWN("unknown");

    private final String label;

    State(String label) {
      this.label = label;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  /// The largest part of a region that can fail without an outage.
  public enum FailureDomain {
    /// The region has several zones.
    ZONE,
    /// The region has several nodes, all in one zone.
    NODE,
    /// The region has a single node, or the verdict is unknown.
    NOTHING
  }

  /// A problem that affects the region's health.
  ///
  /// @param subject the affected component; a subject has one problem at a time
  /// @param kind changes only when the problem changes enough to be logged again
  /// @param message describes the problem and how to fix it
  /// @param resolvedMessage the message to log when the problem is resolved
  public record Problem(String subject, String kind, String message, String resolvedMessage) {}

  /// Returns why some node must not be stopped now, or nothing if any one node may be stopped.
  public Optional<String> whyNotRedundant() {
    return state == State.UNKNOWN
        ? Optional.of(problems.getFirst().message())
        : Optional.ofNullable(indispensable.firstEntry())
            .map(first -> "node " + first.getKey() + " must not be stopped: " + first.getValue());
  }

  /// @param reason why there is no verdict, and what to do
  public static HealthVerdict unknown(String reason) {
    Problem problem =
        new Problem(
            "verdict",
            "unknown",
            "the region's health is unknown: " + reason,
            "the region's health is known again");
    return new HealthVerdict(
        State.UNKNOWN, FailureDomain.NOTHING, List.of(problem), new TreeMap<>());
  }
}
