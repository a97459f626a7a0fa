package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the coordinator, cleanup and recovery together, from start to close.
class TransactionServiceTest {
  private static final long A = TransactionFixture.A.id();
  private static final long B = TransactionFixture.B.id();
  private static final String TOKEN = "t";
  private static final String KEY = "token/t";

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final Telemetry telemetry = new Telemetry();
  private final TransactionService service = groups.service(telemetry);

  private void write() {
    assertThat(service.coordinator().write(TOKEN, TransactionFixture.one("new")))
        .isInstanceOf(WriteResult.Committed.class);
  }

  /// Creates a transaction whose coordinator crashed after the prepare phase.
  private Transaction abandoned() {
    Transaction dead = groups.transaction("dead");
    groups.ledger.begin(TransactionFixture.begun(dead));
    groups.prepare(dead);
    return dead;
  }

  @Test
  void coordinatorWorksBeforeStart() {
    write();
    assertThat(groups.values()).isEqualTo("new");
    assertThat(groups.state(KEY)).isEqualTo(State.BEGUN);
    assertThat(groups.loops()).isEmpty();
  }

  @Test
  void cleanupMarksCommittedTransactionDone() {
    write();
    CompletableFuture<Request> unmarked = groups.completed(Request.RemoveMarkers.class::isInstance);
    service.start(groups.runner());
    unmarked.join();
    assertThat(groups.state(KEY)).isEqualTo(State.DONE);
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void recoveryResolvesAbandonedTransaction() {
    Transaction dead = abandoned();
    CompletableFuture<Request> inA =
        groups.completed(request -> TransactionFixture.isFinishOf(request, A));
    CompletableFuture<Request> inB =
        groups.completed(request -> TransactionFixture.isFinishOf(request, B));
    service.start(groups.runner());
    inA.join();
    inB.join();
    assertThat(groups.state(dead)).isEqualTo(State.CANCELED);
    assertThat(groups.pending()).isEmpty();
    assertThat(groups.values()).isEmpty();
  }

  @Test
  void deletedTableDoesNotBlockRecovery() {
    Transaction dead = abandoned();
    LedgerEntry begun = TransactionFixture.begun(dead);
    groups.ledger.commit(begun, 1);
    groups.fail(
        request -> TransactionFixture.isFinishOf(request, B),
        TransactionFixture.Fault.REQUEST_LOST);
    groups.drop(B);
    CompletableFuture<Request> done = groups.completed(Request.BatchWrite.class::isInstance);
    service.start(groups.runner());
    done.join();
    assertThat(groups.state(dead)).isEqualTo(State.DONE);
    assertThat(groups.value(TransactionFixture.A, "a")).isEqualTo("new");
  }

  @Test
  void allComponentsReportToNodesProbes() {
    abandoned();
    Transaction unknown = groups.transaction("unknown");
    groups.prepare(unknown, TransactionFixture.put(TransactionFixture.A, "c", "new"));
    assertThat(service.coordinator().write(TOKEN, TransactionFixture.both("new")))
        .isInstanceOf(WriteResult.Canceled.class);
    CompletableFuture<Request> ofDead =
        groups.completed(request -> TransactionFixture.isFinishOf(request, B));
    CompletableFuture<Request> ofUnknown =
        groups.completed(request ->
            request instanceof Request.Finish finish && finish.transaction().equals(unknown.id()));
    service.start(groups.runner());
    ofDead.join();
    ofUnknown.join();
    assertThat(telemetry.probes().counts())
        .containsKeys("transaction.canceled", "transaction.given-up", "transaction.lock-given-up");
  }

  @Test
  void closeStopsAllLoops() {
    TaskRunner runner = groups.runner();
    service.start(runner);
    assertThat(groups.loops())
        .containsExactlyInAnyOrder(
            "transaction-cleanup", "transaction-recovery", "ledger-recovery", "ledger-sweeper");
    runner.close();
    groups.awaitLoops();
  }
}
