/// Item operations: single-item reads and writes, batches, Query, Scan and transactions.
///
/// Each operation is a class that declares and validates its members. Shared helpers cover
/// parameter combinations ([MixedParameters]), write conditions ([ConditionParameters]),
/// projections ([ProjectionParameters]), Query and Scan parameters ([SearchParameters],
/// [Selection]), keys and items ([ItemKeys], [ItemWrites]), and batches and transactions
/// ([BatchKeys], [TransactionKeys], [TransactActions]).
///
/// Single-item operations do not block. Batches, transactions and page reads run on virtual
/// threads, except for small pages served from memory.
@NullMarked
package dev.evenkeel.frontend.api.item;

import org.jspecify.annotations.NullMarked;
