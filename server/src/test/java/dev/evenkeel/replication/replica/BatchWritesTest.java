package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Messages;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.CommandBuilder;
import dev.evenkeel.replication.partition.PartitionStats;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that the writes of a batch form one log entry but succeed or fail independently.
class BatchWritesTest {
  private static final long GROUP = OnePartition.TABLE.id();

  private final OnePartition partition;

  BatchWritesTest() throws IOException {
    partition = new OnePartition();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private static ItemWrite put(String key, String value) {
    return write(key, new ItemWrite.Change.Put(OnePartition.item(key, value)));
  }

  private static ItemWrite delete(String key) {
    return write(key, ItemWrite.Change.Delete.INSTANCE);
  }

  private static ItemWrite write(String key, ItemWrite.Change change) {
    return new ItemWrite(OnePartition.TABLE, new AttributeValue.S(key), null, null, change);
  }

  private List<WriteOutcome.Part> batchWrite(ItemWrite... writes) {
    WriteOutcome outcome = partition.change(new Request.BatchWrite(GROUP, List.of(writes)));
    if (outcome instanceof WriteOutcome.Batch(var parts)) {
      return parts;
    }
    throw new AssertionError(outcome.toString());
  }

  private long appliedSlot() {
    return partition.replica().state().appliedSlot();
  }

  private static WriteOutcome.Part done(long bytesBefore, long bytesAfter) {
    return new WriteOutcome.Part.Done(
        new WriteOutcome.Effect(bytesBefore, bytesAfter, Map.of(), -1));
  }

  @Test
  void batchIsOneEntry() {
    partition.put("a", "1");
    long before = appliedSlot();
    long bytes = OnePartition.item("a", "1").size();
    assertThat(batchWrite(put("b", "2"), delete("a"), put("c", "3"), delete("nothing")))
        .containsExactly(done(0, bytes), done(bytes, 0), done(0, bytes), done(0, 0));
    assertThat(appliedSlot()).isEqualTo(before + 1);
    assertThat(partition.read("a")).isNull();
    assertThat(partition.read("b")).isEqualTo(OnePartition.item("b", "2"));
    assertThat(partition.read("c")).isEqualTo(OnePartition.item("c", "3"));
    assertThat(partition.replica().state().items()).isEqualTo(new Total(2, 2 * bytes));
  }

  @Test
  void batchWithoutChangesWritesNoEntry() {
    long before = appliedSlot();
    assertThat(batchWrite(delete("a"), delete("b"))).containsExactly(done(0, 0), done(0, 0));
    assertThat(appliedSlot()).isEqualTo(before);
  }

  @Test
  void lockedItemIsRejectedAndTheOthersAreWritten() {
    Transaction transaction = new Transaction(new TransactionId(1_000, 1), "token/first");
    partition.change(
        new Request.Prepare(
            GROUP, transaction, List.of(new TransactionAction(put("locked", "1"), false))));
    long bytes = OnePartition.item("a", "2").size();
    assertThat(batchWrite(put("a", "2"), put("locked", "2"), put("b", "2")))
        .containsExactly(
            done(0, bytes),
            new WriteOutcome.Part.NotDone(new WriteOutcome.Conflict()),
            done(0, bytes));
    assertThat(partition.read("a")).isNotNull();
    assertThat(partition.read("b")).isNotNull();
    assertThat(partition.read("locked")).isNull();
  }

  /// A write to a full item collection is rejected without affecting the writes before and after
  /// it.
  @Test
  void rejectedWriteLeavesTheBuilderUnchanged() {
    CommandBuilder builder = CommandBuilder.open(7);
    assertThat(change(builder, "a", 0)).isInstanceOf(WriteOutcome.Applied.class);
    List<Command.Mutation> mutations = List.copyOf(builder.entry(0).mutations());
    PartitionStats statsDelta = builder.entry(0).statsDelta();
    assertThat(change(builder, "b", Limits.ITEM_COLLECTION_BYTES_MAX))
        .isInstanceOf(WriteOutcome.Rejected.class);
    assertThat(builder.entry(0).mutations()).isEqualTo(mutations);
    assertThat(builder.entry(0).statsDelta()).isEqualTo(statsDelta);
    assertThat(change(builder, "c", 0)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(builder.entry(0).mutations()).hasSize(2 * mutations.size());
  }

  private static WriteOutcome change(CommandBuilder builder, String key, long collectionBytes) {
    AttributeValue partitionKey = new AttributeValue.S(key);
    BinaryItem item =
        BinaryItem.of(
            Map.of(
                "pk",
                partitionKey,
                "sk",
                Messages.SORT,
                "i1",
                new AttributeValue.S("of an index")));
    ItemWrite write =
        new ItemWrite(
            Messages.INDEXED, partitionKey, Messages.SORT, null, new ItemWrite.Change.Put(item));
    return builder.addWrite(
        write,
        new CommandBuilder.ItemState(
            write.storedKey(), null, collectionBytes, PartitionSchema.NONE));
  }

  @Test
  void lateBulkLoadOverwritesNothing() {
    Request.BatchWrite load = new Request.BatchWrite(GROUP, List.of(put("a", "restored")), true);
    assertThat(partition.change(load)).isInstanceOf(WriteOutcome.Batch.class);
    partition.change(new Request.Configure(GROUP, DerivedState.NONE.nextGeneration().schema()));
    batchWrite(put("a", "of a client"));
    long before = appliedSlot();

    assertThat(partition.change(load)).isInstanceOf(WriteOutcome.Rejected.class);
    assertThat(appliedSlot()).isEqualTo(before);
  }
}
