package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that a global index batch applies only if the index is not beyond the batch's start
/// position.
class IndexBatchesTest {
  private static final long BASE = 3;
  private static final IndexPosition FIRST = at(10);
  private static final IndexPosition SECOND = at(20);

  private final OnePartition partition;

  IndexBatchesTest() throws IOException {
    partition = new OnePartition();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private static IndexPosition at(long slot) {
    return new IndexPosition(new ChangePosition(slot, 1), IndexPosition.end(Partition.whole(BASE)));
  }

  private WriteOutcome applyBatch(IndexPosition from, IndexPosition to, String key, String value) {
    byte[] stored = StoredKeys.item(OnePartition.TABLE.id(), new AttributeValue.S(key), null);
    byte[] item = value.isEmpty() ? null : OnePartition.item(key, value).bytes();
    return partition.change(
        new Request.ApplyIndexBatch(
            OnePartition.TABLE.id(),
            new IndexBatch(
                BASE,
                from,
                to,
                List.of(new IndexBatch.Change(new Bytes(stored), item)),
                new IndexBatch.Size(item == null ? -1 : 1, item == null ? -10 : 10))));
  }

  private static IndexPosition position(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.ConditionFailed(BinaryItem item)) {
      return IndexPosition.of(item);
    }
    throw new AssertionError("the batch was not refused: " + outcome);
  }

  @Test
  void batchAdvancesTheIndex() {
    assertThat(applyBatch(IndexPosition.START, FIRST, "a", "1"))
        .isInstanceOf(WriteOutcome.Applied.class);
    assertThat(applyBatch(FIRST, SECOND, "a", "2")).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(partition.read("a")).isEqualTo(OnePartition.item("a", "2"));
    assertThat(partition.replica().state().items()).isEqualTo(new Total(2, 20));
  }

  @Test
  void duplicateOrLateBatchOnlyReturnsThePosition() {
    applyBatch(IndexPosition.START, FIRST, "a", "1");
    applyBatch(FIRST, SECOND, "a", "");
    assertThat(position(applyBatch(FIRST, SECOND, "a", "2"))).isEqualTo(SECOND);
    assertThat(position(applyBatch(IndexPosition.START, FIRST, "a", "1"))).isEqualTo(SECOND);
    assertThat(partition.read("a")).isNull();
    assertThat(partition.replica().state().items()).isEqualTo(new Total(0, 0));
  }

  @Test
  void batchMayStartBeyondTheStoredPosition() {
    assertThat(applyBatch(FIRST, SECOND, "a", "2")).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(partition.read("a")).isEqualTo(OnePartition.item("a", "2"));
  }

  @Test
  void repeatedBackfillPageOnlyReturnsThePosition() {
    IndexPosition empty = new IndexPosition(FIRST.upTo(), IndexPosition.START.filled());
    applyBatch(empty, FIRST, "a", "1");

    assertThat(position(applyBatch(empty, FIRST, "a", "1"))).isEqualTo(FIRST);
    assertThat(partition.replica().state().items()).isEqualTo(new Total(1, 10));
  }

  @Test
  void overloadRejectsOnlyItemWrites() {
    ApiException error = ApiException.validation("too far behind");
    partition.replica().setOverloadError(error);
    assertThat(partition.put("a", "1")).isEqualTo(new WriteOutcome.Rejected(error));
    assertThat(applyBatch(IndexPosition.START, FIRST, "a", "1"))
        .isInstanceOf(WriteOutcome.Applied.class);
    partition.replica().setOverloadError(null);
    assertThat(partition.put("a", "2")).isInstanceOf(WriteOutcome.Applied.class);
  }
}
