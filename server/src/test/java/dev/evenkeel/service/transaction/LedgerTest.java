package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the transitions *begun* → *committed* → *done* and *begun* → *canceled*. Each is
/// conditional on the entry's transaction and state.
class LedgerTest {
  private static final long COMMIT_MICROS = 1_700_000_000_000_000L;

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final Ledger ledger = groups.ledger;
  private final Transaction one = groups.transaction("one");
  private final Transaction other = groups.transaction("other");

  private LedgerEntry begin(Transaction transaction) {
    LedgerEntry entry = TransactionFixture.begun(transaction);
    assertThat(ledger.begin(entry)).isInstanceOf(WriteOutcome.Applied.class);
    return entry;
  }

  private static void assertConditionFailed(WriteOutcome outcome) {
    assertThat(outcome).isInstanceOf(WriteOutcome.ConditionFailed.class);
  }

  @Test
  void beginWritesEntry() {
    LedgerEntry entry = begin(one);
    assertThat(groups.entry(one.ledgerKey())).isEqualTo(entry);
    assertThat(groups.entry(other.ledgerKey())).isNull();
  }

  @Test
  void keyIsExclusiveUntilCanceled() {
    LedgerEntry entry = begin(one);
    LedgerEntry second = TransactionFixture.begun(new Transaction(other.id(), one.ledgerKey()));
    assertThat(ledger.begin(second))
        .isInstanceOfSatisfying(
            WriteOutcome.ConditionFailed.class,
            conflict -> assertThat(conflict.item()).isEqualTo(entry.item()));
    assertThat(ledger.replace(entry, second)).isInstanceOf(WriteOutcome.ConditionFailed.class);
    ledger.cancel(entry);
    assertThat(ledger.replace(second, second)).isInstanceOf(WriteOutcome.ConditionFailed.class);
    assertThat(ledger.replace(entry, second)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(groups.entry(one.ledgerKey())).isEqualTo(second);
  }

  @Test
  void aCommittedOrFinishedTransactionKeepsItsKey() {
    LedgerEntry entry = begin(one);
    ledger.commit(entry, COMMIT_MICROS);
    assertConditionFailed(
        ledger.begin(TransactionFixture.begun(new Transaction(other.id(), one.ledgerKey()))));
    ledger.markDone(List.of(one));
    assertConditionFailed(
        ledger.begin(TransactionFixture.begun(new Transaction(other.id(), one.ledgerKey()))));
  }

  @Test
  void countsAsCommittedOnlyFromItsCommitTime() {
    WriteOutcome.Applied committed =
        (WriteOutcome.Applied) ledger.commit(begin(one), COMMIT_MICROS);
    assertThat(LedgerOutcome.isCommittedBy(COMMIT_MICROS - 1, one, committed.after())).isFalse();
    assertThat(LedgerOutcome.isCommittedBy(COMMIT_MICROS, one, committed.after())).isTrue();
  }

  @Test
  void commitRecordsTime() {
    LedgerEntry entry = begin(one);
    assertThat(ledger.commit(entry, COMMIT_MICROS)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(groups.entry(one.ledgerKey())).isEqualTo(entry.committed(COMMIT_MICROS));
  }

  @Test
  void decisionsAreFinal() {
    LedgerEntry committed = begin(one);
    ledger.commit(committed, COMMIT_MICROS);
    assertConditionFailed(ledger.cancel(committed));
    assertConditionFailed(ledger.commit(committed, COMMIT_MICROS + 1));
    assertThat(groups.entry(one.ledgerKey())).isEqualTo(committed.committed(COMMIT_MICROS));

    LedgerEntry canceled = begin(other);
    ledger.cancel(canceled);
    assertConditionFailed(ledger.commit(canceled, COMMIT_MICROS));
    assertConditionFailed(ledger.cancel(canceled));
    assertThat(groups.state(other)).isEqualTo(State.CANCELED);
  }

  @Test
  void cannotChangeEntryOfAnotherTransaction() {
    begin(one);
    LedgerEntry foreign = TransactionFixture.begun(new Transaction(other.id(), one.ledgerKey()));
    assertConditionFailed(ledger.commit(foreign, COMMIT_MICROS));
    assertConditionFailed(ledger.cancel(foreign));
    assertThat(ledger.markDone(List.of(foreign.transaction()))).isEmpty();
    assertThat(groups.state(one)).isEqualTo(State.BEGUN);
  }

  @Test
  void markDoneSkipsCanceledEntries() {
    LedgerEntry committed = begin(one);
    ledger.commit(committed, COMMIT_MICROS);
    LedgerEntry canceled = begin(other);
    ledger.cancel(canceled);
    Transaction singleGroup = groups.transaction("alone");
    ledger.begin(TransactionFixture.singleGroup(singleGroup));
    Transaction unknown = groups.transaction("unknown");

    assertThat(ledger.markDone(List.of(one, other, singleGroup, unknown)))
        .containsExactly(one, singleGroup);
    assertThat(groups.state(one)).isEqualTo(State.DONE);
    assertThat(groups.state(other)).isEqualTo(State.CANCELED);
    assertThat(groups.state(singleGroup)).isEqualTo(State.DONE);
    assertThat(groups.entry(unknown.ledgerKey())).isNull();
  }

  @Test
  void deletesOnlyEndedEntries() {
    begin(one);
    LedgerEntry committed = begin(other);
    ledger.commit(committed, COMMIT_MICROS);
    ledger.delete(List.of(one, other));
    assertThat(groups.state(one)).isEqualTo(State.BEGUN);
    assertThat(groups.state(other)).isEqualTo(State.COMMITTED);

    ledger.markDone(List.of(other));
    ledger.cancel(TransactionFixture.begun(one));
    ledger.delete(List.of(one, other));
    assertThat(groups.entry(one.ledgerKey())).isNull();
    assertThat(groups.entry(other.ledgerKey())).isNull();
  }

  @Test
  void scanReturnsUnfinishedAndExpiredEntries() {
    begin(one);
    LedgerEntry committed = begin(other);
    ledger.commit(committed, COMMIT_MICROS);
    Transaction ended = groups.transaction("ended");
    long before = groups.environment.clock().wallMillis();
    ledger.cancel(begin(ended));

    assertThat(scan(before)).containsExactlyInAnyOrder(one, other);
    groups.advance(Duration.ofMinutes(1));
    assertThat(scan(before + 30_000)).containsExactlyInAnyOrder(one, other, ended);
  }

  /// Scans for entries that need cleanup, one entry per page.
  private List<Transaction> scan(long beforeMillis) {
    List<Transaction> all = new ArrayList<>();
    Partition whole = ledger.partitioning().partition(0);
    Ledger.CleanupPage page = ledger.scanForCleanup(whole, null, beforeMillis, 1);
    page.entries().forEach(entry -> all.add(entry.transaction()));
    while (page.next() != null) {
      assertThat(page.entries()).hasSizeLessThanOrEqualTo(1);
      page = ledger.scanForCleanup(whole, page.next(), beforeMillis, 1);
      page.entries().forEach(entry -> all.add(entry.transaction()));
    }
    return all;
  }

  @Test
  void unavailableLedgerIsNotTreatedAsEmpty() {
    begin(one);
    groups.fail(Request.Read.class::isInstance, TransactionFixture.Fault.UNAVAILABLE);
    assertThat(ledger.read(one.ledgerKey())).isInstanceOf(Ledger.Found.Failed.class);
    groups.fail(Request.BatchWrite.class::isInstance, TransactionFixture.Fault.REQUEST_LOST);
    assertThat(ledger.markDone(List.of(one))).isEmpty();
  }
}
