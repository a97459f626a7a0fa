package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.engine.rpc.HandshakeRejection.Reason;
import dev.evenkeel.platform.environment.Environment;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which peers the handshake rejects, and that both sides learn the reason.
class HandshakeTest {
  private static final long ONE = NodeIdentity.of(1, 0xaa);
  private static final long TWO = NodeIdentity.of(2, 0xbb);

  private final SimulatedWorld world = new SimulatedWorld(7);

  @Test
  void rejectsOtherRegion() throws IOException {
    TestNode one = start(1, hello("here", ONE, 1, 1));
    TestNode two = start(2, hello("there", TWO, 1, 2));
    assertBothReport(
        one,
        two,
        Reason.OTHER_REGION,
        "node 2-0000000000bb",
        "to region 'there'",
        "node 1-0000000000aa",
        "to region 'here'");
  }

  @Test
  void rejectsPeerWithoutCommonVersion() throws IOException {
    TestNode one = start(1, Hellos.ofRelease(ONE, 1, 1, 98, 99));
    TestNode two = start(2, hello("here", TWO, 1, 2));
    assertBothReport(
        one,
        two,
        Reason.UNKNOWN_VERSION,
        "cluster versions 98 to 99",
        "cluster versions 2 to " + Feature.NEWEST);
  }

  /// The last case is the previous release, in a cluster that was not finalized.
  @ParameterizedTest
  @CsvSource({"1, 2, 2", "2, 2, 4", "1, 5, 5", "2, 5, 6"})
  void doesNotStartBesideAnOlderClusterVersion(int oldNode, int min, int max) throws IOException {
    long[] identities = {ONE, TWO};
    TestNode old = start(oldNode, Hellos.ofRelease(identities[oldNode - 1], 1, 1, min, max));
    TestNode current =
        start(3 - oldNode, Hellos.ofRelease(identities[2 - oldNode], 1, 2, min, Feature.NEWEST));

    world.await(() -> current.rejections.stream().anyMatch(HandshakeRejection::isBesideOldVersion));

    assertBothReport(old, current, Reason.OLD_VERSION, "run 'evenkeel upgrade finalize' first");
    assertThat(current.events).isEmpty();
  }

  @Test
  void originalRejectsClonedDirectory() throws IOException {
    TestNode one = start(1, hello("here", ONE, 4, 1));
    TestNode clone = start(2, hello("here", ONE, 4, 2));
    assertBothReport(
        one, clone, Reason.OWN_IDENTITY, "two processes run as node 1-0000000000aa", "copy");
  }

  @Test
  void thirdNodeRejectsClonedDirectory() throws IOException {
    TestNode three = start(3, hello("here", NodeIdentity.of(3, 0xcc), 1, 3));
    TestNode one = start(1, hello("here", ONE, 4, 1));
    world.await(() -> three.messenger.connected().contains(ONE));
    TestNode clone = start(4, hello("here", ONE, 4, 9));
    world.await(() -> !clone.rejections.isEmpty());
    assertThat(clone.rejections.getFirst().reason()).isIn(Reason.CLONED, Reason.OWN_IDENTITY);
    world.await(() -> reasons(three).contains(Reason.CLONED));
    assertThat(three.messenger.connected()).containsExactly(ONE);
    assertThat(one.messenger.connected()).containsExactly(three.id());
  }

  @Test
  void rejectsLowerStartCount() throws IOException {
    TestNode three = start(3, hello("here", NodeIdentity.of(3, 0xcc), 1, 3));
    TestNode one = start(1, hello("here", ONE, 5, 1));
    world.await(() -> three.messenger.connected().contains(ONE));
    one.close();
    world.await(() -> three.messenger.connected().isEmpty());
    world.node(1).kill();
    TestNode old = start(1, hello("here", ONE, 4, 2));
    world.await(() -> !old.rejections.isEmpty());
    assertBothReport(
        three,
        old,
        Reason.STALE_START_COUNT,
        "reports 4 starts, but 5 starts are known",
        "old copy");
  }

  @Test
  void rejectsLaterStartWhileEarlierProcessResponds() throws IOException {
    TestNode three = start(3, hello("here", NodeIdentity.of(3, 0xcc), 1, 3));
    TestNode one = start(1, hello("here", ONE, 5, 1));
    world.await(() -> three.messenger.connected().contains(ONE));
    // Start a copy of node 1's data directory with a higher start count.
    TestNode copy = start(4, hello("here", ONE, 6, 2));
    world.await(() -> reasons(three).contains(Reason.CLONED));
    world.advance(5 * Peer.SILENCE_MAX.toNanos());
    assertThat(three.events).containsExactly("+1");
    assertThat(one.messenger.connected()).containsExactly(three.id());
    assertThat(copy.messenger.connected()).isEmpty();
    assertThat(reasons(copy)).isNotEmpty().containsOnly(Reason.CLONED);
    assertThat(one.rejections)
        .noneMatch(rejection -> rejection.reason() == Reason.STALE_START_COUNT);
  }

