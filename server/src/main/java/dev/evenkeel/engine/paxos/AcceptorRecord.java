package dev.evenkeel.engine.paxos;

/// Acceptor state that must survive a crash. Each record is appended to the log and made durable
/// before it is reported to another node.
public sealed interface AcceptorRecord {
  /// A promise to reject all lower ballots.
  record Promised(Ballot ballot) implements AcceptorRecord {}

  /// An accepted entry, which also implies a promise of the entry's ballot.
  ///
  /// @param chosen every slot up to this one was known to be chosen, and its chosen value precedes
  ///   this record in the log
  record Accepted(Entry entry, long chosen) implements AcceptorRecord {}

  /// Restarts the log after `slot`. Entries up to that slot are void.
  record Based(long slot, Configuration configuration) implements AcceptorRecord {}
}
