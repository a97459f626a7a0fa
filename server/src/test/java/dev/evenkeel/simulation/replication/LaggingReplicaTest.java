package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasGoForward;
import dev.evenkeel.simulation.workload.Session;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a replica that lags so far behind that the entries it needs are no longer in the leader's
/// log.
@ExtendWith(Silence.class)
@Tag("extended")
class LaggingReplicaTest {
  private static final long LIMIT = 30 * OneGroup.SECOND;
  private static final int ITEMS = 300;

  /// The items written while all three replicas are connected.
  private static final int ITEMS_BEFORE = 3;

  private static final int ITEM_BYTES = 60_000;

  /// The items written during the rebuild, which the replica must apply after the snapshot.
  private static final int ITEMS_MEANWHILE = 60;

  private final OneGroup group = new OneGroup(2, LIMIT);
  private final ZonedRegion region = group.region;
  private int wanted;
  private int written;

  private void await(BooleanSupplier condition) {
    group.calls.await(condition);
  }

  private static StorageReplica replica(ZonedNode node) {
    StorageNode storage = Objects.requireNonNull(node.storage());
    return Objects.requireNonNull(storage.replica(OneGroup.GROUP));
  }

  private ZonedNode follower() {
    return region.nodes().stream()
        .filter(node -> !replica(node).serves())
        .findFirst()
        .orElseThrow();
  }

  private ZonedNode leader() {
    return Objects.requireNonNull(group.leader());
  }

  private void write(ZonedNode leader, int items) {
    wanted += items;
    write(leader);
  }

  /// Writes items one after another, retrying any write that fails.
  private void write(ZonedNode leader) {
    String item =
        """
        {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"%d"},"v":{"S":"x"},"d":{"S":"%s"}}}\
        """
            .formatted(Session.TABLE, written, "p".repeat(ITEM_BYTES));
    region.call(
        leader,
        "PutItem",
        item,
        response -> {
          written += response.kind() == ClientResponse.Kind.OK ? 1 : 0;
          if (written < wanted) {
            write(leader);
          }
        });
  }

  /// Deletes an item that the isolated replica still has, so that no snapshot contains it.
  private void deleteFirst() {
    String key =
        """
        {"TableName":"%s","Key":{"pk":{"S":"a"},"sk":{"S":"0"}}}\
        """
            .formatted(Session.TABLE);
    boolean[] deleted = new boolean[1];
    region.call(leader(), "DeleteItem", key, response -> deleted[0] = response.isOk());
    await(() -> deleted[0]);
  }

  /// The store's disk is temporarily full when the replica learns that it must be rebuilt.
  @Test
  void replicaWithAFullStoreIsRebuiltOnceSpaceIsFree() {
    ZonedNode laggard = fallBehind();
    laggard.machine().store().full(true);
    region.network().heal();
    await(() -> replica(laggard).toString().contains("waiting for space"));
    laggard.machine().store().full(false);
    requireRebuilt(laggard);
  }

  /// After each write that the store rejects, the replica resumes where it left off.
  @Test
  void replicaIsRebuiltAlthoughHalfOfItsStoreWritesFail() {
    ZonedNode laggard = fallBehind();
    laggard.machine().store().writeFailures(0.5);
    region.network().heal();
    await(() -> !replica(laggard).state().isServing() && group.leader() != null);
    write(leader(), ITEMS_MEANWHILE);
    await(() -> written == wanted && replica(laggard).state().isServing());
    laggard.machine().store().writeFailures(0);
    requireRebuilt(laggard);
  }

  /// Isolates a follower, writes until the leader's log no longer covers it, and returns it still
  /// isolated.
  private ZonedNode fallBehind() {
    group.simulator.afterEachStep(new ReplicasGoForward(region)::check);
    group.start();
    // A new replica retains its log until the archiver has found that it is not needed.
    group.calls.sleep(2 * OneGroup.SECOND);
    write(leader(), ITEMS_BEFORE);
    await(() -> written == wanted && group.agreement.isQuiescent());
    ZonedNode laggard = follower();
    region.network().isolate(laggard.number());
    write(leader(), ITEMS);
    await(() -> written == wanted);
    deleteFirst();
    return laggard;
  }

  private void requireRebuilt(ZonedNode laggard) {
    await(group.agreement::isQuiescent);
    group.agreement.check();
    assertThat(replica(laggard).restoredBytes()).isPositive();
  }
}
