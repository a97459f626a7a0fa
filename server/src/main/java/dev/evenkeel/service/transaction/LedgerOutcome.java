package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    return item != null && isCommittedBy(micros, transaction, LedgerEntry.of(item));
  }

  static boolean isCommittedBy(long micros, Transaction transaction, LedgerEntry entry) {
    return entry.isOf(transaction)
        && (entry.state() == LedgerEntry.State.COMMITTED || entry.state() == LedgerEntry.State.DONE)
        && entry.commitMicros() <= micros;
  }

  /// The decision to commit a transaction in several groups.
  ///
  /// @param micros the commit time, which follows those of its locks
  public record Commit(Transaction transaction, List<Long> groups, long micros) {}

  /// Returns the commit that a ledger item records, or null.
  public static @Nullable Commit commit(BinaryItem item) {
    LedgerEntry entry = LedgerEntry.of(item);
    return entry.state() == LedgerEntry.State.COMMITTED
        ? new Commit(entry.transaction(), entry.groups(), entry.commitMicros())
        : null;
  }

  /// A transaction in several groups, in any state.
  ///
  /// @param commitMicros 0 unless the ledger records a commit
  public record Recorded(Transaction transaction, List<Long> groups, long commitMicros) {}

  /// Returns null if the item records a transaction that takes no locks.
  public static @Nullable Recorded recorded(BinaryItem item) {
    LedgerEntry entry = LedgerEntry.of(item);
    return entry.isSingleEntry()
        ? null
        : new Recorded(entry.transaction(), entry.groups(), entry.commitMicros());
  }

  /// Returns a ledger item with its transaction committed.
  public static BinaryItem committed(BinaryItem item, long micros) {
    Map<String, AttributeValue> next = new LinkedHashMap<>(item.toMap());
    next.put("s", LedgerEntry.State.COMMITTED.value());
    next.put("c", AttributeValue.N.of(micros));
    return BinaryItem.of(next);
  }
}
