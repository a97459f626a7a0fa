package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.evenkeel.engine.rpc.ClusterIdentity.Stage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the handshake keeps clusters apart, and how a new process joins one.
class ClusterIdentityTest {
  private static final long SETTLE_NANOS = 10_000_000_000L;
  private static final ClusterIdentity RED = new ClusterIdentity(Stage.MEMBER, "red", 6);
  private static final ClusterIdentity BLUE = new ClusterIdentity(Stage.MEMBER, "blue", 6);

  private final SimulatedWorld world = new SimulatedWorld(7);
  private final List<ClusterIdentity> saved = new ArrayList<>();

  private record Started(TestNode node, Affiliation affiliation) {
    List<String> rejections() {
      return node.rejections.stream().map(HandshakeRejection::message).distinct().toList();
    }

    List<Integer> peers() {
      return node.messenger.connected().stream().map(NodeIdentity::node).toList();
    }
  }

  @Test
  void twoClustersRejectEachOther() throws IOException {
    Started one = start(1, RED, 7, false);
    Started two = start(2, BLUE, 7, false);
    boolean[] isClaimed = new boolean[1];
    one.affiliation.onClaimed(() -> isClaimed[0] = true);
    world.advance(SETTLE_NANOS);
    assertThat(one.peers()).isEmpty();
    assertThat(two.rejections())
        .isNotEmpty()
        .allSatisfy(message -> assertThat(message).contains("cluster red", "cluster blue"));
    assertThat(isClaimed[0]).isTrue();
    assertThat(saved).isEmpty();
  }

  @Test
  void aNewNodeJoinsOnlyOneOfTwoClusters() throws IOException {
    Started fresh = start(1, ClusterIdentity.NEW, 7, false);
    start(2, RED, 7, false);
    start(3, BLUE, 7, false);
    world.advance(SETTLE_NANOS);
    assertThat(saved).containsExactly(fresh.affiliation.identity()).isSubsetOf(RED, BLUE);
    assertThat(fresh.peers()).containsExactly(saved.contains(RED) ? 2 : 3);
  }

  @Test
  void aRouterNeverMakesANewNodeJoin() throws IOException {
    Started fresh = start(1, ClusterIdentity.NEW, 7, false);
    Started router = start(4, RED, 7, true);
    world.advance(SETTLE_NANOS);
    assertThat(fresh.affiliation.identity()).isEqualTo(ClusterIdentity.NEW);
    assertThat(router.rejections()).singleElement().asString().contains("has not joined");
  }

  @Test
  void connectedNewNodesLearnTheIdWhenOneOfThemBootstraps() throws IOException {
    Started founder = start(1, ClusterIdentity.NEW, 7, false);
    Started other = start(2, ClusterIdentity.NEW, 7, false);
    Started router = start(4, ClusterIdentity.NEW, 7, true);
    world.advance(SETTLE_NANOS);
    ClusterIdentity cluster = new ClusterIdentity(Stage.BOOTSTRAPPING, "red", 6);
    founder.affiliation.join(cluster);
    assertThat(founder.peers()).isEmpty();
    world.advance(SETTLE_NANOS);
    assertThat(founder.peers()).containsExactly(2, 4);
    assertThat(other.affiliation.identity()).isEqualTo(cluster);
    assertThat(router.affiliation.identity()).isEqualTo(cluster);
  }

  @Test
  void requiringAVersionDisconnectsOnlyOlderPeers() throws IOException {
    Started one = start(1, new ClusterIdentity(Stage.MEMBER, "red", 6), 7, false);
    start(2, new ClusterIdentity(Stage.MEMBER, "red", 6), 7, false);
    Started older = start(3, new ClusterIdentity(Stage.MEMBER, "red", 6), 6, false);
    world.advance(SETTLE_NANOS);
    assertThat(one.peers()).containsExactly(2, 3);
    one.affiliation.require(7);
    assertThat(one.peers()).containsExactly(2);
    world.advance(SETTLE_NANOS);
    assertThat(one.peers()).containsExactly(2);
    assertThat(older.rejections()).anyMatch(message -> message.contains("cluster version 7"));
  }

  @Test
  void aRouterOfAnOldReleaseDoesNotStopANewNode() throws IOException {
    Started fresh = start(1, ClusterIdentity.NEW, 7, false);
    start(2, ClusterIdentity.UNIDENTIFIED, 2, true);
    world.advance(SETTLE_NANOS);

    assertThat(fresh.peers()).isEmpty();
    assertThat(fresh.node.rejections)
        .isNotEmpty()
        .noneMatch(HandshakeRejection::isBesideOldVersion);
  }

  @Test
  void aNodeThatMissedTheMigrationMarksItsDirectoryWhenItConnects() throws IOException {
    Started late = start(1, new ClusterIdentity(Stage.MEMBER, "red", 4), 7, false);
    start(2, RED, 7, false);
    world.advance(SETTLE_NANOS);

    assertThat(late.peers()).containsExactly(2);
    assertThat(saved).containsExactly(RED);
  }

  @Test
  void aFinalizedClusterRejectsDataWithoutAnId() throws IOException {
    Started member = start(1, RED.requiring(7), 7, false);
    Started foreign = start(2, ClusterIdentity.UNIDENTIFIED, 7, false);
    world.advance(SETTLE_NANOS);
    assertThat(member.peers()).isEmpty();
    assertThat(foreign.rejections()).anyMatch(message -> message.contains("without a cluster ID"));
  }

  @Test
  void aRouterCannotTakeTheNumberOfAStorageNode() throws IOException {
    Started member = start(1, RED, 7, false);
    Started router = start(2, RED, 7, true);
    world.advance(SETTLE_NANOS);
    assertThat(member.peers()).isEmpty();
    assertThat(router.rejections()).anyMatch(message -> message.contains("of a storage node"));
  }

  @Test
  void theIdOfAMemberNeverChanges() {
    Affiliation affiliation = new Affiliation(RED, 3, saved::add);
    assertThat(affiliation.join(BLUE)).isFalse();
    assertThatIOException().isThrownBy(() -> affiliation.confirm("blue"));
    assertThat(affiliation.identity()).isEqualTo(RED);
  }

  private Started start(int number, ClusterIdentity cluster, int versionMax, boolean isRouter)
      throws IOException {
    Affiliation affiliation = new Affiliation(cluster, versionMax, saved::add);
    NetworkMessenger<Note> messenger =
        new NetworkMessenger<>(
            world.start(world.node(number)),
            world.telemetry,
            new Note.Codec(),
            RpcLimits.DEFAULT,
            new Hello.Sender("here", NodeIdentity.of(number, number), 1, number, isRouter),
            affiliation);
    return new Started(TestNode.start(world, messenger), affiliation);
  }
}
