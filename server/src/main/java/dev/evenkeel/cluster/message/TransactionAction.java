package dev.evenkeel.cluster.message;

/// One action of a transaction. No two actions of a transaction target the same item.
///
/// @param returnsItem whether to return the item if the condition fails
public record TransactionAction(ItemWrite write, boolean returnsItem) {}
