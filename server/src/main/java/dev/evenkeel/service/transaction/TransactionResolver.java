package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.util.function.LongPredicate;

/// Determines a transaction's outcome and drives it to completion, on any node. Idempotent and safe
/// to run concurrently. All methods block.
final class TransactionResolver {
  private final PartitionClient partitions;
  private final Ledger ledger;
  private final AsyncCleanup cleanup;
  private final Probes probes;
  private final LongPredicate exists;

  /// Creates the resolver.
  ///
  /// @param exists whether a group's table still exists; must return true if that is unknown
  TransactionResolver(
      PartitionClient partitions,
      Ledger ledger,
      AsyncCleanup cleanup,
      Probes probes,
      LongPredicate exists) {
    this.partitions = partitions;
    this.ledger = ledger;
    this.cleanup = cleanup;
    this.probes = probes;
    this.exists = exists;
  }

  /// Resolves a transaction as far as possible.
  ///
  /// @param abortIfUndecided whether to abort the transaction if it is still undecided
  /// @return the resulting state, which is `DONE` only if every group has finished
  State resolve(LedgerEntry entry, boolean abortIfUndecided) {
    return switch (entry.state()) {
      case DONE, CANCELED -> entry.state();
      case COMMITTED -> finish(entry);
      case BEGUN ->
          entry.isSingleEntry()
              ? checkMarker(entry, abortIfUndecided)
              : abortIfUndecided ? cancel(entry) : State.BEGUN;
    };
  }

  private State checkMarker(LedgerEntry entry, boolean abortIfUndecided) {
    long group = entry.groups().getFirst();
    WriteOutcome outcome =
        partitions.change(new Request.CheckMarker(group, entry.marker(), abortIfUndecided));
    if (outcome instanceof WriteOutcome.CommitStatus(boolean committed)) {
      if (committed) {
        cleanup.finished(entry);
        return State.DONE;
      }
      return abortIfUndecided ? cancel(entry) : State.BEGUN;
    }
    return abortIfUndecided && isGone(group, outcome) ? cancel(entry) : State.BEGUN;
  }

  /// Whether the group holds no state of the transaction and never will. That is the case if its
  /// table was deleted, or if it was split, which waits for pending transactions.
  private boolean isGone(long group, WriteOutcome outcome) {
    return (outcome instanceof NotLeader notLeader && notLeader.isSplit()) || !exists.test(group);
  }

  /// Cancels the transaction in the ledger unless it is already decided.
  ///
  /// @return `BEGUN` if the outcome is unknown
  State cancel(LedgerEntry entry) {
    WriteOutcome outcome = ledger.cancel(entry);
    if (outcome instanceof WriteOutcome.Applied) {
      probes.hit("transaction.given-up");
      releaseLocks(entry);
      return State.CANCELED;
    }
    if (!(outcome instanceof WriteOutcome.ConditionFailed(var item))) {
      return State.BEGUN;
    }
    LedgerEntry now = item == null ? null : LedgerEntry.of(item);
    if (now == null || !now.isOf(entry.transaction())) {
      // The transaction has ended, but its entry is gone, so it may have committed.
      return State.BEGUN;
    }
    return now.state() == State.COMMITTED ? finish(now) : now.state();
  }

  /// Releases the transaction's locks. [TransactionRecovery] handles any group that is unreachable.
  ///
  /// @return whether all locks are released
  boolean releaseLocks(LedgerEntry entry) {
    return entry.isSingleEntry() || finishEverywhere(entry, false);
  }

  /// Applies a committed transaction in every group.
  State finish(LedgerEntry entry) {
    if (!finishEverywhere(entry, true)) {
      return State.COMMITTED;
    }
    cleanup.finished(entry);
    return State.DONE;
  }

  /// Sends Finish to every group, and returns whether all of them have applied it.
  private boolean finishEverywhere(LedgerEntry entry, boolean commits) {
    TransactionId id = entry.transaction().id();
    long micros = commits ? entry.commitMicros() : 0;
    return partitions
        .changes(entry.groups(), group -> new Request.Finish(group, id, commits, micros))
        .entrySet()
        .stream()
        .allMatch(each ->
            each.getValue() instanceof WriteOutcome.Applied
                || isGone(each.getKey(), each.getValue()));
  }
}
