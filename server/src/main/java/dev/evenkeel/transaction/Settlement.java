package dev.evenkeel.transaction;

import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.telemetry.Probes;
import dev.evenkeel.transaction.LedgerEntry.State;
import java.util.function.LongPredicate;

/// Determines a transaction's outcome and drives it to completion, on any node. Idempotent and safe
/// to run concurrently. All methods block.
final class Settlement {
  private final PartitionCalls partitions;
  private final Ledger ledger;
  private final Bookkeeping books;
  private final Probes probes;
  private final LongPredicate exists;

  /// Creates the resolver.
  ///
  /// @param exists whether a group's table still exists; must return true if that is unknown
  Settlement(
      PartitionCalls partitions,
      Ledger ledger,
      Bookkeeping books,
      Probes probes,
      LongPredicate exists) {
    this.partitions = partitions;
    this.ledger = ledger;
    this.books = books;
    this.probes = probes;
    this.exists = exists;
  }

  /// Resolves a transaction as far as possible.
  ///
  /// @param ends whether to abort the transaction if it is still undecided
  /// @return the resulting state, which is `DONE` only if every group has finished
  State settle(LedgerEntry entry, boolean ends) {
    return switch (entry.state()) {
      case DONE, CANCELED -> entry.state();
      case COMMITTED -> finish(entry);
      case BEGUN -> entry.alone() ? askMark(entry, ends) : ends ? cancel(entry) : State.BEGUN;
    };
  }

  private State askMark(LedgerEntry entry, boolean ends) {
    long group = entry.groups().getFirst();
    WriteOutcome outcome = partitions.change(new Request.AskMark(group, entry.mark(), ends));
    if (outcome instanceof WriteOutcome.Happened(boolean happened)) {
      if (happened) {
        books.finished(entry);
        return State.DONE;
      }
      return ends ? cancel(entry) : State.BEGUN;
    }
    return ends && isGone(group, outcome) ? cancel(entry) : State.BEGUN;
  }

  /// Whether the group holds no state of the transaction and never will. That is the case if its
  /// table was deleted, or if it was split, which waits for pending transactions.
  private boolean isGone(long group, WriteOutcome outcome) {
    return (outcome instanceof NotLeader notLeader && notLeader.isDivided()) || !exists.test(group);
  }

  /// Cancels the transaction in the ledger unless it is already decided.
  State cancel(LedgerEntry entry) {
    WriteOutcome outcome = ledger.cancel(entry);
    if (outcome instanceof WriteOutcome.Applied) {
      probes.hit("transaction.given-up");
      giveUp(entry);
      return State.CANCELED;
    }
    if (!(outcome instanceof WriteOutcome.ConditionFailed(var item))) {
      return State.BEGUN;
    }
    LedgerEntry now = item == null ? null : LedgerEntry.of(item);
    if (now == null || !now.isOf(entry.transaction())) {
      // The transaction had already ended and its entry is gone.
      return State.CANCELED;
    }
    return now.state() == State.COMMITTED ? finish(now) : now.state();
  }

  /// Releases the transaction's locks. [TransactionRecovery] handles any group that is unreachable.
  void giveUp(LedgerEntry entry) {
    if (!entry.alone()) {
      partitions.changes(
          entry.groups(), group -> new Request.Finish(group, entry.transaction().id(), false, 0));
    }
  }

  /// Applies a committed transaction in every group.
  State finish(LedgerEntry entry) {
    boolean all = true;
    for (var answer :
        partitions
            .changes(
                entry.groups(),
                group ->
                    new Request.Finish(group, entry.transaction().id(), true, entry.commitMicros()))
            .entrySet()) {
      all &=
          answer.getValue() instanceof WriteOutcome.Applied
              || isGone(answer.getKey(), answer.getValue());
    }
    if (!all) {
      return State.COMMITTED;
    }
    books.finished(entry);
    return State.DONE;
  }
}
