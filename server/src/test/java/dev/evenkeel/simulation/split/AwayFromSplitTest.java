package dev.evenkeel.simulation.split;

import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A node misses a partition split and stays unreachable until the split's log entry has been
/// truncated. When it returns, one of the other two nodes has lost its disk.
@ExtendWith(Silence.class)
@Tag("extended")
class AwayFromSplitTest {
  private static final int ITEMS = 900;
  private static final int ITEM_BYTES = 60_000;

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);
  private int written;

  private static @Nullable StorageReplica replica(ZonedNode node) {
    StorageNode storage = node.storage();
    return storage == null ? null : storage.replica(OneGroup.GROUP);
  }

  private static long last(ZonedNode node) {
    return Objects.requireNonNull(replica(node)).participant().last();
  }

  private static boolean hasSplit(ZonedNode node) {
    StorageReplica replica = replica(node);
    return replica != null && replica.state().isSplit();
  }

  @Test
  void remainingLeaderOpensTheChildrenOnTheAbsentNode() {
    group.start(1);
    ZonedNode leader = Objects.requireNonNull(group.leader());
    List<ZonedNode> followers = splitWithoutOneFollower(leader);
    ZonedNode lost = followers.getFirst();
    ZonedNode absent = followers.getLast();
    group.calls.await(() -> hasSplit(leader) && hasSplit(lost));
    write(leader);
    group.calls.await(() -> written == ITEMS);

    group.region.network().heal();
    lost.loseDisk();
    group.calls.await(() -> replica(absent) == null && absent.serves());
    group.calls.await(group.agreement::isQuiescent);
    group.agreement.check();
    OneGroup.assertOk(group.put(absent, 2));
  }

  /// Starts a split and isolates one follower at the moment when only the other has received the
  /// split entry.
  ///
  /// @return the follower that received the entry, then the isolated one
  private List<ZonedNode> splitWithoutOneFollower(ZonedNode leader) {
    boolean[] sent = new boolean[1];
    group.region.whenReceived(message -> {
      sent[0] |=
          message instanceof ReplicaMessage.Protocol(_, Message.Accept accept)
              && accept.values().stream().anyMatch(Value.Split.class::isInstance);
      return message;
    });
    List<ZonedNode> followers = new ArrayList<>(group.region.nodes());
    followers.remove(leader);
    group.region.call(
        "SplitPartition", "{\"TableName\":\"%s\",\"At\":\"80\"}".formatted(Session.TABLE), _ -> {});
    group.calls.await(() -> sent[0] && last(followers.getFirst()) != last(followers.getLast()));
    followers.sort(Comparator.comparingLong(AwayFromSplitTest::last).reversed());
    group.region.network().isolate(followers.getLast().number());
    return followers;
  }

  /// Writes items to one of the child partitions until the log has been truncated past the split.
  private void write(ZonedNode node) {
    String item =
        """
        {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"%d"},"d":{"S":"%s"}}}\
        """
            .formatted(Session.TABLE, written, "p".repeat(ITEM_BYTES));
    group.region.call(
        node,
        "PutItem",
        item,
        response -> {
          written += response.kind() == ClientResponse.Kind.OK ? 1 : 0;
          if (written < ITEMS) {
            write(node);
          }
        });
  }
}
