package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Resolves transactions abandoned by their coordinators. One loop per node checks the locks of
/// locally led partitions, and the ledger if that is led locally. It costs nothing while no
/// transaction is pending.
final class TransactionRecovery {
  /// Any node that finds a transaction older than this finishes or aborts it.
  static final Duration AGE_MAX = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// Number of polls between two scans of the ledger.
  private static final int POLLS_PER_SCAN = 20;

  private static final int ENTRIES_PER_PAGE = 1_000;

  private final Environment environment;
  private final Supplier<Stream<? extends LocalReplica>> localReplicas;
  private final PartitionClient partitions;
  private final Ledger ledger;
  private final TransactionResolver resolver;
  private final Probes probes;
  private final BackgroundTask task;

  // The following fields are accessed only by the background task.

  /// When each group's pending transactions were first seen.
  private final Map<Long, FirstSeenTimes> locks = new HashMap<>();

  /// When each unfinished ledger entry was first seen.
  private final FirstSeenTimes unfinished;

  private final ClockJumpGuard clockGuard;

  /// The unfinished transactions found by the current ledger scan.
  private final List<TransactionId> scanned = new ArrayList<>();

  /// Where the ledger scan resumes; null at its start.
  private byte @Nullable [] next;

  private int polls;

  TransactionRecovery(
      Environment environment,
      Supplier<Stream<? extends LocalReplica>> localReplicas,
      PartitionClient partitions,
      Ledger ledger,
      TransactionResolver resolver,
      Probes probes) {
    this.environment = environment;
    this.localReplicas = localReplicas;
    this.partitions = partitions;
    this.ledger = ledger;
    this.resolver = resolver;
    this.probes = probes;
    this.unfinished = new FirstSeenTimes(environment.clock());
    this.clockGuard = new ClockJumpGuard(environment.clock());
    this.task = BackgroundTask.every("transaction-recovery", POLL_INTERVAL, this::runOnce);
  }

  BackgroundTask task() {
    return task;
  }

  private void runOnce() throws InterruptedException {
    if (ledger.isLedLocally()) {
      scanLedger();
    }
    for (LocalReplica replica : localReplicas.get().toList()) {
      if (!task.isStopped() && replica.serves()) {
        resolveAbandoned(replica);
      }
    }
  }

  private void resolveAbandoned(LocalReplica replica) throws InterruptedException {
    List<TransactionId> markers = new ArrayList<>();
    List<PendingTransaction> all = pendingTransactions(replica);
    FirstSeenTimes seen =
        locks.computeIfAbsent(replica.group(), _ -> new FirstSeenTimes(environment.clock()));
    seen.trackOnly(all.stream().map(pending -> pending.transaction().id()).toList());
    for (PendingTransaction pending : all) {
      if (task.isStopped()) {
        return;
      }
      if (seen.isOlderThan(pending.transaction().id(), AGE_MAX)
          && resolve(replica.group(), pending)) {
        markers.add(pending.transaction().id());
      }
    }
    if (!markers.isEmpty()) {
      partitions.change(new Request.RemoveMarkers(replica.group(), markers));
    }
  }

  private List<PendingTransaction> pendingTransactions(LocalReplica replica)
      throws InterruptedException {
    CompletableFuture<List<PendingTransaction>> all = new CompletableFuture<>();
    replica.pendingTransactions(Long.MAX_VALUE, all::complete);
    try {
      return all.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  /// Resolves one lock or commit marker.
  ///
  /// @return whether it is a marker that can be removed, because the ledger no longer depends on it
  private boolean resolve(long group, PendingTransaction pending) {
    Transaction transaction = pending.transaction();
    if (!(ledger.read(transaction.ledgerKey()) instanceof Ledger.Found.Entry(var entry))) {
      return false;
    }
    boolean isSameTransaction = entry != null && entry.isOf(transaction);
    if (pending.kind() == PendingTransaction.Kind.COMMIT_MARKER) {
      if (isSameTransaction && entry.state() == State.BEGUN) {
        resolver.resolve(entry, false);
        return false;
      }
      return true;
    }
    State state = isSameTransaction ? entry.state() : State.CANCELED;
    if (isSameTransaction && state == State.BEGUN) {
      resolver.resolve(entry, true);
    } else {
      boolean commits = state == State.COMMITTED || state == State.DONE;
      long micros = commits && entry != null ? entry.commitMicros() : 0;
      probes.hit(commits ? "transaction.lock-committed" : "transaction.lock-given-up");
      partitions.change(new Request.Finish(group, transaction.id(), commits, micros));
    }
    return false;
  }

  /// Advances the ledger scan by one page.
  private void scanLedger() {
    if (next == null && ++polls < POLLS_PER_SCAN) {
      return;
    }
    Ledger.CleanupPage page;
    try {
      page =
          ledger.scanForCleanup(next, clockGuard.cutoffMillis(Ledger.RETENTION), ENTRIES_PER_PAGE);
    } catch (ApiException e) {
      task.failed("cannot scan the transaction ledger", e);
      return;
    }
    polls = 0;
    List<Transaction> ended = new ArrayList<>();
    for (LedgerEntry entry : page.entries()) {
      switch (entry.state()) {
        case DONE, CANCELED -> ended.add(entry.transaction());
        case BEGUN, COMMITTED -> {
          TransactionId id = entry.transaction().id();
          scanned.add(id);
          unfinished.track(id);
          if (unfinished.isOlderThan(id, AGE_MAX)) {
            probes.hit("transaction.entry-settled");
            resolver.resolve(entry, true);
          }
        }
      }
    }
    for (int from = 0; from < ended.size(); from += Limits.TRANSACTION_ACTIONS_MAX) {
      int to = Math.min(ended.size(), from + Limits.TRANSACTION_ACTIONS_MAX);
      ledger.delete(ended.subList(from, to));
    }
    next = page.next();
    if (next == null) {
      unfinished.trackOnly(scanned);
      scanned.clear();
    }
  }
}
