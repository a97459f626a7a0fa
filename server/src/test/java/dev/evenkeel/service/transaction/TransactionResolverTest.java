package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.CommitMarker;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests how a transaction is resolved after its coordinator has abandoned it.
class TransactionResolverTest {
  private static final long A = TransactionFixture.A.id();
  private static final long B = TransactionFixture.B.id();

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final TransactionResolver resolver = groups.resolver;
  private final Transaction one = groups.transaction("one");
  private final LedgerEntry begun = TransactionFixture.begun(one);

  /// Begins the transaction and prepares it in both groups.
  private void prepare() {
    groups.ledger.begin(begun);
    groups.prepare(one);
    assertThat(groups.pending()).hasSize(2);
  }

  private LedgerEntry commit() {
    prepare();
    groups.ledger.commit(begun, 1);
    return begun.committed(1);
  }

  @Test
  void finishesCommittedTransactionInEveryGroup() {
    LedgerEntry committed = commit();
    assertThat(resolver.resolve(committed, false)).isEqualTo(State.DONE);
    assertThat(groups.values()).isEqualTo("newnew");
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void finishingIsIdempotent() {
    LedgerEntry committed = commit();
    resolver.resolve(committed, false);
    groups.partitions.change(
        new Request.Transact(
            A, null, List.of(TransactionFixture.put(TransactionFixture.A, "a", "later"))));
    assertThat(resolver.resolve(committed, true)).isEqualTo(State.DONE);
    assertThat(groups.values()).isEqualTo("laternew");
  }

  @Test
  void staysCommittedWhileGroupIsUnreachable() {
    LedgerEntry committed = commit();
    groups.fail(
        request -> TransactionFixture.isFinishOf(request, B),
        TransactionFixture.Fault.REQUEST_LOST);
    assertThat(resolver.resolve(committed, true)).isEqualTo(State.COMMITTED);
    assertThat(groups.values()).isEqualTo("new");
    groups.clearFaults();
    assertThat(resolver.resolve(committed, true)).isEqualTo(State.DONE);
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void aGroupWhoseTableIsGoneCountsAsFinished() {
    LedgerEntry committed = commit();
    groups.fail(
        request -> TransactionFixture.isFinishOf(request, B),
        TransactionFixture.Fault.REQUEST_LOST);
    groups.drop(B);
    assertThat(resolver.resolve(committed, true)).isEqualTo(State.DONE);
  }

  @Test
  void leavesRecentUndecidedTransactionAlone() {
    prepare();
    assertThat(resolver.resolve(begun, false)).isEqualTo(State.BEGUN);
    assertThat(groups.state(one)).isEqualTo(State.BEGUN);
    assertThat(groups.pending()).hasSize(2);
  }

  @Test
  void cancelsAndUnlocksOldUndecidedTransaction() {
    prepare();
    assertThat(resolver.resolve(begun, true)).isEqualTo(State.CANCELED);
    assertThat(groups.state(one)).isEqualTo(State.CANCELED);
    assertThat(groups.pending()).isEmpty();
    assertThat(groups.values()).isEmpty();
  }

  @Test
  void lateCancelFinishesCommittedTransaction() {
    commit();
    assertThat(resolver.cancel(begun)).isEqualTo(State.DONE);
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void keepsLocksUntilLedgerConfirmsCancel() {
    prepare();
    groups.fail(Request.Write.class::isInstance, TransactionFixture.Fault.REQUEST_LOST);
    assertThat(resolver.cancel(begun)).isEqualTo(State.BEGUN);
    assertThat(groups.pending()).hasSize(2);
  }

  @Test
  void missingOrForeignEntryLeavesTheOutcomeUnknown() {
    assertThat(resolver.cancel(begun)).isEqualTo(State.BEGUN);
    LedgerEntry other =
        TransactionFixture.begun(
            new Transaction(groups.transaction("other").id(), one.ledgerKey()));
    groups.ledger.begin(other);
    assertThat(resolver.cancel(begun)).isEqualTo(State.BEGUN);
    assertThat(groups.entry(one.ledgerKey())).isEqualTo(other);
  }

  // Single-group transactions.

  @Test
  void markerProvesCommit() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(one);
    groups.ledger.begin(singleGroup);
    groups.transact(singleGroup);
    assertThat(resolver.resolve(singleGroup, true)).isEqualTo(State.DONE);
  }

  @Test
  void transactionWithoutMarkerMayStillCommit() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(one);
    groups.ledger.begin(singleGroup);
    assertThat(resolver.resolve(singleGroup, false)).isEqualTo(State.BEGUN);
    assertThat(groups.transact(singleGroup)).isInstanceOf(WriteOutcome.Transacted.class);
  }

  @Test
  void abortedTransactionCannotCommitLater() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(one);
    groups.ledger.begin(singleGroup);
    assertThat(resolver.resolve(singleGroup, true)).isEqualTo(State.CANCELED);
    assertThat(groups.transact(singleGroup)).isInstanceOf(WriteOutcome.OtherEpoch.class);
    assertThat(groups.values()).isEmpty();
  }

  @Test
  void cancelsOnlyAfterGroupConfirmsAbort() {
    LedgerEntry singleGroup = TransactionFixture.singleGroup(one);
    groups.ledger.begin(singleGroup);
    groups.fail(Request.CheckMarker.class::isInstance, TransactionFixture.Fault.REQUEST_LOST);
    assertThat(resolver.resolve(singleGroup, true)).isEqualTo(State.BEGUN);
    assertThat(groups.state(one)).isEqualTo(State.BEGUN);
    groups.drop(A);
    assertThat(resolver.resolve(singleGroup, true)).isEqualTo(State.CANCELED);
    assertThat(groups.requests())
        .filteredOn(Request.CheckMarker.class::isInstance)
        .contains(new Request.CheckMarker(A, new CommitMarker(one, 0), true));
  }
}
