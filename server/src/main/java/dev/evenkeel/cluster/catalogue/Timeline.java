package dev.evenkeel.cluster.catalogue;

import java.util.List;

/// One history of the cluster in the archive. The first timeline has the cluster's ID, and each
/// later [Epoch] names another. A running cluster also begins one if it loses its archive, or if a
/// copy writes to its timeline.
///
/// @param id names the timeline's directory
/// @param sinceMicros when it began, in µs since the epoch; 0 for the first timeline
/// @param writers the names of the cluster's recent writer claims, oldest first
public record Timeline(String id, long sinceMicros, List<String> writers) {
  public Timeline withWriters(List<String> next) {
    return new Timeline(id, sinceMicros, next);
  }
}
