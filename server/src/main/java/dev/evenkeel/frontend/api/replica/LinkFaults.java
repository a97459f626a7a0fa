package dev.evenkeel.frontend.api.replica;

import java.time.Duration;
import java.util.List;

/// Injects faults between regions that run in one process. Thread-safe.
public interface LinkFaults {
  /// The state of the connection between two regions.
  ///
  /// @param delay added to each round trip
  record Link(String one, String other, Duration delay, boolean isCut) {}

  /// Returns the names of the regions.
  List<String> regions();

  Link link(String one, String other);

  void set(Link link);

  /// Whether the region rejects clients and is cut off from all other regions.
  boolean isIsolated(String region);

  void setIsolated(String region, boolean isIsolated);
}
