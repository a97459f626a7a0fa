package dev.evenkeel.control.startup;

/// A record in a data directory that keeps its node from running normally.
///
/// @param file holds the record
/// @param message the cause and the remedy
public record Obstacle(Kind kind, String file, String message) {
  public enum Kind {
    /// A recovery has replaced the node's cluster.
    REPLACED,
    /// Other survivors may rely on the node's report.
    RECOVERING,
    /// A peer has seen a later start of the directory.
    OLD_COPY,
    /// The directory has changed both its address and its archive.
    CLONE,
    /// The node has met another recovery of its cluster. It starts, but rejects writes.
    RIVAL
  }
}
