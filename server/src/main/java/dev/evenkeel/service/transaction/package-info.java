/// Transactions: atomic writes of several items, and reads of several items as of a single instant.
///
/// ```
/// TransactWriteItems ─▶ Coordinator ──┬─▶ Ledger: begun ─▶ committed ─▶ done
///                                     └─▶ PartitionClient: Prepare ─▶ Finish in each group
/// TransactionRecovery  resolves transactions abandoned by a coordinator; runs on every leader
/// LedgerSweeper        deletes expired entries; runs on the leader of each ledger partition
/// LedgerRecovery       resolves the unfinished entries that the sweeper finds
/// AsyncCleanup         bookkeeping that the caller does not wait for
/// ```
///
/// A single-group transaction is one log entry in that group. A multi-group transaction first locks
/// its items in each group. It **commits when its ledger entry is marked committed**, and is then
/// finished in each group. The caller gets a response once every group has finished. The ledger
/// also remembers client tokens for ten minutes after a transaction ends.
///
/// ```
/// ledger entry (an item of the ledger table):
///   k key: "token/" ‖ client token, or "id/" ‖ transaction ID      i transaction ID
///   d digest: SHA-256 of the actions      s state: begun | committed | done | canceled
///   g groups [string…]      a whether it is single-group      e if so, that group's epoch
///   t start time, ms since the epoch
///   c commit time, µs since the epoch ?   f end time, ms since the epoch ?
/// ```
///
/// Invariants (see `docs/internals/transactions.md` for why they suffice):
///
/// - A lock commits only if its entry was written before it, or by its deadline
///   ([OverlappedBegin]).
/// - Only its coordinator commits a multi-group transaction. An entry leaves *begun* only once.
/// - A committed entry is kept until every group has finished. A lock whose entry is missing, or
///   belongs to another transaction, therefore comes from a transaction that has not committed.
/// - A single-group transaction can commit only in the group epoch recorded in its ledger entry. To
///   abort it, a node advances the group's epoch before canceling the entry.
/// - A commit marker is kept until the ledger entry has left *begun*, so a committed single-group
///   transaction is never mistaken for an aborted one.
///
/// Requests never wait for a lock; a request that encounters one is rejected.
///
/// Threading: blocking code on the requests' virtual threads, plus four background tasks per node.
/// The wire format and the processing within a group are implemented in other packages.
@NullMarked
package dev.evenkeel.service.transaction;

import org.jspecify.annotations.NullMarked;
