package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the cleanup that runs after callers have received their responses.
class AsyncCleanupTest {
  @RegisterExtension final TransactionFixture groups = new TransactionFixture();

  private LedgerEntry committed(String token) {
    LedgerEntry entry = TransactionFixture.singleGroup(groups.transaction(token));
    groups.ledger.begin(entry);
    groups.partitions.change(
        new Request.Transact(
            TransactionFixture.A.id(),
            entry.marker(),
            List.of(TransactionFixture.put(TransactionFixture.A, token, "new"))));
    return entry;
  }

  @Test
  void marksBatchDoneThenRemovesMarkers() {
    List<LedgerEntry> entries = List.of(committed("a"), committed("b"), committed("c"));
    assertThat(groups.pending()).hasSize(3);
    entries.forEach(groups.cleanup::finished);
    CompletableFuture<Request> unmarked = groups.completed(Request.RemoveMarkers.class::isInstance);
    groups.requests().clear();
    groups.startCleanup();

    assertThat(unmarked.join())
        .isEqualTo(
            new Request.RemoveMarkers(
                TransactionFixture.A.id(),
                entries.stream().map(entry -> entry.transaction().id()).toList()));
    assertThat(entries).allMatch(entry -> groups.state(entry.transaction()) == State.DONE);
    assertThat(groups.pending()).isEmpty();
    assertThat(groups.requests()).filteredOn(Request.BatchWrite.class::isInstance).hasSize(1);
  }

  @Test
  void removesManyMarkersInRequestsThatFitInAMessage() {
    IntStream.range(0, 150).forEach(i -> groups.cleanup.finished(committed("t" + i)));
    CompletableFuture<Request> last =
        groups.completed(
            request -> request instanceof Request.RemoveMarkers(_, var ids) && ids.size() == 50);
    groups.startCleanup();
    last.join();
    assertThat(groups.pending()).isEmpty();
  }

  @Test
  void keepsMarkerUntilLedgerIsUpdated() {
    LedgerEntry known = committed("known");
    LedgerEntry unknown = committed("unknown");
    groups.ledger.cancel(unknown);
    groups.cleanup.finished(unknown);
    groups.cleanup.finished(known);
    CompletableFuture<Request> unmarked = groups.completed(Request.RemoveMarkers.class::isInstance);
    groups.startCleanup();

    assertThat(unmarked.join())
        .isEqualTo(
            new Request.RemoveMarkers(
                TransactionFixture.A.id(), List.of(known.transaction().id())));
    assertThat(groups.pending())
        .extracting(left -> left.transaction())
        .containsExactly(unknown.transaction());
    assertThat(groups.state(unknown.transaction())).isEqualTo(State.CANCELED);
  }

  @Test
  void multiGroupTransactionHasNoMarker() {
    Transaction transaction = groups.transaction("several");
    LedgerEntry entry = TransactionFixture.begun(transaction);
    groups.ledger.begin(entry);
    groups.ledger.commit(entry, 1);
    groups.cleanup.finished(entry.committed(1));
    CompletableFuture<Request> written = groups.completed(Request.BatchWrite.class::isInstance);
    groups.startCleanup();
    written.join();
    assertThat(groups.state(transaction)).isEqualTo(State.DONE);
    assertThat(groups.requests()).noneMatch(Request.RemoveMarkers.class::isInstance);
  }
}
