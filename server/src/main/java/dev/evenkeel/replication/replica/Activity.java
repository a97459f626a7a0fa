package dev.evenkeel.replication.replica;

/// Whether a replica needs ticks, and why.
public enum Activity {
  IDLE,
  /// The replica has no leader and may stand for election.
  ELECTING,
  /// The replica has other pending timeouts.
  BUSY
}
