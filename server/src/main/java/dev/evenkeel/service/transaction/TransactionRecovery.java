package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resolves transactions abandoned by their coordinators. One loop per node checks the locks of
/// locally led partitions. It costs nothing while no transaction is pending.
final class TransactionRecovery {
  /// Any node that finds a transaction older than this finishes or aborts it.
  static final Duration AGE_MAX = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final Environment environment;
  private final Supplier<Stream<? extends LocalReplica>> localReplicas;
  private final PartitionClient partitions;
  private final Ledger ledger;
  private final TransactionResolver resolver;
  private final Probes probes;
  private final BackgroundTask task;

  /// When each group's pending transactions were first seen. Accessed only by the background task.
  private final Map<Long, FirstSeenTimes> locks = new HashMap<>();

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
    this.task = BackgroundTask.every("transaction-recovery", POLL_INTERVAL, this::runOnce);
  }

  BackgroundTask task() {
    return task;
  }

  private void runOnce() throws InterruptedException {
    List<? extends LocalReplica> replicas = localReplicas.get().toList();
    locks
        .keySet()
        .retainAll(replicas.stream().map(LocalReplica::group).collect(Collectors.toSet()));
    for (LocalReplica replica : replicas) {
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
    partitions.removeMarkers(Map.of(replica.group(), markers));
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
    return resolve(group, pending, false);
  }

  /// @param isFenced whether an entry that is missing now can no longer commit the lock
  private boolean resolve(long group, PendingTransaction pending, boolean isFenced) {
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
    if (!isSameTransaction && !isFenced) {
      // The entry may still be on its way; see OverlappedBegin.
      return ledger.closeTime(transaction, OverlappedBegin.deadline(pending.sinceMicros()))
          && resolve(group, pending, true);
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
}