  @Test
  void laterStartReplacesSilentProcess() throws IOException {
    TestNode three = start(3, hello("here", NodeIdentity.of(3, 0xcc), 1, 3));
    start(1, hello("here", ONE, 5, 1));
    world.await(() -> three.messenger.connected().contains(ONE));
    // After a power loss, the connection is not closed.
    world.node(1).crash();
    start(1, hello("here", ONE, 6, 2));
    long from = world.simulator.nowNanos();
    world.await(() -> three.events.size() == 3);
    assertThat(three.events).containsExactly("+1", "-1", "+1");
    assertThat(world.simulator.nowNanos() - from).isLessThan(2 * Peer.SILENCE_MAX.toNanos());
  }

  @Test
  void acceptsRestartOfKilledProcessImmediately() throws IOException {
    TestNode three = start(3, hello("here", NodeIdentity.of(3, 0xcc), 1, 3));
    start(1, hello("here", ONE, 5, 1));
    world.await(() -> three.messenger.connected().contains(ONE));
    world.node(1).kill();
    start(1, hello("here", ONE, 6, 2));
    world.await(() -> three.events.size() == 3);
    assertThat(three.events).containsExactly("+1", "-1", "+1");
    assertThat(three.rejections).isEmpty();
  }

  @Test
  void supportLapsesBeforeSilentProcessIsReplaced() {
    assertThat(Peer.SILENCE_MAX).isGreaterThanOrEqualTo(Options.DEFAULT.lease());
  }

  @Test
  void rejectsDuplicateNodeNumber() throws IOException {
    TestNode three = start(3, hello("here", NodeIdentity.of(3, 0xcc), 1, 3));
    start(1, hello("here", ONE, 1, 1));
    world.await(() -> three.messenger.connected().contains(ONE));
    TestNode duplicate = start(4, hello("here", NodeIdentity.of(1, 0xdd), 1, 4));
    world.await(() -> !duplicate.rejections.isEmpty());
    assertThat(duplicate.rejections.getFirst())
        .satisfies(rejection -> {
          assertThat(rejection.reason()).isEqualTo(Reason.NUMBER_TAKEN);
          assertThat(rejection.message()).contains("1-0000000000aa", "1-0000000000dd", "number");
        });
    assertThat(three.messenger.connected()).containsExactly(ONE);
  }

  @Test
  void rejectsAddressOfDifferentNode() throws IOException {
    TestNode one = start(1, hello("here", ONE, 1, 1));
    TestNode five = start(2, hello("here", NodeIdentity.of(5, 0xee), 1, 2));
    assertBothReport(
        one, five, Reason.OTHER_NODE, "address of node 2 leads to node 5-0000000000ee", "");
  }

  @Test
  void ignoresUnknownHelloFields() throws IOException {
    MessageOutput out = new MessageOutput();
    Hello hello = hello("here", ONE, 3, 4);
    hello.encode(out);
    out.text(99, "something new");
    assertThat(Hello.decode(MessageInput.of(out.toBytes()))).isEqualTo(hello);
  }

  /// Asserts that both nodes report the rejection, and that one of them received it from its peer.
  private void assertBothReport(TestNode a, TestNode b, Reason reason, String... words) {
    world.await(() -> reports(a, reason, words) && reports(b, reason, words));
    assertThat(a.messenger.connected()).isEmpty();
    assertThat(b.messenger.connected()).isEmpty();
    boolean byPeer =
        a.rejections.stream().anyMatch(HandshakeRejection::byPeer)
            || b.rejections.stream().anyMatch(HandshakeRejection::byPeer);
    assertThat(byPeer).isTrue();
  }

  private static boolean reports(TestNode node, Reason reason, String... words) {
    return node.rejections.stream()
        .filter(rejection -> rejection.reason() == reason)
        .anyMatch(rejection -> {
          assertThat(rejection.message()).contains(words);
          return true;
        });
  }

  private static List<Reason> reasons(TestNode node) {
    return node.rejections.stream().map(HandshakeRejection::reason).toList();
  }

  /// Starts a node at the given address, regardless of the node number in its identity.
  private TestNode start(int address, Hello hello) throws IOException {
    Environment environment = world.start(world.node(address));
    NetworkMessenger<Note> messenger = world.messenger(environment, RpcLimits.DEFAULT, hello);
    return TestNode.start(world, messenger);
  }

  private static Hello hello(String region, long identity, long startCount, long process) {
    return Hellos.of(region, identity, startCount, process);
  }
}
