package dev.evenkeel.transaction;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.LocalReplica;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.Transaction;
import dev.evenkeel.message.TransactionId;
import dev.evenkeel.message.Unsettled;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Limits;
import dev.evenkeel.telemetry.Probes;
import dev.evenkeel.transaction.LedgerEntry.State;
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
final class TransactionRecovery implements AutoCloseable {
  /// Any node that finds a transaction older than this finishes or aborts it.
  static final Duration AGE_MAX = Duration.ofSeconds(2);

  private static final Duration LOOK = Duration.ofMillis(250);

  /// Number of polls between two scans of the ledger.
  private static final int LOOKS_A_WALK = 20;

  private static final int ENTRIES_A_PAGE = 1_000;

  private final Environment environment;
  private final Supplier<Stream<? extends LocalReplica>> here;
  private final PartitionCalls partitions;
  private final Ledger ledger;
  private final Settlement settlement;
  private final Probes probes;
  private final Routine routine;

  // The following fields are accessed only by the background task.

  /// When each group's pending transactions were first seen.
  private final Map<Long, Ages> locks = new HashMap<>();

  /// When each unfinished ledger entry was first seen.
  private final Ages begun;

  private final SteadyTime steady;

  /// The unfinished transactions found by the current ledger scan.
  private final List<TransactionId> walked = new ArrayList<>();

  /// Where the ledger scan resumes; null at its start.
  private byte @Nullable [] next;

  private int looks;

  TransactionRecovery(
      Environment environment,
      Supplier<Stream<? extends LocalReplica>> here,
      PartitionCalls partitions,
      Ledger ledger,
      Settlement settlement,
      Probes probes) {
    this.environment = environment;
    this.here = here;
    this.partitions = partitions;
    this.ledger = ledger;
    this.settlement = settlement;
    this.probes = probes;
    this.begun = new Ages(environment.clock());
    this.steady = new SteadyTime(environment.clock());
    this.routine = new Routine(environment.tasks(), "transaction-recovery", LOOK, this::look);
  }

  void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() throws InterruptedException {
    if (ledger.leadsHere()) {
      walk();
    }
    for (LocalReplica replica : here.get().toList()) {
      if (!routine.isClosed() && replica.serves()) {
        look(replica);
      }
    }
  }

  private void look(LocalReplica replica) throws InterruptedException {
    List<TransactionId> marks = new ArrayList<>();
    List<Unsettled> all = unsettled(replica);
    Ages seen = locks.computeIfAbsent(replica.group(), _ -> new Ages(environment.clock()));
    seen.keep(all.stream().map(left -> left.transaction().id()).toList());
    for (Unsettled left : all) {
      if (routine.isClosed()) {
        return;
      }
      if (seen.isOld(left.transaction().id(), AGE_MAX) && settle(replica.group(), left)) {
        marks.add(left.transaction().id());
      }
    }
    if (!marks.isEmpty()) {
      partitions.change(new Request.Unmark(replica.group(), marks));
    }
  }

  private List<Unsettled> unsettled(LocalReplica replica) throws InterruptedException {
    CompletableFuture<List<Unsettled>> all = new CompletableFuture<>();
    replica.unsettled(Long.MAX_VALUE, all::complete);
    try {
      return all.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  /// Resolves one lock or commit marker.
  ///
  /// @return whether it is a marker that can be removed, because the ledger no longer depends on it
  private boolean settle(long group, Unsettled left) {
    Transaction transaction = left.transaction();
    if (!(ledger.read(transaction.ledgerKey()) instanceof Ledger.Found.Entry(var entry))) {
      return false;
    }
    boolean isIts = entry != null && entry.isOf(transaction);
    if (left.kind() == Unsettled.Kind.MARK) {
      if (isIts && entry.state() == State.BEGUN) {
        settlement.settle(entry, false);
        return false;
      }
      return true;
    }
    State state = isIts ? entry.state() : State.CANCELED;
    if (isIts && state == State.BEGUN) {
      settlement.settle(entry, true);
    } else {
      boolean commits = state == State.COMMITTED || state == State.DONE;
      long micros = commits && entry != null ? entry.commitMicros() : 0;
      probes.hit(commits ? "transaction.lock-committed" : "transaction.lock-given-up");
      partitions.change(new Request.Finish(group, transaction.id(), commits, micros));
    }
    return false;
  }

  /// Advances the ledger scan by one page.
  private void walk() {
    if (next == null && ++looks < LOOKS_A_WALK) {
      return;
    }
    looks = 0;
    Ledger.Leavings page;
    try {
      page = ledger.leavings(next, steady.longAgoMillis(Ledger.KEPT), ENTRIES_A_PAGE);
    } catch (ApiException _) {
      // The ledger is unavailable. Retry on the next poll.
      return;
    }
    List<Transaction> ended = new ArrayList<>();
    for (LedgerEntry entry : page.entries()) {
      switch (entry.state()) {
        case DONE, CANCELED -> ended.add(entry.transaction());
        case BEGUN, COMMITTED -> {
          TransactionId id = entry.transaction().id();
          walked.add(id);
          begun.see(id);
          if (begun.isOld(id, AGE_MAX)) {
            probes.hit("transaction.entry-settled");
            settlement.settle(entry, true);
          }
        }
      }
    }
    for (int from = 0; from < ended.size(); from += Limits.TRANSACTION_ACTIONS_MAX) {
      int to = Math.min(ended.size(), from + Limits.TRANSACTION_ACTIONS_MAX);
      ledger.forget(ended.subList(from, to));
    }
    next = page.next();
    if (next == null) {
      begun.keep(walked);
      walked.clear();
    }
  }
}
