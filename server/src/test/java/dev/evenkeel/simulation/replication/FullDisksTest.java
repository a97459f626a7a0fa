package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests full disks. A leader resigns if another replica can take over, and otherwise stays to
/// serve reads.
@ExtendWith(Silence.class)
@Tag("extended")
class FullDisksTest {
  private static final long POLL_NANOS = OneGroup.SECOND / 100;

  /// The time for a leader with a full disk to resign and for another to be elected.

  private static final long RESIGN_NANOS = 3 * ZonedRegion.leaseNanos();

  private final OneGroup group = new OneGroup(30 * OneGroup.SECOND);

  /// Starts a region with one item and returns the leader of its group.
  private ZonedNode start() {
    group.start(0);
    return Objects.requireNonNull(group.leader());
  }

  private static void fill(ZonedNode node) {
    node.machine().disk().fillUpTo(0);
  }

  private static void empty(ZonedNode node) {
    node.machine().disk().faults().capacityBytes(Long.MAX_VALUE);
  }

  /// The group has been idle, and a write arrives before the leader has resigned.
  @Test
  void leaderWithAFullDiskResigns() {
    ZonedNode leader = start();
    group.calls.sleep(3 * OneGroup.SECOND);
    fill(leader);
    StorageNode node = Objects.requireNonNull(leader.storage());
    group.calls.await(() -> node.peers().status(node.self()).disks().full());
    assertThat(group.put(leader, 1).isOk()).isFalse();
    group.calls.sleep(RESIGN_NANOS);
    assertThat(group.leader()).isNotNull().isNotSameAs(leader);
    OneGroup.assertOk(group.put(leader, 1));
    OneGroup.assertOk(group.get(leader, 0));
    empty(leader);
    group.calls.await(group.agreement::isQuiescent);
    group.agreement.check();
  }

  @Test
  void anIdleLeaderWhoseDiskIsFullResignsWithoutAWrite() {
    ZonedNode leader = start();
    group.calls.sleep(3 * OneGroup.SECOND);
    fill(leader);
    group.calls.sleep(OneGroup.SECOND + ZonedRegion.leaseNanos() + RESIGN_NANOS);
    assertThat(group.leader()).isNotNull().isNotSameAs(leader);
    OneGroup.assertOk(group.put(leader, 1));
  }

  @Test
  void leaderServesReadsAndExplainsRejectionsWhenAllDisksAreFull() {
    ZonedNode leader = start();
    group.region.nodes().forEach(FullDisksTest::fill);
    assertRejectsWrites(leader, "disk is full");
    group.region.nodes().forEach(FullDisksTest::empty);
    assertRecovered();
  }

  @Test
  void leaderWithFreeSpaceStaysWhileFollowerDisksAreFull() {
    ZonedNode leader = start();
    List<ZonedNode> others = group.region.nodes().stream().filter(node -> node != leader).toList();
    others.forEach(FullDisksTest::fill);
    assertRejectsWrites(leader, "disks of too many members are full");
    others.forEach(FullDisksTest::empty);
    assertRecovered();
  }

  private void assertRejectsWrites(ZonedNode leader, String reason) {
    // Writes in flight when the disks fill up stay pending and do not make the leader resign.
    group.region.nodes().forEach(node -> group.put(node, 1));
    long deadline = group.simulator.nowNanos() + RESIGN_NANOS;
    while (group.simulator.nowNanos() < deadline) {
      // Only writes make the leader check its deadlines.
      group.put(leader, 1);
      group.calls.sleep(POLL_NANOS);
      assertThat(group.leader())
          .as("the leader stays, since it might not be re-elected")
          .isSameAs(leader);
    }
    for (ZonedNode node : group.region.nodes()) {
      ClientResponse rejected = group.put(node, 2);
      assertThat(rejected.isOk()).isFalse();
      assertThat(rejected.toString()).contains(reason);
      OneGroup.assertOk(group.get(node, 0));
    }
    assertThat(group.leader()).isSameAs(leader);
  }

  private void assertRecovered() {
    group.calls.sleep(ZonedRegion.leaseNanos());
    group.region.nodes().forEach(node -> OneGroup.assertOk(group.put(node, 3)));
    group.calls.await(group.agreement::isQuiescent);
    group.agreement.check();
  }
}
