package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.OneGroup.GROUP;
import static dev.evenkeel.simulation.OneGroup.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.simulation.workload.Session;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Loses each kind of message on which an idle group depends, and tests that the group still
/// finishes its work.
@ExtendWith(Silence.class)
@Tag("extended")
class LostMessagesTest {
  private static final long NO_GROUP = 1_000_000;

  /// Longer than a round of reconciliation, so that its messages are lost too.
  private static final long LOSS_NANOS = 4 * SECOND;

  private final OneGroup group = new OneGroup(1, 4, 30 * SECOND);
  private final ZonedRegion region = group.region;
  private final NothingLeftOver leftOver = new NothingLeftOver(region);

  @BeforeEach
  void start() {
    // A scrub would write to the group's log, and so end its idleness.
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    group.start(1);
    leftOver.await();
  }

  @Test
  void groupElectsALeaderAfterALostResignation() {
    region.whenReceived(losing(protocol(Message.Resign.class)));

    deleteReplica(leader());

    assertRepaired("has no leader");
  }

  @Test
  void groupElectsALeaderAfterTheLostResignationOfAFailedReplica() {
    ZonedNode leader = leader();
    region.whenReceived(losing(protocol(Message.Resign.class)));

    replica(leader).step(_ -> replica(leader).fail("a test has stopped it"));

    assertRepaired("has no leader");
  }

  @Test
  void memberGetsANewReplicaAfterALostReportOfItsAbsence() {
    assertReplicaReturnsAfterLosing(PlacementMessage.NoSuchReplica.class);
  }

  @Test
  void memberGetsANewReplicaAfterALostRequestToOpenIt() {
    assertReplicaReturnsAfterLosing(PlacementMessage.Open.class);
  }

  private void assertReplicaReturnsAfterLosing(Class<? extends NodeMessage> kind) {
    // A node that has deleted its replica rejects one that starts at the first slot. After a move,
    // new replicas start later.
    move(follower());
    leftOver.await();
    ZonedNode member = follower();
    region.whenReceived(losing(kind::isInstance));
    deleteReplica(member);
    group.simulator.sleep(LOSS_NANOS);
    assertThat(storage(member).replica(GROUP)).isNull();

    region.heal();

    group.simulator.await("the member has a replica", group.agreement::isQuiescent);
  }

  /// The member's map stays as outdated as its replica, so a comparison of the two finds nothing.
  @Test
  void replicaIsDeletedAfterEveryNoticeOfItsRemovalWasLost() {
    ZonedNode former = follower();
    Predicate<NodeMessage> isRoute =
        message ->
            message instanceof RoutingMessage.RouteUpdate
                || message instanceof RoutingMessage.Compared;
    former.whenReceived(
        losing(
            isRoute.or(protocol(Message.class)).or(PlacementMessage.NotMember.class::isInstance)));
    move(former);
    group.simulator.sleep(LOSS_NANOS);
    assertThat(leftOver.problem()).contains("is not among the members");

    former.whenReceived(losing(isRoute));

    leftOver.await();
  }

  @Test
  void replicaIsDeletedAfterLostRequestsForPermission() {
    region.whenReceived(losing(PlacementMessage.MayRemoveReplica.class::isInstance));

    move(follower());

    assertRepaired("is not among the members");
  }

  @Test
  void logReplicaIsPromotedAfterItsReportsWereLost() {
    region.whenReceived(LostMessagesTest::withoutStoredSlot);

    move(follower());

    group.simulator.sleep(LOSS_NANOS);
    assertThat(replica(leader()).configuration().hasOnlyStorageReplicas()).isFalse();
    region.heal();
    leftOver.await();
  }

  @Test
  void splitParentIsDroppedAfterItsReportsWereLost() {
    region.whenReceived(LostMessagesTest::withoutStoredSlot);

    group.calls.ok("SplitPartition", "{'TableName':'%s','At':'8000'}".formatted(Session.TABLE));

    assertRepaired("is a split parent");
  }

