package dev.evenkeel.service.transaction;

import static dev.evenkeel.service.transaction.TransactionFixture.both;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.service.transaction.TransactionFixture.Fault;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OverlappedBeginTest {
  private static final long A = TransactionFixture.A.id();
  private static final long B = TransactionFixture.B.id();
  private static final String KEY = "token/t";

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final Coordinator coordinator = groups.coordinator(true);

  private static boolean isBegin(Request request) {
    return request instanceof Request.Transact && request.group() == ReservedGroups.LEDGER;
  }

  private static boolean isPrepareOf(Request request, long group) {
    return request instanceof Request.Prepare && request.group() == group;
  }

  /// Starts a transaction, and returns once it has its locks but no entry.
  private CompletableFuture<WriteResult> startWithDelayedEntry() {
    groups.hold(OverlappedBeginTest::isBegin);
    CompletableFuture<Request> inA = groups.completed(request -> isPrepareOf(request, A));
    CompletableFuture<Request> inB = groups.completed(request -> isPrepareOf(request, B));
    CompletableFuture<WriteResult> result =
        CompletableFuture.supplyAsync(
            () -> coordinator.write("t", both("new")), Thread::startVirtualThread);
    inA.join();
    inB.join();
    return result;
  }

  @Test
  void takesLocksBeforeTheEntryIsWritten() {
    CompletableFuture<WriteResult> result = startWithDelayedEntry();
    assertThat(groups.pending()).hasSize(2);
    assertThat(groups.state(KEY)).isNull();

    groups.release();

    assertThat(result.join()).isInstanceOf(WriteResult.Committed.class);
    assertThat(groups.values()).isEqualTo("newnew");
  }

  @Test
  void anEntryThatFollowsTheReleaseOfALockDoesNotCommitTheOthers() {
    CompletableFuture<WriteResult> result = startWithDelayedEntry();
    CompletableFuture<Request> released =
        groups.completed(request -> TransactionFixture.isFinishOf(request, A));
    groups.fail(request -> TransactionFixture.isFinishOf(request, B), Fault.REQUEST_LOST);
    groups.startRecovery();
    released.join();
    groups.stopLoops();
    groups.clearFaults();

    groups.release();

    assertThat(result.join()).isInstanceOf(WriteResult.Committed.class);
    assertThat(groups.values()).isEqualTo("newnew");
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void aRepeatedTokenChangesNothing() {
    coordinator.write("t", both("old"));
    coordinator.write("other", both("new"));

    assertThat(coordinator.write("t", both("old"))).isInstanceOf(WriteResult.Repeated.class);
    assertThat(coordinator.write("t", both("third"))).isInstanceOf(WriteResult.Mismatch.class);

    assertThat(groups.values()).isEqualTo("newnew");
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void aRepeatedTokenSucceedsAlthoughItsConditionNowFails() {
    List<TransactionAction> actions =
        List.of(
            TransactionFixture.check(TransactionFixture.A, "a", "attribute_not_exists(pk)"),
            TransactionFixture.put(TransactionFixture.B, "b", "old"));
    coordinator.write("t", actions);
    coordinator.write("other", both("new"));

    assertThat(coordinator.write("t", actions)).isInstanceOf(WriteResult.Repeated.class);
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void aFailedEntryReleasesTheLocksAndPausesTheOverlap(Fault fault) {
    groups.fail(OverlappedBeginTest::isBegin, fault);

    assertThat(coordinator.write("t", both("old"))).isInstanceOf(WriteResult.Unavailable.class);
    assertThat(groups.values()).isEmpty();
    assertThat(groups.pending()).isEmpty();

    assertThat(coordinator.write("next", both("new"))).isInstanceOf(WriteResult.Committed.class);
  }
}
