package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests rule R5: a node that has lost its disk gets a new identity and does not inherit its old
/// group memberships.
@ExtendWith(Silence.class)
@Tag("extended")
class LostDiskTest {
  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);

  private static long identity(ZonedNode node) {
    return Objects.requireNonNull(node.storage()).self();
  }

  /// One member is the leader, one is isolated, and one has lost its disk and so has no vote.
  /// Without a quorum, the group cannot commit, keep a leader, or even re-add the wiped node.
  @Test
  void nodeWithALostDiskDoesNotVoteUnderItsOldIdentity() {
    group.start(1);
    ZonedNode leader = Objects.requireNonNull(group.leader());
    List<ZonedNode> others = group.region.nodes().stream().filter(node -> node != leader).toList();
    ZonedNode cutOff = others.getFirst();
    ZonedNode lost = others.getLast();
    long former = identity(lost);
    group.region.network().isolate(cutOff.number());
    lost.loseDisk();
    group.calls.await(() -> lost.storage() != null);
    long now = identity(lost);
    assertThat(NodeIdentity.node(now)).isEqualTo(NodeIdentity.node(former));
    assertThat(now).isNotEqualTo(former);
    group.calls.await(
        () -> Objects.requireNonNull(leader.storage()).messenger().connected().contains(now));

    group.calls.sleep(10 * ZonedRegion.leaseNanos());
    assertThat(group.leader()).isNull();
    assertThat(group.put(leader, 2).isOk()).as("a write stored on only one of two disks").isFalse();

    group.region.network().heal();
    group.calls.await(() -> group.leader() != null && group.agreement.isQuiescent());
    ZonedNode next = Objects.requireNonNull(group.leader());
    StorageReplica replica =
        Objects.requireNonNull(Objects.requireNonNull(next.storage()).replica(OneGroup.GROUP));
    assertThat(replica.configuration().contains(now)).isTrue();
    assertThat(replica.configuration().contains(former)).isFalse();
    assertThat(group.get(next, 1).body()).contains("\"1\"");
  }
}
