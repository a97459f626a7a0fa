package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests replicas that have been removed from their group. Such a replica holds stale data until it
/// is deleted.
@ExtendWith(Silence.class)
@Tag("extended")
class FormerMemberTest {
  private static final long GROUP = 2;

  private final Simulator simulator = new Simulator(1).limitWaits(30 * SECOND);
  private final ZonedRegion region = new ZonedRegion(simulator, 4);

  private static @Nullable StorageReplica replica(ZonedNode node) {
    StorageNode storage = node.storage();
    return storage == null ? null : storage.replica(GROUP);
  }

  private @Nullable ZonedNode leader() {
    return region.leader(GROUP);
  }

  private boolean isMember(long identity) {
    ZonedNode leader = leader();
    StorageReplica replica = leader == null ? null : replica(leader);
    return replica == null || replica.configuration().contains(identity);
  }

  /// Starts the region, creates a table and returns the two followers of its group.
  private List<ZonedNode> followers() {
    region.start();
    simulator.await(region::serves);
    region.call("CreateTable", Session.creation(Session.TABLE), _ -> {});
    simulator.await(() ->
        leader() != null
            && region.nodes().stream().filter(node -> replica(node) != null).count() == 3);
    ZonedNode leader = leader();
    return region.nodes().stream().filter(node -> replica(node) != null && node != leader).toList();
  }

  private ZonedNode spare() {
    return region.nodes().stream().filter(node -> replica(node) == null).findFirst().orElseThrow();
  }

  private static void dropProtocolMessages(ZonedNode node) {
    node.whenReceived(message ->
        message instanceof ReplicaMessage.Protocol(long group, _) && group == GROUP
            ? new ReplicaMessage.Flush()
            : message);
  }

  private static StorageNode storage(ZonedNode node) {
    return Objects.requireNonNull(node.storage());
  }

  @Test
  void nodeResignsItsBallotInAGroupOfWhichItHasNoReplica() {
    ZonedNode member = followers().getFirst();
    long absent = storage(spare()).self();
    Ballot ballot = new Ballot(9, absent);
    List<NodeMessage> received = new ArrayList<>();
    member.whenReceived(message -> {
      received.add(message);
      return message;
    });
    storage(member)
        .messenger()
        .send(absent, new ReplicaMessage.Protocol(GROUP, new Message.LeaderProbe(ballot)));
    simulator.sleep(SECOND);
    assertThat(received)
        .as("the response to the probe")
        .contains(new ReplicaMessage.Protocol(GROUP, new Message.Resign(ballot, 0)));
  }

  @Test
  void readsAvoidAReplicaKnownToBeRemoved() {
    ZonedNode former = followers().getFirst();
    StorageNode storage = storage(former);
    RegionReplicas seen = new RegionReplicas(new LocalNodes(List.of(storage)));
    assertThat(seen.nodes(GROUP, false)).startsWith(storage.self());

    region.network().isolate(former.number());
    simulator.await(() -> !isMember(storage.self()));
    region.network().heal();
    simulator.await(() -> {
      Route route = storage.routes().find(GROUP);
      return route != null && !route.configuration().contains(storage.self());
    });
    assertThat(replica(former)).as("it is still there").isNotNull();
    assertThat(seen.nodes(GROUP, false)).doesNotContain(storage.self()).isNotEmpty();
  }

  /// The replica still considers itself a member and its leader's node is healthy, so nothing
  /// prompts it to check.
  @Test
  void replicaThatMissedItsRemovalIsStillDeleted() {
    ZonedNode former = followers().getFirst();
    long identity = storage(former).self();
    ZonedNode spare = spare();
    StorageNode leader = storage(Objects.requireNonNull(leader()));
    simulator.await(() -> leader.peers().stable().size() == 4);
    dropProtocolMessages(former);

    leader
        .peers()
        .requestMove(
            leader.self(), new PlacementMessage.Move(GROUP, 0, identity, storage(spare).self()));
    simulator.await(() -> !isMember(identity));
    assertThat(Objects.requireNonNull(replica(former)).configuration().contains(identity)).isTrue();

    simulator.await(() -> replica(former) == null, 70 * SECOND);
  }

  @Test
  void unfinishedReplacementIsDeletedWhenTheMemberReturns() {
    ZonedNode member = followers().getFirst();
    ZonedNode spare = spare();
    StorageNode leader = storage(Objects.requireNonNull(leader()));
    dropProtocolMessages(spare);
    region.network().isolate(member.number());
    simulator.await(() -> replica(spare) != null);
    assertThat(leader.healer().inProgress()).contains(GROUP);

    region.network().heal();
    // While the leader outbids the returning member, it has no lease and lists no groups.
    simulator.await(() -> leader() != null && !leader.healer().underReplicated().contains(GROUP));
    spare.whenReceived(message -> message);

    simulator.await(() -> replica(spare) == null, 70 * SECOND);
    assertThat(isMember(storage(member).self())).isTrue();
    assertThat(leader.healer().inProgress()).doesNotContain(GROUP);
  }

  /// A member that has lost its leader reaches only a removed replica, which keeps campaigning.
  @Test
  void ballotOfARemovedReplicaDoesNotBlockTheGroup() {
    ReplicasAgree agreement = new ReplicasAgree(region);
    List<ZonedNode> followers = followers();
    ZonedNode former = followers.getFirst();
    ZonedNode other = followers.getLast();
    long identity = storage(former).self();
    region.network().isolate(former.number());
    simulator.await(() -> !isMember(identity) && agreement.isQuiescent());
    Configuration configuration =
        Objects.requireNonNull(replica(Objects.requireNonNull(leader()))).configuration();

    region.network().isolate(other.number());
    region.network().wire(former.number(), other.number()).cut(false);
    region.network().wire(other.number(), former.number()).cut(false);
    String bound = " of " + NodeIdentity.text(identity);
    long end = simulator.nowNanos() + 5 * SECOND;
    simulator.await(
        () -> String.valueOf(replica(other)).contains(bound) || simulator.nowNanos() > end);
    assertThat(replica(former)).asString().contains(bound);
    assertThat(replica(other)).asString().doesNotContain(bound);
    storage(other).messenger().send(identity, new PlacementMessage.NotMember(GROUP, configuration));
    simulator.await(() -> replica(former) == null);
    region.network().heal();
    simulator.await(agreement::isQuiescent);
  }
}
