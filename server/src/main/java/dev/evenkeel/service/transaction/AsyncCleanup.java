package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/// Performs batched cleanup after the caller has its response: marks transactions as done in the
/// ledger and removes their commit markers. [TransactionRecovery] redoes any cleanup lost in a
/// crash.
final class AsyncCleanup {
  /// Maximum number of transactions per batch.
  private static final int BATCH_MAX = 500;

  /// Maximum queue length. Any overflow is left to [TransactionRecovery].
  private static final int QUEUE_MAX = 20_000;

  /// Delay before writing, so that batches can accumulate.
  private static final Duration BATCH_DELAY = Duration.ofMillis(20);

  private final Tasks tasks;
  private final PartitionClient partitions;
  private final Ledger ledger;
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by the lock.
  private final Deque<Finished> queue = new ArrayDeque<>();

  private final BackgroundTask task;

  /// A transaction awaiting cleanup.
  ///
  /// @param markerGroup the group that holds its commit marker, or 0 if there is none
  private record Finished(Transaction transaction, long markerGroup) {}

  AsyncCleanup(Tasks tasks, PartitionClient partitions, Ledger ledger) {
    this.tasks = tasks;
    this.partitions = partitions;
    this.ledger = ledger;
    this.task = BackgroundTask.onDemand("transaction-cleanup", this::writeAll);
  }

  BackgroundTask task() {
    return task;
  }

  /// Queues the cleanup of a transaction that has been applied in all its groups.
  void finished(LedgerEntry entry) {
    lock.lock();
    try {
      if (queue.size() < QUEUE_MAX) {
        queue.add(
            new Finished(
                entry.transaction(), entry.isSingleEntry() ? entry.groups().getFirst() : 0));
      }
    } finally {
      lock.unlock();
    }
    task.wake();
  }

  private void writeAll() throws InterruptedException {
    tasks.pause(BATCH_DELAY);
    List<Finished> batch = take();
    while (!batch.isEmpty() && !task.isStopped()) {
      write(batch);
      batch = take();
    }
  }

  private List<Finished> take() {
    lock.lock();
    try {
      SequencedMap<Transaction, Finished> batch = new LinkedHashMap<>();
      while (batch.size() < BATCH_MAX && !queue.isEmpty()) {
        Finished each = queue.remove();
        batch.put(each.transaction, each);
      }
      return List.copyOf(batch.sequencedValues());
    } finally {
      lock.unlock();
    }
  }

  private void write(List<Finished> batch) {
    Set<Transaction> recorded =
        new LinkedHashSet<>(ledger.markDone(batch.stream().map(Finished::transaction).toList()));
    Map<Long, List<TransactionId>> markers = new LinkedHashMap<>();
    for (Finished each : batch) {
      if (each.markerGroup != 0 && recorded.contains(each.transaction)) {
        markers
            .computeIfAbsent(each.markerGroup, _ -> new ArrayList<>())
            .add(each.transaction.id());
      }
    }
    partitions.removeMarkers(markers);
  }
}
