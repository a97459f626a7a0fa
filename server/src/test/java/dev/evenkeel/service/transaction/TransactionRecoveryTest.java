package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Covers each row of the recovery table in `docs/internals/transactions.md`.
class TransactionRecoveryTest {
  private static final long A = TransactionFixture.A.id();
  private static final long B = TransactionFixture.B.id();

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final Transaction dead = groups.transaction("dead");
  private final LedgerEntry begun = TransactionFixture.begun(dead);

  /// Runs recovery until both groups have received the transaction's outcome.
  private void recover() {
    CompletableFuture<Request> inA = finished(A);
    CompletableFuture<Request> inB = finished(B);
    long startNanos = groups.environment.clock().monotonicNanos();
    groups.startRecovery();
    inA.join();
    inB.join();
    assertThat(groups.environment.clock().monotonicNanos() - startNanos)
        .as("time spent waiting for a coordinator that may be alive")
        .isGreaterThanOrEqualTo(TransactionRecovery.AGE_MAX.toNanos());
    assertThat(groups.pending()).isEmpty();
  }

  /// Recovery may first finish another transaction that has the same token.
  private CompletableFuture<Request> finished(long group) {
    return groups.completed(request ->
        request instanceof Request.Finish(long to, var id, _, _)
            && to == group
            && id.equals(dead.id()));
  }

  @Test
  void finishesLocksOfCommittedTransaction() {
    groups.ledger.begin(begun);
    groups.prepare(dead);
    groups.ledger.commit(begun, 1);
    recover();
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void finishesLocksOfDoneTransaction() {
    groups.ledger.begin(begun);
    groups.prepare(dead);
    groups.ledger.commit(begun, 1);
    groups.ledger.markDone(List.of(dead));
    recover();
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void releasesLocksOfCanceledTransaction() {
    groups.ledger.begin(begun);
    groups.prepare(dead);
    groups.ledger.cancel(begun);
    recover();
    assertThat(groups.values()).isEmpty();
  }

  @Test
  void releasesLocksWithoutLedgerEntry() {
    groups.prepare(dead);
    recover();
    assertThat(groups.values()).isEmpty();
  }

  @Test
  void releasesLocksWhoseTokenWasReused() {
    Transaction next = new Transaction(groups.transaction("next").id(), dead.ledgerKey());
    groups.ledger.begin(TransactionFixture.begun(next));
    groups.prepare(dead);
    recover();
    assertThat(groups.values()).isEmpty();
    LedgerEntry entry = groups.entry(dead.ledgerKey());
    assertThat(entry == null ? null : entry.transaction()).isEqualTo(next);
  }

  @Test
  void cancelsUndecidedTransactionThenReleasesLocks() {
    groups.ledger.begin(begun);
    groups.prepare(dead);
    recover();
    assertThat(groups.values()).isEmpty();
    assertThat(groups.state(dead)).isEqualTo(State.CANCELED);
  }

  @Test
  void keepsLocksWhileLedgerIsUnavailable() {
    groups.ledger.begin(begun);
    groups.prepare(dead);
    groups.ledger.commit(begun, 1);
    groups.fail(
        request -> request.group() == ReservedGroups.LEDGER, TransactionFixture.Fault.UNAVAILABLE);
    CompletableFuture<Request> inA =
        groups.completed(request -> TransactionFixture.isFinishOf(request, A));
    groups.startRecovery();
    groups.advance(TransactionRecovery.AGE_MAX);
    while (groups.requests().stream().filter(Request.Read.class::isInstance).count() < 10) {
      Thread.onSpinWait();
    }
    assertThat(inA).isNotDone();
    groups.clearFaults();
    inA.join();
  }

  // Single-group transactions.

  @Test
  void recordsMarkerInLedgerThenRemovesIt() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(dead);
    groups.ledger.begin(singleGroup);
    groups.transact(singleGroup);
    CompletableFuture<Request> unmarked = groups.completed(Request.RemoveMarkers.class::isInstance);
    groups.startCleanup();
    groups.startRecovery();
    unmarked.join();
    assertThat(groups.state(dead)).isEqualTo(State.DONE);
    assertThat(groups.pending()).isEmpty();
    assertThat(groups.values()).isEqualTo("new");
  }

  @Test
  void removesMarkerOfDoneTransaction() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(dead);
    groups.ledger.begin(singleGroup);
    groups.transact(singleGroup);
    groups.ledger.markDone(List.of(dead));
    CompletableFuture<Request> unmarked = groups.completed(Request.RemoveMarkers.class::isInstance);
    groups.startRecovery();
    unmarked.join();
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void permanentlyCancelsSingleGroupEntryWithoutMarker() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(dead);
    groups.ledger.begin(singleGroup);
    CompletableFuture<Request> canceled = groups.completed(Request.Write.class::isInstance);
    groups.startRecovery();
    canceled.join();
    assertThat(groups.state(dead)).isEqualTo(State.CANCELED);
    assertThat(groups.transact(singleGroup)).isInstanceOf(WriteOutcome.OtherEpoch.class);
  }

  // Ledger scans.

  @Test
  void anEntryThatIsCommittedIsFinishedEverywhere() {
    groups.ledger.begin(begun);
    groups.ledger.commit(begun, 1);
    CompletableFuture<Request> done = groups.completed(Request.BatchWrite.class::isInstance);
    groups.startCleanup();
    recover();
    done.join();
    assertThat(groups.state(dead)).isEqualTo(State.DONE);
  }

  @Test
  void anEntryOfSeveralGroupsThatWasOnlyBegunIsCanceled() {
    groups.ledger.begin(begun);
    recover();
    assertThat(groups.state(dead)).isEqualTo(State.CANCELED);
  }

  @Test
  void deletesEndedEntriesAfterTenMinutes() {
    groups.ledger.begin(begun);
    groups.ledger.cancel(begun);
    long ended = groups.environment.clock().wallMillis();
    CompletableFuture<Request> deleted = groups.completed(Request.BatchWrite.class::isInstance);
    groups.startRecoveryAndExpiry();
    deleted.join();
    assertThat(groups.entry(dead.ledgerKey())).isNull();
    assertThat(Duration.ofMillis(groups.environment.clock().wallMillis() - ended))
        .isGreaterThanOrEqualTo(Ledger.RETENTION);
  }
}
