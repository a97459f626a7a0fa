package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.service.transaction.LedgerOutcome;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The latest cut through a lost region's logs that has whole transactions only. Not thread-safe.
///
/// The logs end at different instants. A transaction locks its items, commits in the ledger and
/// then writes them, so a log is shortened only where it has a step whose previous step is missing.
/// The state at any one instant needs no shortening, which bounds the loss.
final class FinalCut {
  private final Map<Long, TransactionSteps> logs = new LinkedHashMap<>();
  private final Map<Long, Long> slots = new HashMap<>();
  private final Map<Transaction, Position> commits = new HashMap<>();
  private final LongPredicate isIgnored;
  private final long settledMicros;

  /// By group, the slot from which the ledger shows the commit of every newly prepared transaction.
  private final Map<Long, Long> visibleFrom = new HashMap<>();

  private record Position(long group, long slot) {}

  /// Blocks.
  ///
  /// @param ends those of the ledger and of the tables to restore
  /// @param isIgnored selects the other groups whose part of a transaction is not needed
  /// @param settledMicros a time up to which all these logs are complete
  FinalCut(ArchiveReader reader, List<LogEnd> ends, LongPredicate isIgnored, long settledMicros)
      throws IOException {
    this.isIgnored = isIgnored;
    this.settledMicros = settledMicros;
    for (TransactionSteps log :
        reader.each(ends, end -> new TransactionSteps(reader, end, settledMicros))) {
      long group = log.end.group();
      logs.put(group, log);
      slots.put(group, log.end.slot());
      log.commits.forEach(
          (slot, commit) -> commits.put(commit.transaction(), new Position(group, slot)));
    }
    List<Long> withHoles =
        logs.values().stream()
            .filter(log -> log.hasHole)
            .map(log -> log.end.group())
            .filter(ReservedGroups::has)
            .toList();
    logs.forEach((group, log) -> visibleFrom.put(group, slotAfterHoles(log, withHoles)));
    for (boolean isShortened = true; isShortened; ) {
      isShortened = false;
      for (TransactionSteps log : logs.values()) {
        isShortened |= shorten(log);
      }
    }
  }

  /// Returns the slot by which a log has applied a commit from after each hole in the ledger.
  private long slotAfterHoles(TransactionSteps log, List<Long> ledgerGroups) {
    Map<Long, Long> first = new HashMap<>();
    log.finishes.forEach((slot, transaction) ->
        Optional.ofNullable(commits.get(transaction))
            .ifPresent(commit -> first.putIfAbsent(commit.group, slot)));
    return ledgerGroups.stream()
        .mapToLong(group -> first.getOrDefault(group, Long.MAX_VALUE))
        .max()
        .orElse(0);
  }

  /// Whether every log that the proof needs could be read.
  boolean isProven() {
    return logs.values().stream().noneMatch(log -> log.hasHole)
        || logs.values().stream().allMatch(log -> log.prepares.isEmpty() && log.commits.isEmpty());
  }

  /// Returns the part of the cut that is in the given logs.
  LogCut of(List<LogEnd> ends) {
    SortedMap<Long, Long> own = new TreeMap<>();
    for (LogEnd leaf : LogEnd.leaves(ends.stream().filter(this::hasAncestors).toList())) {
      own.put(leaf.group(), slot(leaf.group()));
    }
    return LogCut.at(own);
  }

  private long slot(long group) {
    return Objects.requireNonNull(slots.get(group));
  }

  private boolean hasAncestors(LogEnd end) {
    @Nullable LogEnd parent = end.parent();
    return parent == null || includes(parent.group(), parent.slot());
  }

  private boolean includes(long group, long slot) {
    return slot <= slot(group) && hasAncestors(Objects.requireNonNull(logs.get(group)).end);
  }

  private boolean shorten(TransactionSteps log) {
    long last = slot(log.end.group());
    Optional<Long> first =
        Stream.concat(
                log.commits.headMap(last, true).entrySet().stream()
                    .filter(each -> !isPrepared(each.getValue()))
                    .map(Map.Entry::getKey),
                log.finishes.headMap(last, true).entrySet().stream()
                    .filter(each -> !isCommitted(each.getValue(), log))
                    .map(Map.Entry::getKey))
            .findFirst();
    first.ifPresent(slot -> slots.put(log.end.group(), slot - 1));
    return first.isPresent();
  }

  private boolean isCommitted(Transaction transaction, TransactionSteps log) {
    @Nullable Position commit = commits.get(transaction);
    return commit == null
        ? log.prepares.getOrDefault(transaction, 0L) < visibleFrom.getOrDefault(log.end.group(), 0L)
        : includes(commit.group, commit.slot);
  }

  private boolean isPrepared(LedgerOutcome.Commit commit) {
    return commit.micros() <= settledMicros
        || commit.groups().stream().allMatch(group -> isPrepared(commit, group));
  }

  private boolean isPrepared(LedgerOutcome.Commit commit, long group) {
    @Nullable TransactionSteps log = logs.get(group);
    if (log == null) {
      return isIgnored.test(group);
    }
    @Nullable Long slot = log.prepares.get(commit.transaction());
    // A log that reaches the commit time has the locks, even if they precede the part that was
    // read.
    return slot == null
        ? log.end.commitMicros() >= commit.micros() - 1 && hasAncestors(log.end)
        : includes(group, slot);
  }
}
