package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.OnlyReplica;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.replication.replica.OnePartition;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Tests the reads and conditional writes of the system partition.
class SystemPartitionTest {
  private static final int ITEM_BYTES = 300_000;

  private static BinaryItem firstVersion(long value) {
    InMemorySystemTable items = new InMemorySystemTable();
    new SystemRecord<>(items, "counter", SystemRecord.Codec.number("n")).create(value);
    return items.all().getFirst();
  }

  @Test
  void largeCatalogueIsReadInPages() throws IOException {
    try (OnePartition partition = new OnePartition()) {
      StorageReplica replica = partition.open(SystemPartition.ID);
      AtomicInteger requests = new AtomicInteger();
      OnlyReplica counting =
          new OnlyReplica(() -> {
            requests.incrementAndGet();
            return replica;
          });
      SystemPartition system =
          new SystemPartition(
              new RequestRouter(partition.environment(), counting),
              (since, source) -> source.apply(since));
      long start = system.updates(0).position();
      int count = Network.FRAME_BYTES_MAX / ITEM_BYTES + 1;
      for (int i = 0; i < count; i++) {
        new SystemRecord<>(system, "k" + i, SystemRecord.Codec.text("v", text -> text))
            .create("v".repeat(ITEM_BYTES));
      }

      requests.set(0);
      assertThat(system.all()).hasSize(count);
      assertThat(requests.getAndSet(0)).as("pages of all items").isGreaterThan(2);
      assertThat(system.updates(start).changed()).hasSize(count);
      assertThat(requests.get()).as("pages of changes").isGreaterThan(2);
    }
  }

  @Test
  void recreatedItemWithTheSameVersionIsNotTheExpectedOne() {
    Condition unchanged = SystemPartition.isAsExpected(firstVersion(1), SystemTable.KEY);

    assertThat(unchanged.test(firstVersion(1))).isTrue();
    assertThat(unchanged.test(firstVersion(2))).isFalse();
  }
}
