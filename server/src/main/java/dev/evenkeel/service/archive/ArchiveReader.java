package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.LedgerRecord;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Prefetch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A view of one timeline. It includes everything that was archived before its [Coverage] was read.
/// Obtain one from [ArchiveReaders]. Thread-safe.
public final class ArchiveReader implements AutoCloseable {
  private static final int CAUSES_MAX = 3;

  private final Tasks tasks;
  private final Coverage coverage;
  private final JournalTail tail;
  private final Consumer<String> alarm;
  private final Runnable release;

  /// The damage of the snapshots that this view has skipped.
  private final Set<String> skipped = new ConcurrentSkipListSet<>();

  ArchiveReader(
      Tasks tasks, Coverage coverage, JournalTail tail, Consumer<String> alarm, Runnable release) {
    this.alarm = alarm;
    this.tasks = tasks;
    this.coverage = coverage;
    this.tail = tail;
    this.release = release;
  }

  Coverage coverage() {
    return coverage;
  }

  /// @throws IOException if the region clock has shown the time twice
  public void requireUnambiguous(long micros) throws IOException {
    for (Gap gap : coverage.gaps(Gap.CLOCK)) {
      if (gap.contains(micros)) {
        throw new IOException(gap.describe());
      }
    }
  }

  /// Explains why a time cannot be restored from a timeline whose clock has jumped over it and is
  /// still ahead, or returns an empty string. The writes up to that time have later commit times.
  String uncorrectedJump(long micros, long nowMicros) {
    if (coverage.latest(ArchiveContext.SYSTEM) - nowMicros <= RecoveryWindow.CLOCK_STEP_MAX) {
      return "";
    }
    return Gap.merged(coverage.gaps(Gap.SKIPPED)).stream()
        .filter(gap -> micros > gap.from() && micros < gap.to())
        .findFirst()
        .map(gap ->
            "the cluster's clock was ahead, and skipped from "
                + LostRegion.time(gap.from())
                + " to "
                + LostRegion.time(gap.to())
                + ", so earlier writes would be missing; pass a time outside that period with --at, or omit --at")
        .orElse("");
  }

  /// See [ArchiveReaders#loss].
  String loss(Partitioning table, Backup.Moment moment) throws IOException {
    String loss = coverage.loss(table, moment);
    return !loss.isEmpty() || moment.cut() != null
        ? loss
        : clockError(
            table, LedgerRecord.after(moment.ledger(), moment.ledgerSplits()), moment.micros());
  }

  /// Describes an unrecorded clock error that hides a time in a table's log or in the ledger's, or
  /// returns an empty string. Blocks.
  String clockError(Partitioning table, Partitioning ledger, long micros) throws IOException {
    String error = FrozenCommits.find(this, table, micros);
    return error.isEmpty()
        ? FrozenCommits.find(this, ledger, micros + Coverage.LEDGER_LOOKAHEAD)
        : error;
  }

  RegionArchive archive() {
    return coverage.archive();
  }

  /// Reads something for each key, several at a time. Blocks.
  <K, V> List<V> each(List<K> keys, Prefetch.Fetcher<K, V> fetcher) throws IOException {
    List<V> values = new ArrayList<>();
    try (Prefetch<K, V> fetched = new Prefetch<>(tasks, keys, _ -> 0, fetcher)) {
      while (values.size() < keys.size()) {
        values.add(fetched.next());
      }
    }
    return values;
  }

  /// Remembers the damage of a snapshot that an earlier one must replace.
  void noteSkipped(String damage) {
    skipped.add(damage);
  }

  /// Like [#noteSkipped], and raises the archive alarm. Blocks.
  void reportSkipped(String damage) {
    noteSkipped(damage);
    alarm.accept(damage);
  }

  /// Returns a warning for each skipped snapshot.
  public List<String> skippedSnapshots() {
    return skipped.stream().map(damage -> "skipped a snapshot, because " + damage).toList();
  }

  /// Returns a failure that also names the unusable objects, which may have caused it.
  DamagedObjectException damage(String problem) {
    return new DamagedObjectException(
        Stream.of(List.of(problem), skippedSnapshots(), tail.missingKeys())
            .flatMap(each -> each.stream().limit(CAUSES_MAX))
            .collect(Collectors.joining("; ")));
  }

  /// Returns the names of the journal objects that were listed, but are damaged or missing.
  List<String> unreadableJournals() {
    return coverage.journals().stream()
        .filter(tail::lacks)
        .map(each -> each.name(archive().layout()))
        .toList();
  }

  ArchivedHistory history(long group) {
    return new ArchivedHistory(tasks, archive(), tail, group);
  }

  @Override
  public void close() {
    release.run();
  }
}
