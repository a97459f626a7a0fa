package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.CommitMarker;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The ledger's record of one transaction. See the package documentation for the format.
///
/// @param digest the digest of the transaction's actions
/// @param scope the participating groups
/// @param commitMicros the commit time in µs since the epoch; 0 unless committed
record LedgerEntry(
    Transaction transaction, Bytes digest, State state, Scope scope, long commitMicros) {
  static final String KEY = "k";

  /// The groups in which a transaction runs.
  ///
  /// @param groups the participating groups
  /// @param isSingleEntry whether the transaction is a single log entry in its only group
  /// @param epoch that group's epoch; see [CommitMarker]
  record Scope(List<Long> groups, boolean isSingleEntry, long epoch) {}

  List<Long> groups() {
    return scope.groups;
  }

  boolean isSingleEntry() {
    return scope.isSingleEntry;
  }

  /// Returns the commit marker that a single-group transaction leaves in its group.
  CommitMarker marker() {
    return new CommitMarker(transaction, scope.epoch);
  }

  /// The state of a transaction.
  enum State {
    /// The outcome is undecided.
    BEGUN("begun"),
    /// Committed, but some groups may not have finished.
    COMMITTED("committed"),
    /// Applied in every group.
    DONE("done"),
    /// Aborted. The transaction will never be applied.
    CANCELED("canceled");

    private final String text;

    State(String text) {
      this.text = text;
    }

    /// Returns the stored attribute value of this state.
    AttributeValue value() {
      return new S(text);
    }
  }

  static LedgerEntry begun(Transaction transaction, Bytes digest, Scope scope) {
    return new LedgerEntry(transaction, digest, State.BEGUN, scope, 0);
  }

  boolean hasEnded() {
    return state == State.DONE || state == State.CANCELED;
  }

  boolean isOf(Transaction other) {
    return transaction.equals(other);
  }

  LedgerEntry committed(long micros) {
    return new LedgerEntry(transaction, digest, State.COMMITTED, scope, micros);
  }

  BinaryItem item() {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(KEY, new S(transaction.ledgerKey()));
    item.put("i", new S(transaction.id().text()));
    item.put("d", new AttributeValue.B(digest));
    item.put("s", state.value());
    item.put(
        "g",
        new L(scope.groups.stream().<AttributeValue>map(g -> new S(Long.toString(g))).toList()));
    item.put("a", new Bool(scope.isSingleEntry));
    item.put("e", N.of(scope.epoch));
    item.put("t", N.of(transaction.id().startedMillis()));
    return BinaryItem.of(item);
  }

  /// Decodes a ledger item.
  ///
  /// @throws IllegalStateException if the item is not a valid entry
  static LedgerEntry of(BinaryItem item) {
    List<Long> groups = new ArrayList<>();
    if (item.get("g") instanceof L(var list)) {
      list.forEach(group -> groups.add(Long.parseLong(text(group))));
    }
    return new LedgerEntry(
        new Transaction(TransactionId.parse(text(item.get("i"))), text(item.get(KEY))),
        item.get("d") instanceof AttributeValue.B(var digest) ? digest : new Bytes(new byte[0]),
        state(item),
        new Scope(
            groups,
            item.get("a") instanceof Bool(boolean isSingleEntry) && isSingleEntry,
            number(item.get("e"))),
        number(item.get("c")));
  }

  private static long number(@Nullable AttributeValue value) {
    return value instanceof N(var number) ? number.longValueExact() : 0;
  }

  private static State state(BinaryItem item) {
    AttributeValue stored = item.get("s");
    for (State state : State.values()) {
      if (state.value().equals(stored)) {
        return state;
      }
    }
    throw new IllegalStateException("ledger entry has unknown state " + stored);
  }

  private static String text(@Nullable AttributeValue value) {
    if (value instanceof S(var text)) {
      return text;
    }
    throw new IllegalStateException("ledger entry is missing a string attribute");
  }
}
