package dev.evenkeel.transaction;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.expression.Condition;
import dev.evenkeel.expression.ExpressionScope;
import dev.evenkeel.expression.Expressions;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.Transaction;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.N;
import dev.evenkeel.model.AttributeValue.S;
import dev.evenkeel.model.KeySchema;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.transaction.LedgerEntry.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Records the outcome of each transaction and the use of each client token. The ledger is an
/// internal table with its own partitions. All methods block.
final class Ledger {
  /// How long an entry is retained after its transaction has ended.
  static final Duration KEPT = Duration.ofMinutes(10);

  private static final String FREE = "attribute_not_exists(k) OR s = :canceled";
  private static final String IS_BEGUN = "i = :i AND s = :begun";
  private static final String IS_NOT_CANCELED = "i = :i AND s <> :canceled";
  private static final String HAS_ENDED = "i = :i AND (s = :done OR s = :canceled)";
  private static final String LEFT =
      "s = :begun OR s = :committed OR ((s = :done OR s = :canceled) AND f < :before)";

  private final TableSchema schema;
  private final PartitionCalls partitions;
  private final RequestRouter router;
  private final Clock clock;
  private final Expressions expressions = new Expressions();

  /// Creates a client of the ledger.
  ///
  /// @param ledger the ledger's partitioning
  Ledger(Partitioning ledger, PartitionCalls partitions, RequestRouter router, Clock clock) {
    this.schema =
        new TableSchema(
            ledger.table(),
            "evenkeel.ledger",
            new KeySchema(new KeySchema.KeyAttribute(LedgerEntry.KEY, AttributeValue.Type.S), null),
            List.of(),
            ledger);
    this.partitions = partitions;
    this.router = router;
    this.clock = clock;
  }

  /// Writes the entry of a new transaction unless its key is in use.
  ///
  /// @return `Applied`, `ConditionFailed` with the conflicting entry, or another failure
  WriteOutcome begin(LedgerEntry entry) {
    Map<String, AttributeValue> values = new LinkedHashMap<>();
    values.put(":canceled", State.CANCELED.value());
    return write(entry, condition(FREE, values), new ItemWrite.Change.Put(entry.item()));
  }

  /// Commits the transaction unless it has been canceled.
  WriteOutcome commit(LedgerEntry entry, long commitMicros) {
    Map<String, AttributeValue> values = begun(entry);
    values.put(":to", State.COMMITTED.value());
    values.put(":c", N.of(commitMicros));
    return change(entry, "SET s = :to, c = :c", values);
  }

  /// Cancels the transaction unless it has been committed.
  WriteOutcome cancel(LedgerEntry entry) {
    Map<String, AttributeValue> values = begun(entry);
    values.put(":to", State.CANCELED.value());
    values.put(":f", N.of(clock.wallMillis()));
    return change(entry, "SET s = :to, f = :f", values);
  }

  private static Map<String, AttributeValue> begun(LedgerEntry entry) {
    Map<String, AttributeValue> values = new LinkedHashMap<>();
    values.put(":i", new S(entry.transaction().id().text()));
    values.put(":begun", State.BEGUN.value());
    return values;
  }

  private WriteOutcome change(
      LedgerEntry entry, String update, Map<String, AttributeValue> values) {
    ExpressionScope scope = ExpressionScope.of(null, values);
    return write(
        entry,
        expressions.condition(IS_BEGUN, scope),
        new ItemWrite.Change.Modify(expressions.update(update, scope)));
  }

  /// Marks transactions as done, using one log entry per ledger partition.
  ///
  /// @return the transactions that are now marked as done
  List<Transaction> finished(List<Transaction> transactions) {
    SequencedMap<Transaction, TransactionAction> actions = new LinkedHashMap<>();
    for (Transaction transaction : transactions) {
      Map<String, AttributeValue> values = new LinkedHashMap<>();
      values.put(":i", new S(transaction.id().text()));
      values.put(":canceled", State.CANCELED.value());
      values.put(":to", State.DONE.value());
      values.put(":f", N.of(clock.wallMillis()));
      ExpressionScope scope = ExpressionScope.of(null, values);
      actions.put(
          transaction,
          action(
              transaction,
              expressions.condition(IS_NOT_CANCELED, scope),
              new ItemWrite.Change.Modify(expressions.update("SET s = :to, f = :f", scope))));
    }
    return all(actions);
  }

  /// Deletes the entries of ended transactions, using one log entry per ledger partition.
  void forget(List<Transaction> transactions) {
    SequencedMap<Transaction, TransactionAction> actions = new LinkedHashMap<>();
    for (Transaction transaction : transactions) {
      Map<String, AttributeValue> values = new LinkedHashMap<>();
      values.put(":i", new S(transaction.id().text()));
      values.put(":done", State.DONE.value());
      values.put(":canceled", State.CANCELED.value());
      actions.put(
          transaction,
          action(transaction, condition(HAS_ENDED, values), ItemWrite.Change.Delete.INSTANCE));
    }
    all(actions);
  }

