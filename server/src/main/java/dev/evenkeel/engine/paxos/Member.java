package dev.evenkeel.engine.paxos;

import org.jspecify.annotations.Nullable;

/// A replica in a configuration.
///
/// @param node identity of the node that hosts the replica. A node that loses its disk gets a new
///   identity, so it can never vote as the old replica (R5).
/// @param standIn null unless this is a log replica that votes in place of a failed member
public record Member(long node, Kind kind, @Nullable StandIn standIn) {
  public Member(long node, Kind kind) {
    this(node, kind, null);
  }

  /// Names the former member that may return with its data and take this member's place. It has no
  /// vote until then, so this affects no quorum.
  ///
  /// @param waits whether the log replica postpones copying the items
  public record StandIn(long absent, boolean waits) {}

  /// Returns the node that is expected to hold the items in this member's place.
  public long awaited() {
    return standIn != null && standIn.waits ? standIn.absent : node;
  }

  /// Whether this is a log replica that copies no items yet.
  public boolean waits() {
    return standIn != null && standIn.waits;
  }

  public enum Kind {
    /// Has a log and an ordered store. May lead and serve reads.
    STORAGE,
    /// Has only a log. Votes and acknowledges writes, but never leads.
    LOG
  }
}