  @Test
  void deletedGroupIsNotRevivedByALeaderThatMissedTheDeletion() {
    List<ZonedNode> followers = followers();
    ZonedNode leader = leader();
    for (ZonedNode follower : followers) {
      StorageNode storage = storage(follower);
      storage.environment().tasks().fork("drop", () -> storage.drop(GROUP));
    }

    group.simulator.sleep(3 * LOSS_NANOS);

    assertThat(followers).allMatch(each -> storage(each).replica(GROUP) == null, "has no replica");
    leader.whenReceived(losing(PlacementMessage.Drop.class::isInstance));
    group.calls.delete(Session.TABLE);
    leftOver.await();
  }

  @Test
  void groupOfADeletedTableEndsAfterLostRequestsToDropIt() {
    region.whenReceived(losing(PlacementMessage.Drop.class::isInstance));

    group.calls.delete(Session.TABLE);

    assertThat(leftOver.problem()).isNotEmpty();
    leftOver.await();
  }

  /// Checks that the problem lasts while messages are lost, and ends afterwards.
  private void assertRepaired(String problem) {
    group.simulator.sleep(LOSS_NANOS);
    assertThat(leftOver.problem()).contains(problem);
    region.heal();
    leftOver.await();
  }

  /// Replaces the selected messages with ones that have no effect.
  private static UnaryOperator<NodeMessage> losing(Predicate<NodeMessage> isLost) {
    return message ->
        !isLost.test(message)
            ? message
            : switch (message) {
              case PlacementMessage.Open _,
                  PlacementMessage.Drop _,
                  PlacementMessage.MayRemoveReplica _ ->
                  new PlacementMessage.MayRemoveReplica(NO_GROUP);
              default -> new PlacementMessage.NoSuchReplica(NO_GROUP);
            };
  }

  private static Predicate<NodeMessage> protocol(Class<? extends Message> kind) {
    return message ->
        message instanceof ReplicaMessage.Protocol(long id, Message inner)
            && id == GROUP
            && kind.isInstance(inner);
  }

  /// Keeps a member's votes, but loses its report of what its store holds.
  private static NodeMessage withoutStoredSlot(NodeMessage message) {
    return message instanceof ReplicaMessage.Protocol(long id, Message.Accepted it) && id == GROUP
        ? new ReplicaMessage.Protocol(
            id,
            new Message.Accepted(
                it.ballot(), it.upTo(), it.next(), it.gap(), it.chosen(), 0, it.epoch()))
        : message;
  }

  private void move(ZonedNode member) {
    StorageNode leader = storage(leader());
    StorageReplica replica = replica(leader());
    long from = storage(member).self();
    long spare =
        region.nodes().stream()
            .map(node -> storage(node).self())
            .filter(node -> !replica.configuration().contains(node))
            .findFirst()
            .orElseThrow();
    group.simulator.await(() -> leader.peers().stable().size() == 4);
    long generation = replica.configuration().generation();
    leader
        .peers()
        .requestMove(leader.self(), new PlacementMessage.Move(GROUP, generation, from, spare));
    group.simulator.await("the member is replaced", () -> !replica.configuration().contains(from));
  }

  private static void deleteReplica(ZonedNode node) {
    StorageNode storage = storage(node);
    StorageReplica replica = replica(node);
    storage.environment().tasks().fork("drop", () -> storage.drop(replica));
  }

  private ZonedNode leader() {
    return requireNonNull(group.leader());
  }

  private ZonedNode follower() {
    return followers().getFirst();
  }

  private List<ZonedNode> followers() {
    return region.nodes().stream()
        .filter(node -> node != leader() && storage(node).replica(GROUP) != null)
        .toList();
  }

  private static StorageNode storage(ZonedNode node) {
    return requireNonNull(node.storage());
  }

  private static StorageReplica replica(ZonedNode node) {
    return requireNonNull(storage(node).replica(GROUP));
  }
}
