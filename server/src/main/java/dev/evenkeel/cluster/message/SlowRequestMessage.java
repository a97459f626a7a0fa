package dev.evenkeel.cluster.message;

import java.util.List;

/// Collects the slow and failed requests of all processes.
public sealed interface SlowRequestMessage extends NodeMessage {
  /// Requests a [Found].
  ///
  /// @param id a request ID or trace ID, or its start; empty for all
  /// @param table empty for all
  /// @param seconds the age of the oldest request
  /// @param limit how many of the newest requests to list
  /// @param regionWide whether the receiver should also query all other processes
  record Find(String id, String table, long seconds, int limit, boolean regionWide)
      implements SlowRequestMessage {
    public Find withRegionWide(boolean value) {
      return new Find(id, table, seconds, limit, value);
    }
  }

  /// @param causes of all matching requests, whether or not they are listed
  /// @param missing the numbers of the processes that could not be queried
  /// @param sinceMillis earlier requests may be missing; 0 if this is unknown, as in release 0.6.0
  record Found(
      List<Listed> requests, List<CauseCount> causes, List<Integer> missing, long sinceMillis)
      implements SlowRequestMessage {}

  /// One request. Other processes only sort it and pass it on, so a release can add members.
  ///
  /// @param millis when it finished, since the epoch
  record Listed(long millis, String json) {}

  /// The requests that have the same cause on the same node.
  ///
  /// @param message explains the longest one
  record CauseCount(String cause, int node, long requests, long longestNanos, String message) {
    public CauseCount plus(CauseCount other) {
      CauseCount worse = other.longestNanos > longestNanos ? other : this;
      return new CauseCount(
          cause, node, requests + other.requests, worse.longestNanos, worse.message);
    }
  }
}