  /// Applies the actions whose conditions hold, using one log entry per partition, and returns
  /// their transactions.
  private List<Transaction> all(SequencedMap<Transaction, TransactionAction> actions) {
    SequencedMap<Long, SequencedMap<Transaction, TransactionAction>> byGroup =
        new LinkedHashMap<>();
    actions.forEach((transaction, action) ->
        byGroup
            .computeIfAbsent(action.write().group(), _ -> new LinkedHashMap<>())
            .put(transaction, action));
    List<Transaction> done = new ArrayList<>();
    byGroup.forEach((group, ofGroup) -> done.addAll(all(group, ofGroup)));
    return done;
  }

  private List<Transaction> all(long group, SequencedMap<Transaction, TransactionAction> left) {
    while (!left.isEmpty()) {
      List<Transaction> order = List.copyOf(left.keySet());
      WriteOutcome outcome =
          partitions.change(new Request.Transact(group, null, List.copyOf(left.sequencedValues())));
      if (outcome instanceof WriteOutcome.Transacted) {
        return order;
      }
      if (!(outcome instanceof WriteOutcome.Canceled(var reasons))) {
        return List.of();
      }
      for (int i = 0; i < order.size(); i++) {
        if (!(reasons.get(i) instanceof WriteOutcome.Reason.None)) {
          left.remove(order.get(i));
        }
      }
    }
    return List.of();
  }

  private TransactionAction action(
      Transaction transaction, Condition condition, ItemWrite.Change change) {
    S key = new S(transaction.ledgerKey());
    return new TransactionAction(new ItemWrite(schema, key, null, condition, change), false);
  }

  /// The result of a ledger read.
  sealed interface Found {
    /// A successful read. `entry` is null if the key has no entry.
    record Entry(@Nullable LedgerEntry entry) implements Found {}

    /// The ledger is unavailable.
    record Failed(String reason) implements Found {}
  }

  /// Reads the entry with the given key.
  Found read(String key) {
    ReadOutcome outcome = partitions.read(schema, new S(key));
    return switch (outcome) {
      case ReadOutcome.Item(var item) ->
          new Found.Entry(item == null ? null : LedgerEntry.of(item));
      case Refused(var error) -> new Found.Failed(String.valueOf(error.getMessage()));
      case Unreadable(var reason) -> new Found.Failed(reason);
      case NotLeader _ -> new Found.Failed("the ledger has no leader");
    };
  }

  /// A page of entries that are unfinished or past their retention period.
  ///
  /// @param next where the next page starts; null after the last page
  @SuppressWarnings("ArrayRecordComponent")
  record Leavings(List<LedgerEntry> entries, byte @Nullable [] next) {}

  /// Scans for entries that are unfinished or past their retention period.
  ///
  /// @param from where to start; null for the beginning
  /// @param beforeMillis entries that ended before this time have expired; ms since the epoch
  /// @throws ApiException if the ledger is unavailable
  Leavings leavings(byte @Nullable [] from, long beforeMillis, int entriesMax) {
    StoredKeys.Range all = StoredKeys.all(schema.id(), StoredKeys.Kind.ITEM);
    StoredKeys.Range range = from == null ? all : new StoredKeys.Range(from, all.to());
    Map<String, AttributeValue> values = new LinkedHashMap<>();
    values.put(":begun", State.BEGUN.value());
    values.put(":committed", State.COMMITTED.value());
    values.put(":done", State.DONE.value());
    values.put(":canceled", State.CANCELED.value());
    values.put(":before", N.of(beforeMillis));
    Page page =
        router.page(
            schema.partitioning(),
            new PageRead(range, false, entriesMax, Long.MAX_VALUE, condition(LEFT, values), null),
            true);
    List<LedgerEntry> entries = new ArrayList<>();
    page.items().forEach(item -> entries.add(LedgerEntry.of(item)));
    BinaryItem last = page.last();
    AttributeValue key = last == null ? null : last.get(LedgerEntry.KEY);
    return new Leavings(
        entries,
        key == null ? null : StoredKeys.successor(StoredKeys.item(schema.id(), key, null)));
  }

  private Condition condition(String text, Map<String, AttributeValue> values) {
    return expressions.condition(text, ExpressionScope.of(null, values));
  }

  private WriteOutcome write(LedgerEntry entry, Condition condition, ItemWrite.Change change) {
    S key = new S(entry.transaction().ledgerKey());
    ItemWrite write = new ItemWrite(schema, key, null, condition, change);
    return partitions.change(new Request.Write(write.group(), write));
  }

  /// Whether this process leads the ledger's first partition and is therefore responsible for
  /// cleaning up the ledger.
  boolean leadsHere() {
    return router.isLedHere(schema.partitioning().group(0));
  }
}
