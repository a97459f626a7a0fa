package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Release 0.3.0 stored items of long numbers that almost fill a log record. No write to such an
/// item may stop the node.
class OversizedItemsTest {
  private static final long GROUP = OnePartition.TABLE.id();
  private static final Transaction TRANSACTION = new Transaction(new TransactionId(1, 1), "token");
  private static final BinaryItem SMALL = numbers("a", 900_000, "1E+125");
  private static final BinaryItem LARGE = numbers("b", 3_900_000, "1E+125");
  private static final BinaryItem REPLACEMENT = numbers("b", 900_000, "2E+125");

  private static final List<ItemWrite> DELETES =
      List.of(
          ItemWrite.of(OnePartition.TABLE, SMALL, ItemWrite.Change.Delete.INSTANCE),
          ItemWrite.of(OnePartition.TABLE, LARGE, ItemWrite.Change.Delete.INSTANCE));

  private final OnePartition partition = new OnePartition();

  OversizedItemsTest() throws IOException {
    partition.put("a", SMALL);
    partition.put("b", LARGE);
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private static BinaryItem numbers(String key, int storedBytes, String number) {
    List<AttributeValue> all = Collections.nCopies(storedBytes / 128, AttributeValue.N.of(number));
    return BinaryItem.of(Map.of("pk", new AttributeValue.S(key), "v", new AttributeValue.L(all)));
  }

  private static ItemWrite put(BinaryItem item) {
    return ItemWrite.of(OnePartition.TABLE, item, new ItemWrite.Change.Put(item));
  }

  private void enableStream() {
    StreamSettings stream = new StreamSettings("label", StreamSettings.View.NEW_AND_OLD_IMAGES);
    partition.change(new Request.Configure(GROUP, new PartitionSchema(1, List.of(), stream, null)));
  }

  private WriteOutcome prepare(List<ItemWrite> writes) {
    List<TransactionAction> actions =
        writes.stream().map(each -> new TransactionAction(each, false)).toList();
    return partition.change(new Request.Prepare(GROUP, TRANSACTION, actions));
  }

  private WriteOutcome commit() {
    return partition.change(new Request.Finish(GROUP, TRANSACTION.id(), true, 1));
  }

  private void assertBothDeleted() throws IOException {
    assertThat(partition.changes(ChangePosition.START))
        .extracting(ChangeRecord::before)
        .containsExactlyInAnyOrder(SMALL, LARGE);
    assertThat(partition.read("b")).isNull();
  }

  @Test
  void batchDeletesThem() throws IOException {
    enableStream();
    partition.change(new Request.BatchWrite(GROUP, DELETES));
    assertBothDeleted();
  }

  @Test
  void batchOfARestoreWritesThem() {
    partition.delete("b");
    partition.change(new Request.BatchWrite(GROUP, List.of(put(SMALL), put(LARGE))));
    assertThat(partition.read("b")).isEqualTo(LARGE);
  }

  @Test
  void transactionDeletesThem() throws IOException {
    enableStream();
    prepare(DELETES);
    commit();
    assertBothDeleted();
  }

  @Test
  void replacementIsRejectedIfBothImagesDoNotFit() {
    enableStream();
    assertThat(partition.put("b", REPLACEMENT).toString()).contains("delete the item first");
    assertThat(prepare(List.of(put(REPLACEMENT)))).isInstanceOf(WriteOutcome.Canceled.class);
    assertThat(partition.read("b")).isEqualTo(LARGE);
    assertThat(partition.put("b", "short")).isInstanceOf(WriteOutcome.Applied.class);
  }

  @Test
  void commitThatNoLongerFitsWaits() {
    prepare(List.of(put(REPLACEMENT)));
    enableStream();
    assertThat(commit()).isInstanceOf(WriteOutcome.Unavailable.class);

    partition.change(new Request.Configure(GROUP, new PartitionSchema(2, List.of(), null, null)));
    commit();
    assertThat(partition.read("b")).isEqualTo(REPLACEMENT);
  }
}
