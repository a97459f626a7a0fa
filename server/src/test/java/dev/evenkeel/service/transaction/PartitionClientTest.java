package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Verifies that requests to several partitions run in parallel and return their outcomes in order,
/// and that an interrupted caller gets an unknown outcome.
@Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PartitionClientTest {
  private static final long A = TransactionFixture.A.id();
  private static final long B = TransactionFixture.B.id();
  private static final String SHUTTING_DOWN = "the node is shutting down";

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();
  private final PartitionClient partitions = groups.partitions;

  private static Request.Transact put(long group, String key, String value) {
    return new Request.Transact(
        group,
        null,
        List.of(
            TransactionFixture.put(
                group == A ? TransactionFixture.A : TransactionFixture.B, key, value)));
  }

  /// Returns a failing condition check for the first group and a put for the second.
  private static Request.Transact checkOrPut(long group) {
    return group == A
        ? new Request.Transact(
            A,
            null,
            List.of(TransactionFixture.check(TransactionFixture.A, "a", "attribute_exists(pk)")))
        : put(B, "b", "new");
  }

  private static Request.ReadItems readRequest(long group, String key) {
    return new Request.ReadItems(
        group, List.of(StoredKeys.item(group, new AttributeValue.S(key), null)));
  }

  private static String value(MultiReadOutcome outcome) {
    if (!(outcome instanceof MultiReadOutcome.Items(_, var items))) {
      return outcome.toString();
    }
    BinaryItem item = items.getFirst();
    return item != null && item.get("v") instanceof AttributeValue.S(var value) ? value : "";
  }

  /// Delays the first group's response until the second group has responded.
  private void reverseResponses() {
    groups.hold(request -> request.group() == A);
    var _ = groups.completed(request -> request.group() == B).thenRun(groups::release);
  }

  @Test
  void appliesChangeAndReturnsOutcome() {
    assertThat(partitions.change(put(A, "a", "new"))).isInstanceOf(WriteOutcome.Transacted.class);
    assertThat(groups.value(TransactionFixture.A, "a")).isEqualTo("new");
  }

  @Test
  void lostResponseYieldsUnknown() {
    groups.fail(Request.Transact.class::isInstance, TransactionFixture.Fault.RESPONSE_LOST);
    assertThat(partitions.change(put(A, "a", "new"))).isInstanceOf(WriteOutcome.Unknown.class);
    assertThat(groups.value(TransactionFixture.A, "a")).isEqualTo("new");
  }

  @Test
  void rejectionIsNotReportedAsUnknown() {
    groups.fail(Request.Transact.class::isInstance, TransactionFixture.Fault.UNAVAILABLE);
    assertThat(partitions.change(put(A, "a", "new"))).isInstanceOf(WriteOutcome.Unavailable.class);
  }

  @Test
  void sendsChangesInParallelAndKeepsOrder() {
    reverseResponses();
    var outcomes = partitions.changes(List.of(A, B), PartitionClientTest::checkOrPut);
    assertThat(outcomes.sequencedKeySet()).containsExactly(A, B);
    assertThat(outcomes.get(A)).isInstanceOf(WriteOutcome.Canceled.class);
    assertThat(outcomes.get(B)).isInstanceOf(WriteOutcome.Transacted.class);
  }

  @Test
  void usesCallersOrder() {
    var outcomes = partitions.changes(List.of(B, A), PartitionClientTest::checkOrPut);
    assertThat(outcomes.sequencedKeySet()).containsExactly(B, A);
    assertThat(groups.requests()).extracting(Request::group).containsExactly(B, A);
  }

  @Test
  void lostRequestDoesNotHideOtherOutcomes() {
    groups.fail(request -> request.group() == A, TransactionFixture.Fault.REQUEST_LOST);
    var outcomes = partitions.changes(List.of(A, B), PartitionClientTest::checkOrPut);
    assertThat(outcomes.get(A)).isInstanceOf(WriteOutcome.Unknown.class);
    assertThat(outcomes.get(B)).isInstanceOf(WriteOutcome.Transacted.class);
  }

  @Test
  void emptyInputSendsNothing() {
    assertThat(partitions.changes(List.of(), PartitionClientTest::checkOrPut)).isEmpty();
    assertThat(partitions.readAll(List.of(), new ReturnedItems(_ -> {}))).isEmpty();
    assertThat(groups.requests()).isEmpty();
  }

  @Test
  void sendsReadsInParallelAndKeepsOrder() {
    partitions.change(put(A, "a", "1"));
    partitions.change(put(B, "b", "2"));
    reverseResponses();
    assertThat(
            partitions.readAll(
                List.of(readRequest(A, "a"), readRequest(B, "b")), new ReturnedItems(_ -> {})))
        .extracting(PartitionClientTest::value)
        .containsExactly("1", "2");
  }

  @Test
  void conflictDoesNotHideOtherReads() {
    partitions.change(put(B, "b", "2"));
    Transaction other = groups.transaction("other");
    groups.prepare(other, TransactionFixture.put(TransactionFixture.A, "a", "other"));
    List<MultiReadOutcome> outcomes =
        partitions.readAll(
            List.of(readRequest(A, "a"), readRequest(B, "b")), new ReturnedItems(_ -> {}));
    assertThat(outcomes.getFirst()).isEqualTo(new MultiReadOutcome.Conflict(0));
    assertThat(value(outcomes.getLast())).isEqualTo("2");
  }

  @Test
  void readsGivenKeyConsistently() {
    partitions.change(put(A, "a", "new"));
    groups.requests().clear();
    assertThat(partitions.read(TransactionFixture.A, new AttributeValue.S("a")))
        .isInstanceOfSatisfying(
            ReadOutcome.Item.class,
            read ->
                assertThat(read.item())
                    .isNotNull()
                    .extracting(item -> item.get("v"))
                    .isEqualTo(new AttributeValue.S("new")));
    assertThat(groups.requests())
        .singleElement()
        .isInstanceOfSatisfying(
            Request.Read.class, request -> assertThat(request.consistent()).isTrue());
    assertThat(partitions.read(TransactionFixture.A, new AttributeValue.S("none")))
        .isEqualTo(new ReadOutcome.Item(null));
  }

  @Test
  void failedReadIsNotAMissingItem() {
    groups.fail(Request.Read.class::isInstance, TransactionFixture.Fault.UNAVAILABLE);
    assertThat(partitions.read(TransactionFixture.A, new AttributeValue.S("a")))
        .isInstanceOf(ReadFailed.class);
  }

  // Shutdown.

  private void stop() {
    groups.hold(_ -> true);
    Thread.currentThread().interrupt();
  }

  private static void assertInterrupted() {
    assertThat(Thread.currentThread().isInterrupted())
        .as("the caller's interrupt flag is set")
        .isTrue();
  }

  @Test
  void aChangeThatMayStillHappenIsUnknownWhenTheNodeStops() {
    stop();
    assertThat(partitions.change(put(A, "a", "new")))
        .isEqualTo(new WriteOutcome.Unknown(SHUTTING_DOWN));
    assertInterrupted();
  }

  @Test
  void eachOfSeveralChangesIsUnknownWhenTheNodeStops() {
    stop();
    assertThat(partitions.changes(List.of(A, B), PartitionClientTest::checkOrPut).values())
        .containsExactly(
            new WriteOutcome.Unknown(SHUTTING_DOWN), new WriteOutcome.Unknown(SHUTTING_DOWN));
    assertInterrupted();
  }

  @Test
  void readsFailWhenTheNodeStops() {
    stop();
    assertThat(partitions.read(TransactionFixture.A, new AttributeValue.S("a")))
        .isEqualTo(new ReadFailed(SHUTTING_DOWN));
    assertThat(
            partitions.readAll(
                List.of(readRequest(A, "a"), readRequest(B, "b")), new ReturnedItems(_ -> {})))
        .containsExactly(new ReadFailed(SHUTTING_DOWN), new ReadFailed(SHUTTING_DOWN));
    assertInterrupted();
  }
}
