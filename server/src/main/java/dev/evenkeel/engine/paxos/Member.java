package dev.evenkeel.engine.paxos;

/// A replica in a configuration.
///
/// @param node identity of the node that hosts the replica. A node that loses its disk gets a new
///   identity, so it can never vote as the old replica (R5).
public record Member(long node, Kind kind) {
  public enum Kind {
    /// Has a log and an ordered store. May lead and serve reads.
    STORAGE,
    /// Has only a log. Votes and acknowledges writes, but never leads.
    LOG
  }
}
