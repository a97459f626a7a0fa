package dev.evenkeel.cluster.message;

/// State that an unfinished transaction holds in a partition.
///
/// @param sinceMicros the commit time of the entry that created the state, in epoch microseconds
public record PendingTransaction(Transaction transaction, long sinceMicros, Kind kind) {
  /// The kind of state that the transaction holds.
  public enum Kind {
    /// Item locks. The transaction is prepared in this partition, and the ledger decides whether it
    /// commits.
    LOCKS,
    /// A commit marker. The single-group transaction has committed, but the ledger may not have
    /// recorded that yet.
    COMMIT_MARKER
  }
}
