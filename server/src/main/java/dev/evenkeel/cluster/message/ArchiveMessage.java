package dev.evenkeel.cluster.message;

import java.util.List;
import java.util.SortedMap;

/// Messages between the nodes that write and audit the archive. Since cluster version 3.
public sealed interface ArchiveMessage extends NodeMessage {
  /// Asks a leader how far it has archived its groups. The response is [Positions].
  record GetPositions(String timeline, List<Long> groups) implements ArchiveMessage {}

  /// The response to [GetPositions], without the groups whose position the sender does not know.
  record Positions(SortedMap<Long, ArchivePosition> byGroup) implements ArchiveMessage {}

  /// Asks a group's leader to record a gap and to end it with a new snapshot.
  ///
  /// @param slot the last slot before the damage
  /// @param micros the last restorable time before the damage
  record Repair(String timeline, long group, long slot, long micros) implements ArchiveMessage {}

  /// Asks a member whether it can still archive an entry. The response is a
  /// [PlacementMessage.Result]. Since cluster version 4.
  record HoldsEntry(long group, long slot) implements ArchiveMessage {}
}
