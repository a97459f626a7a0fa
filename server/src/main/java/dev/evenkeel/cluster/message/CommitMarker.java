package dev.evenkeel.cluster.message;

/// A marker that a single-group transaction stores in its group, so that the ledger can find out
/// whether it committed.
///
/// @param epoch the group's transaction epoch known to the coordinator when the ledger recorded the
///   transaction; the transaction cannot commit once the group is in a later epoch
public record CommitMarker(Transaction transaction, long epoch) {}
