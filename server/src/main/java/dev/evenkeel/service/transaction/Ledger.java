package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Records the outcome of each transaction and the use of each client token. The ledger is an
/// internal table with its own partitions. Methods block unless noted otherwise.
final class Ledger {
  /// How long an entry is retained after its transaction has ended.
  static final Duration RETENTION = Duration.ofMinutes(10);

  private static final String FREE = "attribute_not_exists(k)";
  private static final String REPLACEABLE = FREE + " OR (i = :i AND s = :canceled)";
  private static final String IS_BEGUN = "i = :i AND s = :begun";
  private static final String IS_NOT_CANCELED = "i = :i AND s <> :canceled";
  private static final String HAS_ENDED = "i = :i AND (s = :done OR s = :canceled)";
  private static final String NEEDS_CLEANUP =
      "s = :begun OR s = :committed OR ((s = :done OR s = :canceled) AND f < :before)";

  private final Supplier<Partitioning> partitioning;
  private final PartitionClient partitions;
  private final RequestRouter router;
  private final Supplier<TrustedTime> time;
  private final Expressions expressions;

  /// Creates a client of the ledger.
  ///
  /// @param partitioning returns the ledger's latest known partitioning
  Ledger(
      Supplier<Partitioning> partitioning,
      PartitionClient partitions,
      RequestRouter router,
      Environment environment,
      Supplier<TrustedTime> time) {
    this.partitioning = partitioning;
    this.partitions = partitions;
    this.router = router;
    this.time = time;
    this.expressions = new Expressions(environment.memory().heap().cache());
  }

  static TableSchema schema(Partitioning ledger) {
    return new TableSchema(
        ledger.table(),
        "evenkeel.ledger",
        new KeySchema(new KeySchema.KeyAttribute(LedgerEntry.KEY, AttributeValue.Type.S), null),
        List.of(),
        ledger);
  }

  /// Writes the entry of a new transaction unless its key is in use.
  ///
  /// @return `Applied`, `ConditionFailed` with the conflicting entry, or another failure
  WriteOutcome begin(LedgerEntry entry) {
    return write(entry, condition(FREE, null), new ItemWrite.Change.Put(entry.item()));
  }

  /// Like [#begin], but does not block.
  ///
  /// @return waits for `Transacted` with the entry's commit time, `Canceled` if its key is in use,
  ///   or another failure
  Supplier<WriteOutcome> startBegin(LedgerEntry entry) {
    ItemWrite write =
        itemWrite(
            entry.transaction(), condition(FREE, null), new ItemWrite.Change.Put(entry.item()));
    return partitions.start(
        new Request.Transact(
            partitions.group(write), null, List.of(new TransactionAction(write, false))));
  }

  /// Makes every later write of a transaction's entry have a commit time after the given one.
  ///
  /// @return false if the ledger is unavailable
  boolean closeTime(Transaction transaction, long micros) {
    long group =
        partitions.group(new ItemKey(schema(partitioning()), new S(transaction.ledgerKey()), null));
    return partitions.change(new Request.CloseTime(group, micros))
        instanceof WriteOutcome.Transacted;
  }

