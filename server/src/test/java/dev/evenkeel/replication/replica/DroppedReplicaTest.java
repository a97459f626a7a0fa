package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Declined;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.storage.MemoryItemStore.Writes;
import dev.evenkeel.kit.Await;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the state that remains after a replica is removed.
class DroppedReplicaTest {
  private static final long GROUP = OnePartition.TABLE.id() + 1;

  private final OnePartition partition;
  private final StorageReplica replica;

  DroppedReplicaTest() throws IOException {
    partition = new OnePartition();
    replica = partition.open(GROUP);
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private ReplicaState stored() throws IOException {
    byte[] state = partition.node().store().get(StoredKeys.replicaState(GROUP));
    return ReplicaState.decode(GROUP, Objects.requireNonNull(state));
  }

  /// Clears the stored promise, as if no entry of the last promised ballot had been applied yet.
  private void unsavePromise() {
    SerialWork.await(
        replica.serial(),
        () -> {
          replica.applier().replace(replica.state().withPromise(Ballot.NONE), null);
          return true;
        });
  }

  /// A later replica of the group must not reuse a ballot.
  @Test
  void keepsThePromiseWithoutACheckpoint() throws IOException {
    unsavePromise();
    Ballot promised = replica.participant().ballot();
    assertThat(stored().promised()).isNotEqualTo(promised);
    assertThat(partition.node().drop(GROUP)).isEqualTo(Result.CONFIRMED);
    assertThat(stored().phase()).isEqualTo(ReplicaState.Phase.REMOVED);
    assertThat(stored().promised()).isEqualTo(promised);
  }

  /// Otherwise the log would drop the records of a replica that the store still lists as a member.
  @Test
  void staysRegisteredUntilTheStoreRecordsTheRemoval() throws IOException {
    long group = OnePartition.TABLE.id();
    StorageReplica local = partition.replica();
    partition.store().writes(Writes.STOPPED);
    Result result = partition.node().drop(group);
    partition.store().crash();
    assertThat(result).isInstanceOf(Declined.class).asString().contains("Too many open files");
    assertThat(partition.node().replica(group)).isSameAs(local);
    assertThat(partition.node().drop(group)).isEqualTo(Result.CONFIRMED);
    assertThat(partition.node().replica(group)).isNull();
  }

  @Test
  void waitsForAStalledStore() throws IOException {
    partition.store().writes(Writes.STALLED);
    CompletableFuture<Result> dropped =
        CompletableFuture.supplyAsync(() -> partition.node().drop(GROUP));
    Await.until("the replica fails", replica::hasFailed);
    partition.store().writes(Writes.TAKEN);
    assertThat(dropped.orTimeout(30, TimeUnit.SECONDS).join()).isEqualTo(Result.CONFIRMED);
    assertThat(stored().phase()).isEqualTo(ReplicaState.Phase.REMOVED);
  }

  /// For example, a snapshot installation that was in progress might complete after the drop.
  @Test
  void workInProgressDoesNotResurrectTheReplica() throws IOException {
    ReplicaState before = replica.state();
    assertThat(partition.node().drop(GROUP)).isEqualTo(Result.CONFIRMED);
    assertThatThrownBy(() -> replica.applier().replace(before, null))
        .isInstanceOf(IOException.class);
    assertThat(stored().phase()).isEqualTo(ReplicaState.Phase.REMOVED);
  }

  /// The log releases the former replica only at a checkpoint, which nothing else would trigger.
  @Test
  void idleNodeAcceptsANewReplica() throws Exception {
    StorageNode node = partition.node();
    Configuration others =
        Configuration.first(List.of(new Member(node.self() + 1, Member.Kind.STORAGE)));
    PlacementMessage.Open open = new PlacementMessage.Open(Partition.whole(GROUP), 3, true, others);
    assertThat(node.drop(replica)).isEqualTo(Result.CONFIRMED);
    assertThat(node.open(open))
        .isInstanceOf(Declined.class)
        .asString()
        .contains("is being removed");
    awaitRemoved(node, open);
    assertThat(node.replica(GROUP)).isNotNull();
  }

  /// This node's earlier votes are gone, so a quorum that relied on them could lose an acknowledged
  /// write.
  @Test
  void onlyTheLeaderCanAddTheNodeBack() throws Exception {
    StorageNode node = partition.node();
    Configuration both =
        Configuration.first(
            List.of(
                new Member(node.self(), Member.Kind.STORAGE),
                new Member(node.self() + 1, Member.Kind.STORAGE)));
    PlacementMessage.Open open =
        new PlacementMessage.Open(Partition.whole(GROUP), 3, true, both, Ballot.NONE, true);
    assertThat(node.drop(replica)).isEqualTo(Result.CONFIRMED);
    awaitRemoved(node, open);
    assertThat(node.open(open)).isInstanceOf(Declined.class).asString().contains("only the leader");
    assertThat(node.replica(GROUP)).isNull();
  }

  /// Retries opening the replica until the log has released the former one.
  private static void awaitRemoved(StorageNode node, PlacementMessage.Open open) throws Exception {
    Await.until(
        "the removal",
        () ->
            !(node.open(open) instanceof Declined(var reason)
                && reason.contains("is being removed")));
  }

  /// Covers a checkpoint that selected the replica before it was dropped.
  @Test
  void checkpointDoesNotResurrectTheReplica() throws IOException {
    unsavePromise();
    assertThat(partition.node().drop(GROUP)).isEqualTo(Result.CONFIRMED);
    StoreProgress.Saved saved = replica.progress().save().orTimeout(30, TimeUnit.SECONDS).join();
    assertThat(saved.slot()).isNegative();
    assertThat(stored().phase()).isEqualTo(ReplicaState.Phase.REMOVED);
  }
}
