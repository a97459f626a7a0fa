package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.CommitMarker;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.replication.replica.OnePartition;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests transactions on a single partition.
class TransactionsTest {
  private static final long GROUP = OnePartition.TABLE.id();
  private static final Expressions EXPRESSIONS = new Expressions();
  private static final Transaction FIRST =
      new Transaction(new TransactionId(1_000, 1), "token/first");
  private static final Transaction SECOND =
      new Transaction(new TransactionId(2_000, 2), "token/second");

  /// A limit on outstanding bytes that is below the maximum transaction size.
  private static final long OPEN_BYTES = 2 << 20;

  private final OnePartition partition;

  TransactionsTest() throws IOException {
    Options usual = Options.DEFAULT;
    Options protocol =
        new Options(
            usual.lease(),
            usual.heartbeat(),
            usual.retransmit(),
            usual.stagger(),
            usual.grayFailureTimeout(),
            usual.stall(),
            usual.messageBytes(),
            usual.window(),
            usual.memoryBytes(),
            OPEN_BYTES,
            usual.roundTrip());
    StorageOptions storage = StorageOptions.DEFAULT;
    partition =
        new OnePartition(
            new StorageOptions(
                storage.checkpointInterval(),
                storage.logSegmentsMax(),
                storage.failedAfter(),
                protocol));
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private static TransactionAction action(String key, String condition, ItemWrite.Change change) {
    Condition bound =
        condition.isEmpty() ? null : EXPRESSIONS.condition(condition, ExpressionScope.empty());
    return new TransactionAction(
        new ItemWrite(OnePartition.TABLE, new AttributeValue.S(key), null, bound, change), true);
  }

  private static TransactionAction put(String key, String value) {
    return action(key, "", new ItemWrite.Change.Put(OnePartition.item(key, value)));
  }

  private static TransactionAction delete(String key) {
    return action(key, "", ItemWrite.Change.Delete.INSTANCE);
  }

  private static TransactionAction check(String key, String condition) {
    return action(key, condition, ItemWrite.Change.Check.INSTANCE);
  }

  private WriteOutcome prepare(Transaction transaction, TransactionAction... actions) {
    return partition.change(new Request.Prepare(GROUP, transaction, List.of(actions)));
  }

  private WriteOutcome transact(@Nullable Transaction transaction, TransactionAction... actions) {
    return transactIn(0, transaction, actions);
  }

  private WriteOutcome transactIn(
      long epoch, @Nullable Transaction transaction, TransactionAction... actions) {
    CommitMarker marker = transaction == null ? null : new CommitMarker(transaction, epoch);
    return partition.change(new Request.Transact(GROUP, marker, List.of(actions)));
  }

  private WriteOutcome finish(Transaction transaction, boolean commits) {
    return partition.change(new Request.Finish(GROUP, transaction.id(), commits, 1));
  }

  private boolean committed(Transaction transaction, boolean fences) {
    WriteOutcome outcome =
        partition.change(new Request.CheckMarker(GROUP, new CommitMarker(transaction, 0), fences));
    if (outcome instanceof WriteOutcome.CommitStatus(boolean committed)) {
      return committed;
    }
    throw new AssertionError(outcome.toString());
  }

  private String value(String key) {
    BinaryItem item = partition.read(key);
    return item != null && item.get("v") instanceof AttributeValue.S(var value) ? value : "";
  }

  private static byte[] stored(String key) {
    return StoredKeys.item(GROUP, new AttributeValue.S(key), null);
  }

  @Test
  void singleGroupTransactionIsAppliedAtomically() {
    partition.put("a", "1");
    partition.put("b", "1");
    assertThat(transact(null, put("a", "2"), delete("b"), check("c", "attribute_not_exists(pk)")))
        .isInstanceOf(WriteOutcome.Transacted.class);
    assertThat(value("a") + value("b")).isEqualTo("2");

    assertThat(transact(null, put("a", "3"), check("b", "attribute_exists(pk)")))
        .isEqualTo(
            new WriteOutcome.Canceled(
                List.of(
                    WriteOutcome.Reason.None.INSTANCE,
                    new WriteOutcome.Reason.ConditionFailed(null))));
    assertThat(value("a")).isEqualTo("2");
    assertThat(partition.pendingTransactions()).isEmpty();
  }

  /// The limit on outstanding bytes applies when a request starts, not to its later entries.
  @Test
  void transactionMayExceedTheOutstandingBytesLimit() {
    int bytes = 390_000;
    int count = Math.toIntExact(OPEN_BYTES / bytes) + 2;
    TransactionAction[] puts = new TransactionAction[count];
    for (int i = 0; i < count; i++) {
      puts[i] = put("k" + i, "v".repeat(bytes));
    }
    assertThat(prepare(FIRST, puts)).isInstanceOf(WriteOutcome.Transacted.class);
    finish(FIRST, true);
    for (int i = 0; i < count; i++) {
      assertThat(value("k" + i)).hasSize(bytes);
    }
    assertThat(partition.pendingTransactions()).isEmpty();
  }

  @Test
  void itemsOverTheSizeLimitAreNeitherLockedNorReturned() {
    int count = 11;
    TransactionAction[] checks = new TransactionAction[count];
    TransactionAction[] failing = new TransactionAction[count];
    TransactionAction[] returning = new TransactionAction[count];
    for (int i = 0; i < count; i++) {
      partition.put("k" + i, "v".repeat(390_000));
      checks[i] = check("k" + i, "attribute_exists(pk)");
      ItemWrite write = check("k" + i, "attribute_not_exists(pk)").write();
      failing[i] = new TransactionAction(write, false);
      returning[i] = new TransactionAction(write, true);
    }
    assertThat(List.of(transact(null, checks), prepare(FIRST, checks)))
        .allSatisfy(
            outcome -> assertThat(outcome).asString().contains("Rejected", "cannot exceed 4MB"));
    assertThat(transact(null, returning)).asString().contains("Rejected", "response is too large");
    List<byte[]> keys = IntStream.range(0, count).mapToObj(i -> stored("k" + i)).toList();
    assertThat(partition.multiRead(new Request.ReadItems(GROUP, keys)))
        .as("the outcome of a read")
        .asString()
        .contains("response is too large");
    assertThat(transact(null, failing)).isInstanceOf(WriteOutcome.Canceled.class);
    assertThat(partition.pendingTransactions()).isEmpty();
  }

  @Test
  void preparedWritesBecomeVisibleOnCommit() {
    partition.put("a", "1");
    WriteOutcome prepared = prepare(FIRST, put("a", "2"), put("b", "2"));
    assertThat(prepared)
        .isInstanceOfSatisfying(
            WriteOutcome.Transacted.class,
            done -> assertThat(done.effects()).hasSize(2).allMatch(each -> each.bytesAfter() > 0));
    assertThat(value("a") + value("b")).isEqualTo("1");
    assertThat(finish(FIRST, true)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(value("a") + value("b")).isEqualTo("22");
    assertThat(partition.pendingTransactions()).isEmpty();
    assertThat(finish(FIRST, true)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(finish(FIRST, false)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(value("a") + value("b")).isEqualTo("22");
  }

  @Test
  void abortLeavesNoTrace() {
    partition.put("a", "1");
    prepare(FIRST, put("a", "2"), put("b", "2"));
    finish(FIRST, false);
    assertThat(value("a") + value("b")).isEqualTo("1");
    assertThat(partition.pendingTransactions()).isEmpty();
    assertThat(partition.put("a", "3")).isInstanceOf(WriteOutcome.Applied.class);
  }

  @Test
  void lockedItemRejectsOtherWrites() {
    partition.put("a", "1");
    partition.put("b", "1");
    prepare(FIRST, put("a", "2"), check("b", "attribute_exists(pk)"));
    assertThat(partition.put("a", "3")).isInstanceOf(WriteOutcome.Conflict.class);
    assertThat(partition.delete("b")).isInstanceOf(WriteOutcome.Conflict.class);
    WriteOutcome conflict =
        new WriteOutcome.Canceled(
            List.of(WriteOutcome.Reason.None.INSTANCE, WriteOutcome.Reason.Conflict.INSTANCE));
    assertThat(prepare(SECOND, put("c", "3"), put("a", "3"))).isEqualTo(conflict);
    assertThat(transact(null, put("c", "3"), put("b", "3"))).isEqualTo(conflict);
    assertThat(partition.pendingTransactions()).hasSize(1);
    finish(FIRST, true);
    assertThat(value("a") + value("b") + value("c")).isEqualTo("21");
    assertThat(partition.delete("b")).isInstanceOf(WriteOutcome.Applied.class);
  }

  @Test
  void locksSurviveAReload() {
    partition.put("a", "1");
    prepare(FIRST, put("a", "2"), delete("b"));
    transact(SECOND, put("c", "2"));
    partition.reload();
    assertThat(partition.pendingTransactions())
        .extracting(PendingTransaction::transaction, PendingTransaction::kind)
        .containsExactlyInAnyOrder(
            tuple(FIRST, PendingTransaction.Kind.LOCKS),
            tuple(SECOND, PendingTransaction.Kind.COMMIT_MARKER));
    assertThat(partition.put("a", "3")).isInstanceOf(WriteOutcome.Conflict.class);
    assertThat(partition.put("b", "3")).isInstanceOf(WriteOutcome.Conflict.class);
    finish(FIRST, true);
    assertThat(value("a")).isEqualTo("2");
    assertThat(committed(SECOND, false)).isTrue();
  }

  @Test
  void markerShowsThatATransactionCommitted() {
    assertThat(committed(FIRST, false)).isFalse();
    transact(FIRST, put("a", "1"));
    assertThat(committed(FIRST, true)).isTrue();
    assertThat(partition.change(new Request.RemoveMarkers(GROUP, List.of(FIRST.id(), SECOND.id()))))
        .isInstanceOf(WriteOutcome.Applied.class);
    assertThat(partition.pendingTransactions()).isEmpty();
  }

  @Test
  void fencedTransactionCannotCommitLater() {
    assertThat(committed(FIRST, true)).isFalse();
    WriteOutcome other = new WriteOutcome.OtherEpoch(1);
    assertThat(transact(FIRST, put("a", "1"))).isEqualTo(other);
    partition.reload();
    assertThat(transact(FIRST, put("a", "1"))).isEqualTo(other);
    assertThat(transactIn(1, SECOND, put("a", "2"))).isInstanceOf(WriteOutcome.Transacted.class);
    assertThat(committed(FIRST, true)).isFalse();
    assertThat(value("a")).isEqualTo("2");
  }

  @Test
  void changeRecordsShareTheTransactionsCommitTime() throws IOException {
    partition.put("a", "1");
    partition.change(
        new Request.Configure(
            GROUP,
            new PartitionSchema(
                1,
                List.of(),
                new StreamSettings("label", StreamSettings.View.NEW_AND_OLD_IMAGES),
                null)));
    prepare(FIRST, put("a", "2"), put("b", "2"), check("c", "attribute_not_exists(pk)"));
    long far = 1L << 60;
    partition.change(new Request.Finish(GROUP, FIRST.id(), true, far));
    assertThat(partition.changes(ChangePosition.START))
        .extracting(ChangeRecord::after, ChangeRecord::before, ChangeRecord::commitMicros)
        .containsExactly(
            tuple(OnePartition.item("a", "2"), OnePartition.item("a", "1"), far),
            tuple(OnePartition.item("b", "2"), null, far));
    assertThat(prepare(SECOND, put("a", "3")))
        .isInstanceOfSatisfying(
            WriteOutcome.Transacted.class,
            prepared -> assertThat(prepared.commitMicros()).isGreaterThan(far));
  }

  @Test
  void itemsAreReadTogetherUnlessATransactionIsOngoing() {
    partition.put("a", "1");
    Request.ReadItems both = new Request.ReadItems(GROUP, List.of(stored("a"), stored("b")));
    if (!(partition.multiRead(both) instanceof MultiReadOutcome.Items(long slot, var items))) {
      throw new AssertionError("not read");
    }
    assertThat(items).containsExactly(OnePartition.item("a", "1"), null);
    Request.ValidateReads still = new Request.ValidateReads(GROUP, both.keys(), slot);
    partition.put("c", "1");
    assertThat(partition.multiRead(still)).isEqualTo(new MultiReadOutcome.Items(slot, List.of()));
    prepare(FIRST, put("b", "2"));
    assertThat(partition.multiRead(still)).isEqualTo(new MultiReadOutcome.Conflict(1));
    assertThat(partition.multiRead(both)).isEqualTo(new MultiReadOutcome.Conflict(1));
    finish(FIRST, true);
    assertThat(partition.multiRead(still)).isEqualTo(new MultiReadOutcome.Conflict(1));
    assertThat(partition.multiRead(both))
        .isInstanceOfSatisfying(
            MultiReadOutcome.Items.class,
            read ->
                assertThat(read.items())
                    .containsExactly(OnePartition.item("a", "1"), OnePartition.item("b", "2")));
  }

  @Test
  void validationFailsForSlotsBeforeTrackingStarted() {
    partition.put("a", "1");
    assertThat(partition.multiRead(new Request.ValidateReads(GROUP, List.of(stored("a")), 0)))
        .isEqualTo(new MultiReadOutcome.Conflict(0));
  }

  @Test
  void updatesAreEvaluatedAndCountedIndividually() {
    partition.put("a", "1");
    Update add =
        EXPRESSIONS.update(
            "SET v = :v", ExpressionScope.of(null, Map.of(":v", new AttributeValue.S("longer"))));
    Update wrong =
        EXPRESSIONS.update(
            "SET v = v + :v", ExpressionScope.of(null, Map.of(":v", AttributeValue.N.of(1))));
    WriteOutcome rejected =
        transact(
            null,
            action("a", "", new ItemWrite.Change.Modify(add)),
            action("b", "", new ItemWrite.Change.Modify(wrong)));
    assertThat(rejected)
        .isInstanceOfSatisfying(
            WriteOutcome.Canceled.class,
            canceled ->
                assertThat(canceled.reasons().get(1))
                    .isInstanceOf(WriteOutcome.Reason.Rejected.class));
    transact(null, action("a", "", new ItemWrite.Change.Modify(add)), put("b", "1"));
    assertThat(value("a") + value("b")).isEqualTo("longer1");
    assertThat(partition.replica().state().items().count()).isEqualTo(2);
  }

  @Test
  void aTransactionLargerThanAnEntryIsPreparedAndFinishedInSeveral() {
    String large = "x".repeat(300_000);
    TransactionAction[] puts = new TransactionAction[8];
    for (int i = 0; i < puts.length; i++) {
      puts[i] = put("k" + i, large + i);
    }
    assertThat(transact(null, puts)).isInstanceOf(WriteOutcome.TooLarge.class);
    assertThat(partition.read("k0")).isNull();
    assertThat(prepare(FIRST, puts)).isInstanceOf(WriteOutcome.Transacted.class);
    finish(FIRST, true);
    for (int i = 0; i < puts.length; i++) {
      assertThat(value("k" + i)).isEqualTo(large + i);
    }
    assertThat(partition.pendingTransactions()).isEmpty();
  }
}
