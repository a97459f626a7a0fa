package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests atomicity, token idempotency and snapshot reads. See `docs/internals/transactions.md`.
class CoordinatorTest {
  private static final long A = TransactionFixture.A.id();
  private static final long B = TransactionFixture.B.id();
  private static final long LEDGER = ReservedGroups.LEDGER;
  private static final String TOKEN = "t";
  private static final String KEY = "token/t";

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final Coordinator coordinator = groups.coordinator;

  private void assertNoEffect() {
    assertThat(groups.values()).isEmpty();
    assertThat(groups.pending()).isEmpty();
  }

  private WriteResult write(String token, String option, boolean isFinalized) {
    return coordinator.write(
        token,
        new TokenScope(List.of(option), isFinalized),
        TransactionFixture.both("new"),
        _ -> {});
  }

  @Test
  void retryMatchesItsTokenThroughoutAnUpgrade() {
    requireCommitted(write("before", "TOTAL", false));
    // A node of 0.6.0 compares the digest of the actions alone.
    assertThat(coordinator.write("before", TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.Repeated.class);
    assertThat(write("before", "TOTAL", true)).isInstanceOf(WriteResult.Repeated.class);

    requireCommitted(write("after", "NONE", true));
    assertThat(write("after", "NONE", false)).isInstanceOf(WriteResult.Repeated.class);
    assertThat(write("after", "TOTAL", true)).isInstanceOf(WriteResult.Mismatch.class);
  }

  /// Starts another coordinator's transaction that holds a lock on `a`.
  private Transaction locked() {
    Transaction other = groups.transaction("other");
    groups.ledger.begin(TransactionFixture.begun(other));
    groups.prepare(other, TransactionFixture.put(TransactionFixture.A, "a", "other"));
    return other;
  }

  private void requireCommitted(WriteResult result) {
    assertThat(result).isInstanceOf(WriteResult.Committed.class);
  }

  private void requireUnavailable(WriteResult result) {
    assertThat(result).isInstanceOf(WriteResult.Unavailable.class);
  }

  // Single-group transactions.

  @Test
  void oneGroupWithoutATokenIsOneRequest() {
    requireCommitted(coordinator.write(null, TransactionFixture.one("new")));
    assertThat(groups.requests())
        .containsExactly(new Request.Transact(A, null, TransactionFixture.one("new")));
  }

  @Test
  void recordsTokenInLedgerFirst() {
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.one("new")));
    assertThat(groups.requests()).extracting(Request::group).containsExactly(LEDGER, A);
    assertThat(groups.state(KEY)).isEqualTo(State.BEGUN);
    assertThat(groups.pending()).hasSize(1);
  }

  @Test
  void checksMarkerWhenResponseIsLost() {
    groups.fail(Request.Transact.class::isInstance, TransactionFixture.Fault.RESPONSE_LOST);
    assertThat(coordinator.write(TOKEN, TransactionFixture.one("new")))
        .isInstanceOf(WriteResult.Repeated.class);
    assertThat(groups.values()).isEqualTo("new");
  }

  @Test
  void lostRequestIsNeverAppliedLater() {
    groups.fail(Request.Transact.class::isInstance, TransactionFixture.Fault.REQUEST_LOST);
    requireUnavailable(coordinator.write(TOKEN, TransactionFixture.one("new")));
    assertThat(groups.state(KEY)).isEqualTo(State.CANCELED);
    assertNoEffect();
  }

  @Test
  void restartsOnStaleEpoch() {
    LedgerEntry other = TransactionFixture.singleGroup(groups.transaction("other"));
    groups.ledger.begin(other);
    groups.resolver.resolve(other, true);
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.one("new")));
    assertThat(groups.values()).isEqualTo("new");
  }

  @Test
  void aConditionThatFailsInOneGroupFreesTheToken() {
    List<TransactionAction> actions =
        List.of(TransactionFixture.check(TransactionFixture.A, "a", "attribute_exists(pk)"));
    assertThat(coordinator.write(TOKEN, actions)).isInstanceOf(WriteResult.Canceled.class);
    assertThat(groups.state(KEY)).isEqualTo(State.CANCELED);
  }

  // Multi-group transactions.

  @Test
  void aCommitThatTheLedgerHasForgottenIsNotReportedAsAborted() {
    Predicate<Request> isDecision =
        request ->
            request instanceof Request.Write(_, var write)
                && write.change() instanceof ItemWrite.Change.Modify;
    groups.fail(isDecision, TransactionFixture.Fault.RESPONSE_LOST);
    Runnable longPause =
        () -> {
          groups.clearFaults();
          LedgerEntry entry = Objects.requireNonNull(groups.entry(KEY));
          groups.resolver.finish(entry);
          groups.ledger.delete(groups.ledger.markDone(List.of(entry.transaction())));
        };
    groups.before(isDecision, () -> groups.before(isDecision, longPause));

    assertThat(coordinator.write(TOKEN, TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.Unknown.class);
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void multiGroupRunsBeginPrepareCommitFinish() {
    requireCommitted(coordinator.write(null, TransactionFixture.both("new")));
    assertThat(groups.requests())
        .<Object>extracting(request -> request.getClass().getSimpleName() + " " + request.group())
        .containsExactly(
            "Write " + LEDGER,
            "Prepare " + A,
            "Prepare " + B,
            "Write " + LEDGER,
            "Finish " + A,
            "Finish " + B);
    assertThat(groups.values()).isEqualTo("newnew");
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void commitTimeExceedsAllPrepareTimes() {
    List<PendingTransaction> prepared = new ArrayList<>();
    groups.before(this::isCommit, () -> prepared.addAll(groups.pending()));
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.both("new")));
    LedgerEntry entry = groups.entry(KEY);
    assertThat(entry).isNotNull();
    assertThat(prepared)
        .hasSize(2)
        .allMatch(lock -> entry != null && lock.sinceMicros() < entry.commitMicros());
  }

  @Test
  void reasonsComeInTheOrderOfTheActions() {
    List<TransactionAction> actions =
        List.of(
            TransactionFixture.put(TransactionFixture.A, "a", "new"),
            TransactionFixture.check(TransactionFixture.B, "b", "attribute_exists(pk)"),
            TransactionFixture.put(TransactionFixture.A, "c", "new"));
    assertThat(coordinator.write(null, actions))
        .isEqualTo(
            new WriteResult.Canceled(
                List.of(
                    WriteOutcome.Reason.None.INSTANCE,
                    new WriteOutcome.Reason.ConditionFailed(null),
                    WriteOutcome.Reason.None.INSTANCE)));
    assertNoEffect();
  }

  @Test
  void cancelsInsteadOfWaitingForLock() {
    Transaction other = locked();
    assertThat(coordinator.write(TOKEN, TransactionFixture.both("new")))
        .isEqualTo(
            new WriteResult.Canceled(
                List.of(WriteOutcome.Reason.Conflict.INSTANCE, WriteOutcome.Reason.None.INSTANCE)));
    assertThat(groups.state(KEY)).isEqualTo(State.CANCELED);
    assertThat(groups.pending()).extracting(left -> left.transaction()).containsExactly(other);
    assertThat(groups.state(other.ledgerKey())).isEqualTo(State.BEGUN);
  }

  @Test
  void failedPrepareCancels() {
    for (TransactionFixture.Fault fault : TransactionFixture.Fault.values()) {
      groups.clearFaults();
      groups.fail(request -> request instanceof Request.Prepare && request.group() == B, fault);
      requireUnavailable(coordinator.write(TOKEN, TransactionFixture.both("new")));
      assertThat(groups.state(KEY)).as(fault.name()).isEqualTo(State.CANCELED);
      assertNoEffect();
    }
  }

  @Test
  void doesNotPrepareWithoutLedgerEntry() {
    for (TransactionFixture.Fault fault :
        List.of(TransactionFixture.Fault.UNAVAILABLE, TransactionFixture.Fault.REQUEST_LOST)) {
      groups.clearFaults();
      groups.fail(request -> request.group() == LEDGER, fault);
      requireUnavailable(coordinator.write(TOKEN, TransactionFixture.both("new")));
    }
    assertThat(groups.requests()).allMatch(request -> request.group() == LEDGER);
  }

  private void failCommit(TransactionFixture.Fault fault) {
    boolean[] failed = new boolean[1];
    groups.fail(request -> !failed[0] && (failed[0] = isCommit(request)), fault);
  }

  @Test
  void looksUpCommitAfterLostResponse() {
    failCommit(TransactionFixture.Fault.RESPONSE_LOST);
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertThat(groups.values()).isEqualTo("newnew");
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void lostCommitRequestAborts() {
    failCommit(TransactionFixture.Fault.REQUEST_LOST);
    requireUnavailable(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertThat(groups.state(KEY)).isEqualTo(State.CANCELED);
    assertNoEffect();
  }

  private boolean isCommit(Request request) {
    return request instanceof Request.Write
        && groups.requests().stream().anyMatch(Request.Prepare.class::isInstance);
  }

  private Transaction prepared() {
    return groups.requests().stream()
        .filter(Request.Prepare.class::isInstance)
        .map(request -> ((Request.Prepare) request).transaction())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void doesNotCommitAfterConcurrentCancel() {
    groups.before(
        this::isCommit, () -> groups.resolver.cancel(TransactionFixture.begun(prepared())));
    requireUnavailable(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertNoEffect();
  }

  @Test
  void partlyFinishedCommitIsReportedAsUnknown() {
    groups.fail(
        request -> request instanceof Request.Finish && request.group() == B,
        TransactionFixture.Fault.REQUEST_LOST);
    assertThat(coordinator.write(TOKEN, TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.Unknown.class);
    assertThat(groups.state(KEY)).isEqualTo(State.COMMITTED);
    groups.clearFaults();
    assertThat(coordinator.write(TOKEN, TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.Repeated.class);
    assertThat(groups.values()).isEqualTo("newnew");
  }

  // Tokens.

  @Test
  void repeatedTokenIsIdempotent() {
    for (List<TransactionAction> actions :
        List.of(TransactionFixture.one("new"), TransactionFixture.both("new"))) {
      String token = "of-" + actions.size();
      requireCommitted(coordinator.write(token, actions));
      coordinator.write(null, List.of(TransactionFixture.put(TransactionFixture.A, "a", "later")));
      assertThat(coordinator.write(token, actions)).isInstanceOf(WriteResult.Repeated.class);
      assertThat(groups.value(TransactionFixture.A, "a")).isEqualTo("later");
    }
  }

  @Test
  void rejectsTokenReusedWithOtherActions() {
    coordinator.write(TOKEN, TransactionFixture.both("new"));
    assertThat(coordinator.write(TOKEN, TransactionFixture.both("other")))
        .isInstanceOf(WriteResult.Mismatch.class);
    assertThat(coordinator.write(TOKEN, TransactionFixture.one("new")))
        .isInstanceOf(WriteResult.Mismatch.class);
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void tokenIsReusableAfterCancel() {
    Transaction other = locked();
    assertThat(coordinator.write(TOKEN, TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.Canceled.class);
    groups.resolver.cancel(TransactionFixture.begun(other));
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void retryDoesNotConflictWithLocksOfItsCanceledAttempt() {
    groups.fail(
        request -> request instanceof Request.Prepare && request.group() == B,
        TransactionFixture.Fault.RESPONSE_LOST);
    groups.fail(Request.Finish.class::isInstance, TransactionFixture.Fault.REQUEST_LOST);
    requireUnavailable(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertThat(groups.pending()).hasSize(2);
    requireUnavailable(coordinator.write(TOKEN, TransactionFixture.both("new")));

    groups.clearFaults();
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void tokenOfCanceledTransactionAcceptsOtherActions() {
    coordinator.write(
        TOKEN,
        List.of(TransactionFixture.check(TransactionFixture.A, "a", "attribute_exists(pk)")));
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.both("new")));
  }

  /// Simulates a coordinator that crashed after the prepare phase.
  private void beginElsewhere() {
    groups.fail(
        request -> request instanceof Request.Finish || isCommit(request),
        TransactionFixture.Fault.REQUEST_LOST);
    coordinator.write(TOKEN, TransactionFixture.both("new"));
    groups.clearFaults();
    assertThat(groups.state(KEY)).isEqualTo(State.BEGUN);
  }

  @Test
  void reportsTokenInProgress() {
    beginElsewhere();
    assertThat(coordinator.write(TOKEN, TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.InProgress.class);
  }

  @Test
  void repeatSucceedsIfCleanupOvertakesIt() {
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.one("new")));
    groups.before(
        Request.CheckMarker.class::isInstance,
        () -> {
          CompletableFuture<Request> unmarked =
              groups.completed(Request.RemoveMarkers.class::isInstance);
          groups.runner().start(groups.cleanup.task());
          unmarked.join();
        });

    assertThat(coordinator.write(TOKEN, TransactionFixture.one("new")))
        .isInstanceOf(WriteResult.Repeated.class);
  }

  @Test
  void resolvesAbandonedTransactionOfTokenFirst() {
    beginElsewhere();
    groups.advance(TransactionRecovery.AGE_MAX.plusMillis(1));
    requireCommitted(coordinator.write(TOKEN, TransactionFixture.both("new")));
    assertThat(groups.values()).isEqualTo("newnew");
    assertThat(groups.pending()).isEmpty();
  }

  // Reads.

  private static ItemKey key(TableSchema table, String key) {
    return new ItemKey(table, new AttributeValue.S(key), null);
  }

  private ReadResult read() {
    return coordinator.read(
        List.of(
            key(TransactionFixture.B, "b"),
            key(TransactionFixture.A, "a"),
            key(TransactionFixture.B, "none")));
  }

  private static String read(ReadResult result) {
    if (!(result instanceof ReadResult.Items(var items))) {
      throw new AssertionError(result.toString());
    }
    StringBuilder read = new StringBuilder();
    for (BinaryItem item : items) {
      read.append(
          item != null && item.get("v") instanceof AttributeValue.S(var value) ? value : "-");
    }
    return read.toString();
  }

  @Test
  void itemsComeInTheOrderOfTheirKeys() {
    coordinator.write(
        null,
        List.of(
            TransactionFixture.put(TransactionFixture.A, "a", "1"),
            TransactionFixture.put(TransactionFixture.B, "b", "2")));
    assertThat(read(read())).isEqualTo("21-");
  }

  @Test
  void readConflictsWithOrphanedLockUntilAborted() {
    coordinator.write(null, TransactionFixture.both("1"));
    Transaction dead = locked();
    assertThat(read()).isEqualTo(new ReadResult.Conflict(1));
    groups.resolver.resolve(TransactionFixture.begun(dead), true);
    assertThat(read(read())).isEqualTo("11-");
  }

  @Test
  void retriesReadAfterConcurrentChange() {
    coordinator.write(null, TransactionFixture.both("1"));
    groups.before(
        Request.ValidateReads.class::isInstance,
        () -> coordinator.write(null, TransactionFixture.both("2")));
    assertThat(read(read())).isEqualTo("22-");
  }

  @Test
  void singleGroupReadIsOneRequest() {
    coordinator.write(null, TransactionFixture.both("1"));
    groups.requests().clear();
    coordinator.read(List.of(key(TransactionFixture.A, "a"), key(TransactionFixture.A, "b")));
    assertThat(groups.requests()).hasSize(1);
  }

  @Test
  void unavailableGroupFailsRead() {
    groups.fail(Request.ValidateReads.class::isInstance, TransactionFixture.Fault.UNAVAILABLE);
    assertThat(read()).isInstanceOf(ReadResult.Failed.class);
  }
}
