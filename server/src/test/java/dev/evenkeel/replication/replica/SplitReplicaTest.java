package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.telemetry.CallTimer;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests splitting a partition into two children on a single node.
class SplitReplicaTest {
  private static final long PARENT = OnePartition.TABLE.id();
  private static final long LEFT = 20;
  private static final long RIGHT = 21;
  private static final Bytes MIDDLE = new Bytes(new byte[] {(byte) 0x80});
  private static final List<String> KEYS =
      IntStream.range(0, 40).mapToObj(number -> "key" + number).toList();

  private static byte[] stored(String key) {
    return StoredKeys.item(PARENT, new AttributeValue.S(key), null);
  }

  private static Outcome send(OnePartition node, Request request) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    long deadline = node.environment().clock().monotonicNanos() + Request.DEADLINE.toNanos();
    StorageReplica replica = Objects.requireNonNull(node.node().replica(request.group()));
    replica.handle(request, deadline, CallTimer.NONE, outcome::complete);
    return outcome.orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static StorageReplica serving(OnePartition node, long group) {
    StorageReplica replica = Objects.requireNonNull(node.node().replica(group));
    Await.until("the replica serves", replica::serves);
    return replica;
  }

  private static ItemWrite put(String key, String value) {
    return new ItemWrite(
        OnePartition.TABLE,
        new AttributeValue.S(key),
        null,
        null,
        new ItemWrite.Change.Put(OnePartition.item(key, value)));
  }

  @Test
  void childrenInheritTheParentsData() throws IOException {
    try (OnePartition node = new OnePartition()) {
      KEYS.forEach(key -> node.put(key, "before"));
      StorageReplica parent = node.replica();
      long slot = parent.state().appliedSlot() + 1;
      Total all = parent.state().items();
      assertThat(send(node, new Request.Split(PARENT, MIDDLE, LEFT)))
          .isInstanceOf(WriteOutcome.Applied.class);
      assertThat(parent.state().isSplit()).isTrue();
      assertThat(parent.serves()).isFalse();
      List<StorageReplica> children = List.of(serving(node, LEFT), serving(node, RIGHT));
      assertThat(children.getFirst().state().items().plus(children.getLast().state().items()))
          .isEqualTo(all);
      for (String key : KEYS) {
        List<Partition> owners =
            parent.notLeader().children().stream()
                .filter(child -> PartitionKeys.isIn(child, stored(key)))
                .toList();
        assertThat(owners).hasSize(1);
        long group = owners.getFirst().group();
        assertThat(send(node, new Request.Read(group, stored(key), true)))
            .isEqualTo(new ReadOutcome.Item(OnePartition.item(key, "before")));
        assertThat(send(node, new Request.Write(group, put(key, "after"))))
            .isInstanceOf(WriteOutcome.Applied.class);
        assertThat(send(node, new Request.Read(PARENT, stored(key), false)))
            .isEqualTo(new NotLeader(0, parent.notLeader().children()));
      }
      children.forEach(child -> {
        assertThat(child.state().items().count()).isPositive();
        assertThat(child.state().appliedSlot())
            .as("the child's slots continue from the parent's")
            .isGreaterThan(slot);
      });
    }
  }

  @Test
  void droppingTheParentLeavesItsChildrenIntact() throws IOException {
    try (OnePartition node = new OnePartition()) {
      KEYS.forEach(key -> node.put(key, "before"));
      send(node, new Request.Split(PARENT, MIDDLE, LEFT));
      serving(node, LEFT);
      serving(node, RIGHT);
      assertThat(node.node().drop(PARENT)).isEqualTo(Result.CONFIRMED);
      for (String key : KEYS) {
        assertThat(node.store().get(stored(key))).isNotNull();
      }
      assertThat(node.node().drop(LEFT)).isEqualTo(Result.CONFIRMED);
      long left = 0;
      for (String key : KEYS) {
        left += node.store().get(stored(key)) == null ? 0 : 1;
      }
      assertThat(left).isEqualTo(serving(node, RIGHT).state().items().count()).isPositive();
    }
  }

  @Test
  void rejectsSplitKeysOutsideThePartition() throws IOException {
    try (OnePartition node = new OnePartition()) {
      send(node, new Request.Split(PARENT, MIDDLE, LEFT));
      serving(node, LEFT);
      for (byte[] at : new byte[][] {{}, {(byte) 0x80}, {(byte) 0x90}}) {
        assertThat(send(node, new Request.Split(LEFT, new Bytes(at), 30)))
            .isInstanceOf(WriteOutcome.Rejected.class);
      }
      assertThat(send(node, new Request.Split(PARENT, MIDDLE, LEFT)))
          .as("repeating the same split")
          .isInstanceOf(WriteOutcome.Applied.class);
      assertThat(send(node, new Request.Split(PARENT, new Bytes(new byte[] {1}), 30)))
          .as("a different split")
          .isInstanceOf(WriteOutcome.Rejected.class);
    }
  }
}
