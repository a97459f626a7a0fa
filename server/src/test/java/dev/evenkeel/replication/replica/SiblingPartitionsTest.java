package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.telemetry.CallTimer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests that two partitions of one table on the same node each serve and modify only their own
/// keys.
class SiblingPartitionsTest {
  private static final Partitioning TABLE = new Partitioning(100, 2);
  private static final TableSchema SCHEMA =
      new TableSchema(TABLE.table(), "divided", OnePartition.TABLE.keys(), List.of(), TABLE);
  private static final String LOW = key(0);
  private static final String HIGH = key(1);

  /// Returns a key that belongs to the given partition.
  private static String key(int ordinal) {
    return IntStream.range(0, 1_000)
        .mapToObj(number -> "key" + number)
        .filter(key -> PartitionKeys.group(TABLE, stored(key)) == TABLE.group(ordinal))
        .findFirst()
        .orElseThrow();
  }

  private static byte[] stored(String key) {
    return StoredKeys.item(TABLE.table(), new AttributeValue.S(key), null);
  }

  private static ItemWrite put(String key) {
    BinaryItem item = OnePartition.item(key, "value");
    ItemWrite.Change change = new ItemWrite.Change.Put(item);
    return new ItemWrite(SCHEMA, new AttributeValue.S(key), null, null, change);
  }

  private static Outcome send(OnePartition node, StorageReplica replica, Request request) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    long deadline = node.environment().clock().monotonicNanos() + Request.DEADLINE.toNanos();
    replica.handle(request, deadline, CallTimer.NONE, outcome::complete);
    return outcome.orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static PageRead all(StoredKeys.Range range) {
    return new PageRead(range, false, 100, 1 << 20, null, null);
  }

  @Test
  void redirectsRequestsForAnotherPartitionsKeys() throws IOException {
    try (OnePartition node = new OnePartition()) {
      StorageReplica low = node.open(TABLE.partition(0));
      long group = low.group();
      List<Request> foreign =
          List.of(
              new Request.Write(group, put(HIGH)),
              new Request.BatchWrite(group, List.of(put(LOW), put(HIGH))),
              new Request.Transact(group, null, List.of(new TransactionAction(put(HIGH), false))),
              new Request.Read(group, stored(HIGH), true),
              new Request.Read(group, stored(HIGH), false),
              new Request.ReadItems(group, List.of(stored(LOW), stored(HIGH))),
              new Request.ReadPage(
                  group, all(StoredKeys.all(TABLE.table(), StoredKeys.Kind.ITEM)), true));
      for (Request request : foreign) {
        assertThat(send(node, low, request)).as("%s", request).isInstanceOf(NotLeader.class);
      }
      assertThat(send(node, low, new Request.Write(group, put(LOW))))
          .isInstanceOf(WriteOutcome.Applied.class);
      assertThat(send(node, low, new Request.Read(group, stored(LOW), true)))
          .isEqualTo(new ReadOutcome.Item(OnePartition.item(LOW, "value")));
      assertThat(send(node, low, new Request.ReadItems(group, List.of(stored(LOW)))))
          .isInstanceOf(MultiReadOutcome.Items.class);
    }
  }

  @Test
  void droppingAPartitionLeavesItsSiblingIntact() throws IOException {
    try (OnePartition node = new OnePartition()) {
      for (Partition each : TABLE.all()) {
        StorageReplica replica = node.open(each);
        String key = each.equals(TABLE.partition(0)) ? LOW : HIGH;
        send(node, replica, new Request.Write(each.group(), put(key)));
      }
      assertThat(node.node().drop(TABLE.group(0))).isEqualTo(Result.CONFIRMED);
      Partition left = TABLE.partition(1);
      StorageReplica replica = node.open(left);
      Outcome page =
          send(
              node,
              replica,
              new Request.ReadPage(left.group(), all(PartitionKeys.items(left)), true));
      assertThat(page).isInstanceOf(PageOutcome.Read.class);
      Page read = ((PageOutcome.Read) page).page();
      assertThat(read.items()).containsExactly(OnePartition.item(HIGH, "value"));
      assertThat(node.store().get(stored(LOW))).isNull();
    }
  }
}
