package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.storagenode.Peers;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a node with a slow disk is not treated as failed. It gives up leadership but keeps
/// its replica.
@ExtendWith(Silence.class)
@Tag("extended")
class SlowLeaderTest {
  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);

  private static Peers.NodeStatus standing(ZonedNode of, ZonedNode observer) {
    StorageNode storage = Objects.requireNonNull(observer.storage());
    return storage.peers().status(Objects.requireNonNull(of.storage()).self());
  }

  @Test
  void nodeWithASlowDiskLosesLeadershipAndKeepsItsReplica() {
    group.start(1);
    // Leadership is transferred only to nodes that have been up for a while.
    group.calls.sleep(2 * OneGroup.SECOND);
    ZonedNode slow = Objects.requireNonNull(group.leader());
    slow.machine().slow(true);
    for (int sort = 2; group.leader() == slow; sort++) {
      assertThat(sort).isLessThan(500);
      OneGroup.assertOk(group.put(slow, sort));
    }
    group.calls.await(() -> group.leader() != null);
    ZonedNode next = Objects.requireNonNull(group.leader());
    assertThat(standing(slow, next).disks().slow()).isTrue();
    StorageNode storage = Objects.requireNonNull(slow.storage());
    assertThat(Objects.requireNonNull(storage.replica(OneGroup.GROUP)).configuration().members())
        .anyMatch(member -> member.node() == storage.self());

    // Rebalancing must not move leadership back to the slow node.
    group.calls.sleep(3 * OneGroup.SECOND);
    assertThat(group.leader()).isNotNull().isNotSameAs(slow);

    slow.machine().slow(false);
    group.calls.await(() -> {
      OneGroup.assertOk(group.put(next, 1));
      return !standing(slow, next).disks().slow();
    });
  }
}