  /// Like [#begin], but also replaces the entry of a canceled transaction with the same key.
  WriteOutcome replace(LedgerEntry canceled, LedgerEntry entry) {
    Map<String, AttributeValue> values = new LinkedHashMap<>();
    values.put(":i", new S(canceled.transaction().id().text()));
    values.put(":canceled", State.CANCELED.value());
    return write(entry, condition(REPLACEABLE, values), new ItemWrite.Change.Put(entry.item()));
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
    values.put(":f", N.of(time.get().wall().wallMillis()));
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

  /// Marks distinct transactions as done, using one log entry per ledger partition.
  ///
  /// @return the transactions that are now marked as done
  List<Transaction> markDone(List<Transaction> transactions) {
    List<ItemWrite> writes = new ArrayList<>();
    for (Transaction transaction : transactions) {
      Map<String, AttributeValue> values = new LinkedHashMap<>();
      values.put(":i", new S(transaction.id().text()));
      values.put(":canceled", State.CANCELED.value());
      values.put(":to", State.DONE.value());
      values.put(":f", N.of(time.get().wall().wallMillis()));
      ExpressionScope scope = ExpressionScope.of(null, values);
      writes.add(
          itemWrite(
              transaction,
              expressions.condition(IS_NOT_CANCELED, scope),
              new ItemWrite.Change.Modify(expressions.update("SET s = :to, f = :f", scope))));
    }
    List<WriteOutcome.Part> parts = router.writeEach(writes);
    return IntStream.range(0, parts.size())
        .filter(i -> parts.get(i) instanceof WriteOutcome.Part.Done)
        .mapToObj(transactions::get)
        .toList();
  }

  /// Deletes the entries of distinct, ended transactions, using one log entry per ledger partition.
  void delete(List<Transaction> transactions) {
    List<ItemWrite> writes = new ArrayList<>();
    for (Transaction transaction : transactions) {
      Map<String, AttributeValue> values = new LinkedHashMap<>();
      values.put(":i", new S(transaction.id().text()));
      values.put(":done", State.DONE.value());
      values.put(":canceled", State.CANCELED.value());
      writes.add(
          itemWrite(transaction, condition(HAS_ENDED, values), ItemWrite.Change.Delete.INSTANCE));
    }
    router.writeEach(writes);
  }

  private ItemWrite itemWrite(
      Transaction transaction, Condition condition, ItemWrite.Change change) {
    return new ItemWrite(
        schema(partitioning()), new S(transaction.ledgerKey()), null, condition, change);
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
    ReadOutcome outcome = partitions.read(schema(partitioning()), new S(key));
    return switch (outcome) {
      case ReadOutcome.Item(var item) ->
          new Found.Entry(item == null ? null : LedgerEntry.of(item));
      case ReadRejected(var error) -> new Found.Failed(String.valueOf(error.getMessage()));
      case ReadFailed(var reason) -> new Found.Failed(reason);
      case NotLeader _ -> new Found.Failed("the ledger has no leader");
    };
  }

  /// A page of entries that are unfinished or past their retention period.
  ///
  /// @param next where the next page starts; null after the last page
  @SuppressWarnings("ArrayRecordComponent")
  record CleanupPage(List<LedgerEntry> entries, byte @Nullable [] next) {}

  /// Scans a partition for entries that are unfinished or past their retention period.
  ///
  /// @param from where to start; null for the beginning
  /// @param beforeMillis entries that ended before this time have expired; ms since the epoch
  /// @throws ApiException if the ledger is unavailable
  CleanupPage scanForCleanup(
      Partition partition, byte @Nullable [] from, long beforeMillis, int entriesMax) {
    StoredKeys.Range all = PartitionKeys.items(partition);
    StoredKeys.Range range = from == null ? all : new StoredKeys.Range(from, all.to());
    Map<String, AttributeValue> values = new LinkedHashMap<>();
    values.put(":begun", State.BEGUN.value());
    values.put(":committed", State.COMMITTED.value());
    values.put(":done", State.DONE.value());
    values.put(":canceled", State.CANCELED.value());
    values.put(":before", N.of(beforeMillis));
    Page page =
        router.page(
            partitioning(),
            new PageRead(
                range, false, entriesMax, Long.MAX_VALUE, condition(NEEDS_CLEANUP, values), null),
            true);
    List<LedgerEntry> entries = new ArrayList<>();
    page.items().forEach(item -> entries.add(LedgerEntry.of(item)));
    BinaryItem last = page.last();
    AttributeValue key = last == null ? null : last.get(LedgerEntry.KEY);
    return new CleanupPage(
        entries,
        key == null ? null : StoredKeys.successor(StoredKeys.item(partition.table(), key, null)));
  }

  private Condition condition(String text, @Nullable Map<String, AttributeValue> values) {
    return expressions.condition(text, ExpressionScope.of(null, values));
  }

  private WriteOutcome write(LedgerEntry entry, Condition condition, ItemWrite.Change change) {
    ItemWrite write = itemWrite(entry.transaction(), condition, change);
    return partitions.change(new Request.Write(write.group(), write));
  }

  Partitioning partitioning() {
    return partitioning.get();
  }

  boolean isLedLocally(Partition partition) {
    return router.isLedLocally(partition.group());
  }

  /// Returns the number of entries in a partition, or 0 if the partition is unavailable.
  long entryCount(Partition partition) {
    return router.describe(partition.group()) instanceof DescriptionOutcome.Described described
        ? described.items().count()
        : 0;
  }
}
