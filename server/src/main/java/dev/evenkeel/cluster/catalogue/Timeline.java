package dev.evenkeel.cluster.catalogue;

import java.util.List;

/// One history of the cluster in the archive. The first timeline has the cluster's ID. A new one
/// begins when the archive turns out to hold another history, written by a copy of the cluster.
///
/// @param id names the timeline's directory
/// @param sinceMicros when it began, in µs since the epoch; 0 for the first timeline
/// @param writers the names of the cluster's recent writer claims, oldest first
public record Timeline(String id, long sinceMicros, List<String> writers) {
  public Timeline withWriters(List<String> next) {
    return new Timeline(id, sinceMicros, next);
  }
}
