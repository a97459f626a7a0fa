package dev.evenkeel.engine.rpc;

import static dev.evenkeel.engine.rpc.TestNode.failed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests relaying when nodes 1 and 2 cannot reach each other but both can reach node 3.
class RelayTest {
  private static final long SECOND = 1_000_000_000;
  private static final long ONE = NodeIdentity.of(1, 1);
  private static final long TWO = NodeIdentity.of(2, 2);
  private static final long THREE = NodeIdentity.of(3, 3);

  private final SimulatedWorld world = new SimulatedWorld(7);
  private final TestNode one;
  private TestNode two;
  private TestNode three;

  RelayTest() throws IOException {
    one = TestNode.start(world, ONE);
    two = TestNode.start(world, TWO);
    three = TestNode.start(world, THREE);
    world.advance(5 * SECOND);
  }

  private void cut(int from, int to) {
    world.network.wire(from, to).cut(true);
  }

  private void cutBothWays(int a, int b) {
    cut(a, b);
    cut(b, a);
  }

  private void awaitTunnel() {
    world.await(
        () -> one.messenger.relayed().contains(TWO) && two.messenger.relayed().contains(ONE));
  }

  private TestNode restart(int number, Hello hello) throws IOException {
    world.node(number).kill();
    return TestNode.start(
        world, world.messenger(world.start(world.node(number)), RpcLimits.DEFAULT, hello));
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true"})
  void trafficFlowsInOrderWithinFourSecondsOfACut(boolean forward, boolean back) throws Exception {
    world.network.wire(1, 2).cut(forward);
    world.network.wire(2, 1).cut(back);
    world.advance(4 * SECOND);
    LongStream.range(0, 100).forEach(number -> one.send(two, number));
    assertThat(two.call(one, Note.of(7)).await()).isEqualTo(new Responded<>(Note.of(8)));
    world.advance(60 * SECOND);
    assertThat(two.numbers()).isEqualTo(LongStream.range(0, 100).boxed().toList());
    assertThat(world.count(RpcMetrics.CONNECTED_THROUGH_RELAY)).as("one tunnel").isEqualTo(2);
    assertThat(three.received).isEmpty();
  }

  @Test
  void relayedPeerIsStillReportedAsUnreachable() {
    cutBothWays(1, 2);
    awaitTunnel();
    assertThat(one.messenger.connected()).containsExactly(TWO, THREE);
    assertThat(one.messenger.unreachablePeers())
        .singleElement()
        .satisfies(
            unreachable -> assertThat(unreachable.cause().message()).endsWith("through node 3"));
  }

  @Test
  void aCallInFlightAtTheCutIsLostAndNotSentAgain() throws Exception {
    cut(2, 1);
    assertThat(one.call(two, Note.of(1)).await()).isEqualTo(failed(Reason.LOST));
    awaitTunnel();
    world.advance(10 * SECOND);
    assertThat(two.numbers()).containsExactly(1L);
  }

  @Test
  void theDirectLinkReturnsWithoutFailingACall() throws Exception {
    cutBothWays(1, 2);
    awaitTunnel();
    two.holds = true;
    world.network.heal();
    TestNode.Outcomes call = one.call(two, Note.of(1));
    world.await(() ->
        one.messenger.unreachablePeers().isEmpty() && two.messenger.unreachablePeers().isEmpty());
    assertThat(two.numbers()).containsExactly(1L);
    two.held.forEach(Runnable::run);
    assertThat(call.await()).isEqualTo(new Responded<>(Note.of(2)));
    world.advance(10 * SECOND);
    assertThat(one.messenger.connected()).containsExactly(TWO, THREE);
    assertThat(one.messenger.relayed()).isEmpty();
  }

  @Test
  void aFlappingLinkIsUsedLessAndLess() {
    int flaps = 0;
    for (long end = world.simulator.nowNanos() + 200 * SECOND;
        world.simulator.nowNanos() < end;
        flaps++) {
      cutBothWays(1, 2);
      awaitTunnel();
      world.network.heal();
      world.await(() -> one.messenger.relayed().isEmpty() && two.messenger.relayed().isEmpty());
    }
    assertThat(flaps).isLessThan(10);
  }

  @Test
  void aNodeThatStartsDuringTheCutIsReached() throws Exception {
    cutBothWays(1, 2);
    awaitTunnel();
    two = TestNode.start(world, TWO);
    awaitTunnel();
    assertThat(two.call(one, Note.of(1)).await()).isEqualTo(new Responded<>(Note.of(2)));
  }

  @Test
  void anotherRelayTakesOverWhenTheFirstIsCutOff() throws Exception {
    cutBothWays(1, 2);
    awaitTunnel();
    TestNode four = TestNode.start(world, NodeIdentity.of(4, 4));
    four.awaitPeers(one, two);
    cutBothWays(2, 3);
    world.advance(8 * SECOND);
    assertThat(one.call(two, Note.of(1)).await()).isEqualTo(new Responded<>(Note.of(2)));
  }

  @Test
  void noTunnelRunsOverAnotherTunnel() throws Exception {
    TestNode four = TestNode.start(world, NodeIdentity.of(4, 4));
    four.awaitPeers(one, two, three);
    // Only the chain of links 1-3, 3-4 and 4-2 remains.
    cutBothWays(1, 2);
    cutBothWays(1, 4);
    cutBothWays(2, 3);
    world.advance(30 * SECOND);
    assertThat(one.messenger.connected()).containsExactly(THREE, four.id());
  }

  @Test
  void theHandshakeRejectsAnOldCopyThroughATunnel() throws Exception {
    two = restart(2, Hellos.of("here", TWO, 5, 50));
    two.awaitPeers(one);
    three = TestNode.start(world, THREE);
    cutBothWays(1, 2);
    // The relay has restarted and cannot know that this is an old copy.
    two = restart(2, Hellos.of("here", TWO, 4, 40));
    world.advance(20 * SECOND);
    assertThat(three.messenger.connected()).contains(ONE, TWO);
    assertThat(one.messenger.connected()).containsExactly(THREE);
    assertThat(two.rejections)
        .anyMatch(each -> each.reason() == HandshakeRejection.Reason.STALE_START_COUNT);
  }

  @Test
  void theLargestMessageFitsThroughATunnel() throws Exception {
    cutBothWays(1, 2);
    awaitTunnel();
    CallOutcome<Note> outcome = failed(Reason.REQUEST_TOO_LARGE);
    int padding = Network.FRAME_BYTES_MAX - 50;
    for (; outcome.equals(failed(Reason.REQUEST_TOO_LARGE)); padding--) {
      outcome = one.call(two, new Note(1, padding)).await();
    }
    assertThat(outcome).isInstanceOf(Responded.class);
    MessageOutput frame = Frame.begin();
    new Note.Codec().encode(new Note(1, padding + 1), frame);
    RelayFrame wrapped =
        new RelayFrame(-1, RelayFrame.Step.DATA, true, NodeIdentity.NODES_MAX - 1, frame.buffer());
    assertThat(wrapped.encode().remaining()).isLessThanOrEqualTo(Network.FRAME_BYTES_MAX);
  }
}
