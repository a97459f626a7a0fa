package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Scans the locally led ledger partitions, deletes expired entries and reports unfinished ones.
///
/// A pass over a partition takes at most [#PASS_MAX] whatever its size, and is spread evenly over
/// that time. A busy partition therefore reads each entry about eleven times in its life, and
/// deletes entries as fast as they expire. Only one page is in progress at a time.
final class LedgerSweeper {
  static final Duration PASS_MAX = Duration.ofMinutes(1);

  /// The shortest time between the starts of two passes.
  static final Duration PASS_MIN = Duration.ofSeconds(5);

  /// Limits the memory in use, and the time for which one deletion occupies the partition.
  static final int ENTRIES_PER_PAGE = 500;

  /// The slowest pace, which shortens the passes over a small partition.
  private static final Duration TIME_PER_ENTRY_MAX = Duration.ofMillis(5);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Supplier<TrustedTime> time;
  private final Ledger ledger;
  private final Consumer<Transaction> onUnfinished;
  private final BackgroundTask task;

  // The following field is accessed only by the background task.

  /// By group. A pass outlives a leadership, so frequent leader changes cannot starve the last
  /// keys.
  private final Map<Long, Pass> passes = new HashMap<>();

  /// One scan of a partition. Times are on the monotonic clock.
  private static final class Pass {
    private final long startNanos;

    /// When the next page is due.
    private long dueNanos;

    /// Where the next page starts; null for the first page.
    private byte @Nullable [] next;

    /// The partition's largest entry count during this pass, so that deletions do not slow it down.
    private long entries = 1;

    Pass(long startNanos) {
      this.startNanos = startNanos;
      this.dueNanos = startNanos;
    }
  }

  /// @param onUnfinished receives each transaction that has not ended; must not block
  LedgerSweeper(Supplier<TrustedTime> time, Ledger ledger, Consumer<Transaction> onUnfinished) {
    this.time = time;
    this.ledger = ledger;
    this.onUnfinished = onUnfinished;
    this.task = BackgroundTask.every("ledger-sweeper", POLL_INTERVAL, this::runOnce);
  }

  BackgroundTask task() {
    return task;
  }

  /// Sweeps the pages that are due, taking the partitions in turn.
  void runOnce() {
    Partitioning partitioning = ledger.partitioning();
    passes.keySet().removeIf(group -> !partitioning.has(group));
    List<Partition> due = new ArrayList<>(partitioning.all());
    long now = time.get().monotonicNanos();
    while (!due.isEmpty() && !task.isStopped()) {
      due.removeIf(partition -> !sweepIfDue(partition, now));
    }
  }

  /// Sweeps the partition's next page if it was due at `now`, and returns whether it did.
  private boolean sweepIfDue(Partition partition, long now) {
    if (!ledger.isLedLocally(partition)) {
      return false;
    }
    Pass pass = passes.computeIfAbsent(partition.group(), _ -> new Pass(now + PASS_MIN.toNanos()));
    if (pass.dueNanos - now > 0) {
      return false;
    }
    try {
      pass.next = sweep(partition, pass.next);
    } catch (ApiException e) {
      task.failed("cannot scan partition " + partition.group() + " of the transaction ledger", e);
      return false;
    }
    if (pass.next == null) {
      long waitNanos = Math.max(0, pass.startNanos + PASS_MIN.toNanos() - now);
      passes.put(partition.group(), new Pass(now + waitNanos));
      return false;
    }
    pass.entries = Math.max(pass.entries, ledger.entryCount(partition));
    pass.dueNanos +=
        ENTRIES_PER_PAGE
            * Math.min(TIME_PER_ENTRY_MAX.toNanos(), PASS_MAX.toNanos() / pass.entries);
    return true;
  }

  /// Sweeps one page and returns the start of the next, or null after the last.
  private byte @Nullable [] sweep(Partition partition, byte @Nullable [] from) {
    long cutoffMillis = time.get().cutoffMillis(Ledger.RETENTION);
    Ledger.CleanupPage page =
        ledger.scanForCleanup(partition, from, cutoffMillis, ENTRIES_PER_PAGE);
    List<Transaction> expired = new ArrayList<>();
    for (LedgerEntry entry : page.entries()) {
      if (entry.hasEnded()) {
        expired.add(entry.transaction());
      } else {
        onUnfinished.accept(entry.transaction());
      }
    }
    ledger.delete(expired);
    return page.next();
  }
}
