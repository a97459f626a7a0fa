package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.BinaryItem;
import org.jspecify.annotations.Nullable;

/// Determines a transaction's outcome from a historical ledger entry.
public final class LedgerOutcome {
  private LedgerOutcome() {}

  /// Whether the transaction had committed by the given time.
  ///
  /// @param micros the time, in µs since the epoch
  /// @param item the ledger item stored under the transaction's key, or null
  public static boolean isCommittedBy(
      long micros, Transaction transaction, @Nullable BinaryItem item) {
    if (item == null) {
      return false;
    }
    LedgerEntry entry = LedgerEntry.of(item);
    return entry.isOf(transaction)
        && (entry.state() == LedgerEntry.State.COMMITTED || entry.state() == LedgerEntry.State.DONE)
        && entry.commitMicros() <= micros;
  }
}
