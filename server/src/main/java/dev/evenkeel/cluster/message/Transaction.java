package dev.evenkeel.cluster.message;

/// Identifies a transaction to the participating partitions.
///
/// @param ledgerKey the key of the ledger record that holds the transaction's outcome
public record Transaction(TransactionId id, String ledgerKey) {}
