package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.service.transaction.LedgerOutcome;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Decides the transactions that the salvaged groups hold in part. Each group ends at its own time,
/// so the ledger alone does not decide them. Methods block.
///
/// A transaction commits if the ledger or any log proves that it did. It is cancelled instead if a
/// group has lost its part and no group can have applied a part. An applied part cannot be undone,
/// so the plan names the remaining transactions.
final class Settlement {
  /// Half the time for which the ledger keeps an ended transaction, which allows for clock offsets.
  private static final long REMEMBERED_MICROS = 300_000_000;

  private static final int NAMED_MAX = 1_000;

  private final Workspace work;
  private final SalvagedPartitions ledger;
  private final LongPredicate isDropped;
  private final Map<Long, List<SalvagedGroup>> successors = new HashMap<>();
  private final Map<Transaction, List<SalvagedGroup>> open = new LinkedHashMap<>();
  private final List<SalvagedGroup> incomplete = new ArrayList<>();

  /// The groups of internal tables, whose losses need no action.
  private final Set<Long> internal = new HashSet<>();

  private final Map<Transaction, Long> committed = new HashMap<>();
  private final SortedMap<TransactionId, String> partial = new TreeMap<>();

  Settlement(
      Workspace work,
      SalvagedPartitions ledger,
      List<TableSalvage.Salvaged> tables,
      LongPredicate isDropped) {
    this.work = work;
    this.ledger = ledger;
    this.isDropped = isDropped;
    for (TableSalvage.Salvaged table : tables) {
      successors.putAll(table.partitions().successors);
      for (SalvagedGroup group : table.partitions().active().toList()) {
        group
            .locks()
            .keySet()
            .forEach(each -> open.computeIfAbsent(each, _ -> new ArrayList<>()).add(group));
        if (!group.isComplete()) {
          incomplete.add(group);
        }
        if (table.table() != null && table.table().isInternal()) {
          internal.add(group.group());
        }
      }
    }
  }

  /// Decides all transactions, and updates the ledger.
  void run() throws IOException {
    Set<Transaction> unrecorded = new LinkedHashSet<>(open.keySet());
    unrecorded.addAll(work.survivors().commits.keySet());
    Pairs.forEach(
        work.store(),
        StoredKeys.all(ReservedGroups.LEDGER, StoredKeys.Kind.ITEM),
        (key, value) -> {
          BinaryItem item = BinaryItem.parse(value);
          LedgerOutcome.@Nullable Recorded entry = LedgerOutcome.recorded(item);
          if (entry != null) {
            unrecorded.remove(entry.transaction());
            decide(key, item, entry);
          }
        });
    Partitioning partitioning = ledger.partitioning();
    for (Transaction transaction : unrecorded) {
      byte[] key =
          StoredKeys.item(
              ReservedGroups.LEDGER, new AttributeValue.S(transaction.ledgerKey()), null);
      decideUnrecorded(
          transaction,
          Objects.requireNonNull(ledger.successors.get(PartitionKeys.group(partitioning, key)))
              .getFirst());
    }
    work.notes()
        .add(
            "Open transactions: "
                + committed.size()
                + " to complete, "
                + (open.size() - committed.size())
                + " to cancel.");
    if (!partial.isEmpty()) {
      work.notes().add("Transactions that may be applied only in part: " + partial.size() + ".");
      partial.values().stream().limit(NAMED_MAX).forEach(work.notes()::add);
    }
    if (!incomplete.isEmpty()) {
      work.notes()
          .add(
              "A partial transaction goes unlisted if neither the ledger nor a surviving log shows its commit.");
    }
  }

  private void decide(byte[] key, BinaryItem item, LedgerOutcome.Recorded entry)
      throws IOException {
    Transaction transaction = entry.transaction();
    long micros =
        entry.commitMicros() > 0
            ? entry.commitMicros()
            : work.survivors().commits.getOrDefault(transaction, 0L);
    if (micros == 0) {
      return;
    }
    List<Long> missing = new ArrayList<>();
    boolean isApplied = false;
    for (long number : entry.groups()) {
      if (!successors.containsKey(number) && !isDropped.test(number)) {
        missing.add(number);
      }
      for (SalvagedGroup group : successors.getOrDefault(number, List.of())) {
        if (mayMiss(group, transaction, micros)) {
          missing.add(group.group());
          // The items of a damaged or unfinished replica have no common time, and may include it.
          isApplied |= !group.remnants().isEmpty();
        } else {
          // A large part is applied in several entries, so some of its locks may remain.
          isApplied |=
              !group.locks().containsKey(transaction)
                  || (group.state().newestCommit() >= micros
                      && work.survivors().commits.containsKey(transaction));
        }
      }
    }
    if (!missing.isEmpty() && !isApplied) {
      Pairs.delete(work.store(), key);
      return;
    }
    commit(transaction, micros);
    notePartial(transaction, missing);
    if (entry.commitMicros() == 0) {
      Pairs.put(work.store(), key, LedgerOutcome.committed(item, micros).bytes());
    }
  }

  /// The ledger has either not reached the transaction, or has already deleted its entry.
  private void decideUnrecorded(Transaction transaction, SalvagedGroup ofLedger) {
    long age =
        ofLedger.state().newestCommit()
            - TimeUnit.MILLISECONDS.toMicros(transaction.id().startedMillis());
    @Nullable Long micros = work.survivors().commits.get(transaction);
    if (micros != null) {
      commit(transaction, micros);
      if (!ofLedger.isComplete() && age < REMEMBERED_MICROS) {
        notePartial(
            transaction,
            incomplete.stream()
                .filter(group -> mayMiss(group, transaction, micros))
                .map(SalvagedGroup::group)
                .toList());
      }
    } else if (age >= REMEMBERED_MICROS) {
      notePartial(
          transaction,
          open.getOrDefault(transaction, List.of()).stream()
              .filter(group -> !group.isComplete())
              .map(SalvagedGroup::group)
              .toList());
    }
  }

  /// All locks precede the commit time. Those of a large part take several entries.
  private static boolean mayMiss(SalvagedGroup group, Transaction transaction, long commitMicros) {
    long locked = group.locks().getOrDefault(transaction, 0L);
    return !group.isComplete()
        && group.state().newestCommit() < commitMicros
        && (locked == 0 || locked > Request.BATCH_BYTES / 2);
  }

  private void commit(Transaction transaction, long micros) {
    if (open.containsKey(transaction)) {
      committed.put(transaction, micros);
    }
  }

  private void notePartial(Transaction transaction, List<Long> groups) {
    List<Long> missing = groups.stream().filter(group -> !internal.contains(group)).toList();
    if (!missing.isEmpty()) {
      partial.put(
          transaction.id(),
          "  "
              + transaction.ledgerKey().replaceAll("\\p{Cc}", "?")
              + ", begun at "
              + Instant.ofEpochMilli(transaction.id().startedMillis())
              + ", may be missing from partition "
              + Recovery.listed(missing));
    }
  }

  /// Returns when each transaction began that may be applied only in part.
  List<Long> partialMillis() {
    return partial.keySet().stream().map(TransactionId::startedMillis).toList();
  }

  /// Returns the requests that release a group's locks.
  List<Request.Finish> finishes(SalvagedGroup group) {
    return group.locks().keySet().stream()
        .map(each ->
            new Request.Finish(
                group.group(),
                each.id(),
                committed.containsKey(each),
                committed.getOrDefault(each, 0L)))
        .toList();
  }
}
