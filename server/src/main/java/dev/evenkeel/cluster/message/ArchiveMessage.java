package dev.evenkeel.cluster.message;

import java.util.List;
import java.util.SortedMap;

/// Messages between the nodes that write and audit the archive.
public sealed interface ArchiveMessage extends NodeMessage {
  /// Asks a leader how far it has archived its groups. The response is [Positions].
  record GetPositions(String timeline, List<Long> groups) implements ArchiveMessage {}

  /// The response to [GetPositions], without the groups whose position the sender does not know.
  record Positions(SortedMap<Long, ArchivePosition> byGroup) implements ArchiveMessage {}

  /// Asks a group's leader to record a gap and to end it with a new snapshot.
  ///
  /// @param slot the last slot before the damage
  /// @param micros the last restorable time before the damage, or `Long.MAX_VALUE` if no time is
  ///   lost and only the snapshot is needed
  record Repair(String timeline, long group, long slot, long micros) implements ArchiveMessage {}

  /// Asks a member whether it can still archive an entry. The response is a
  /// [PlacementMessage.Result].
  record HoldsEntry(long group, long slot) implements ArchiveMessage {}

  /// Asks a node to look for an object in its archive. The response is a [ProbeResult].
  ///
  /// @param archive the ID of the cluster's archive, or empty if it has none yet
  /// @param probe the ID in the object's name
  record FindProbe(String archive, String probe) implements ArchiveMessage {}

  /// The response to [FindProbe].
  record ProbeResult(Standing standing, boolean isFound) implements ArchiveMessage {}

  /// How a node's archive relates to the cluster's. The order is part of the message format.
  enum Standing {
    /// The node has not checked yet, or cannot reach its archive.
    UNKNOWN,
    /// The node uses the cluster's archive.
    ADMITTED,
    /// The node does not use its archive, and would not start a new one.
    WAITING,
    /// The node has a new setting or directory, and would start a new archive.
    RELOCATED,
    /// The node has found that the cluster uses another archive.
    REJECTED
  }
}
