package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.storage.MemoryItemStore.Writes;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StalledStoreTest {
  @Test
  void writesCompleteInOrderAfterAStall() throws IOException {
    try (OnePartition partition = new OnePartition()) {
      partition.put("k", "before");
      partition.store().writes(Writes.STALLED);
      CompletableFuture<WriteOutcome> first = put(partition, "first");
      CompletableFuture<WriteOutcome> second = put(partition, "second");
      // The group still serves requests that need no store write.
      partition.pendingTransactions();
      assertThat(partition.read("k")).isEqualTo(OnePartition.item("k", "before"));
      assertThat(first).isNotDone();
      partition.store().writes(Writes.TAKEN);
      assertThat(second.orTimeout(30, TimeUnit.SECONDS).join())
          .isInstanceOf(WriteOutcome.Applied.class);
      assertThat(first).isCompletedWithValueMatching(WriteOutcome.Applied.class::isInstance);
      assertThat(partition.read("k")).isEqualTo(OnePartition.item("k", "second"));
    }
  }

  private static CompletableFuture<WriteOutcome> put(OnePartition partition, String value) {
    ItemWrite.Change change = new ItemWrite.Change.Put(OnePartition.item("k", value));
    AttributeValue pk = new AttributeValue.S("k");
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    partition
        .replica()
        .write(
            new ItemWrite(OnePartition.TABLE, pk, null, null, change),
            Long.MAX_VALUE,
            CallTimer.NONE,
            outcome::complete);
    return outcome;
  }
}
