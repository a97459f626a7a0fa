package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Probes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/// Resolves the ledger entries that [LedgerSweeper] found unfinished, if they still are after
/// [TransactionRecovery#AGE_MAX]. It is a separate task, so an unreachable group delays neither the
/// sweep nor the recovery of locks.
final class LedgerRecovery {
  /// The sweeper's next pass reports any overflow again.
  private static final int QUEUE_MAX = 10_000;

  private static final int CONCURRENCY = 32;

  private final Environment environment;
  private final Ledger ledger;
  private final TransactionResolver resolver;
  private final Probes probes;
  private final BackgroundTask task = BackgroundTask.onDemand("ledger-recovery", this::runOnce);
  private final ReentrantLock lock = new ReentrantLock();

  /// When each transaction is due, on the monotonic clock, earliest first. Guarded by the lock.
  private final SequencedMap<Transaction, Long> dueNanos = new LinkedHashMap<>();

  LedgerRecovery(
      Environment environment, Ledger ledger, TransactionResolver resolver, Probes probes) {
    this.environment = environment;
    this.ledger = ledger;
    this.resolver = resolver;
    this.probes = probes;
  }

  BackgroundTask task() {
    return task;
  }

  /// Queues a transaction that has not ended. Thread-safe.
  void add(Transaction transaction) {
    lock.lock();
    try {
      if (dueNanos.size() < QUEUE_MAX) {
        dueNanos.putIfAbsent(transaction, now() + TransactionRecovery.AGE_MAX.toNanos());
      }
    } finally {
      lock.unlock();
    }
    task.wake();
  }

  private long now() {
    return environment.clock().monotonicNanos();
  }

  private void runOnce() throws InterruptedException {
    while (!task.isStopped() && awaitFirst()) {
      takeDue().stream().map(this::startResolving).toList().forEach(CompletableFuture::join);
    }
  }

  /// Waits until the first transaction is due. Returns false if there is none.
  private boolean awaitFirst() throws InterruptedException {
    long waitNanos;
    lock.lock();
    try {
      if (dueNanos.isEmpty()) {
        return false;
      }
      waitNanos = dueNanos.firstEntry().getValue() - now();
    } finally {
      lock.unlock();
    }
    if (waitNanos > 0) {
      environment.tasks().pause(Duration.ofNanos(waitNanos).plusMillis(1));
    }
    return true;
  }

  private List<Transaction> takeDue() {
    List<Transaction> due = new ArrayList<>();
    lock.lock();
    try {
      while (due.size() < CONCURRENCY
          && !dueNanos.isEmpty()
          && dueNanos.firstEntry().getValue() - now() <= 0) {
        due.add(dueNanos.pollFirstEntry().getKey());
      }
    } finally {
      lock.unlock();
    }
    return due;
  }

  private CompletableFuture<Void> startResolving(Transaction transaction) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    environment
        .tasks()
        .fork(
            "ledger-entry-recovery",
            () -> {
              try {
                resolve(transaction);
              } finally {
                done.complete(null);
              }
            });
    return done;
  }

  private void resolve(Transaction transaction) {
    if (ledger.read(transaction.ledgerKey()) instanceof Ledger.Found.Entry(var entry)
        && entry != null
        && entry.isOf(transaction)
        && !entry.hasEnded()) {
      probes.hit("transaction.entry-settled");
      resolver.resolve(entry, true);
    }
  }
}
