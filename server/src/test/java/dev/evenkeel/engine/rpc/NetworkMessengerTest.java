package dev.evenkeel.engine.rpc;

import static dev.evenkeel.engine.rpc.TestNode.failed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the network messenger under faults in the simulated network.
class NetworkMessengerTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long ONE = NodeIdentity.of(1, 1);
  private static final long TWO = NodeIdentity.of(2, 2);

  private final SimulatedWorld world = new SimulatedWorld(3);

  @Test
  void corruptFrameClosesConnectionAndIsCounted() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    world.network.wire(1, 2).corruption(1);
    TestNode.Outcomes call = one.call(two, new Note(1, 500));
    assertThat(call.await()).isEqualTo(failed(Reason.LOST));
    assertThat(two.received).isEmpty();
    assertThat(world.count(RpcMetrics.CORRUPT_FRAME)).isPositive();
    world.network.heal();
    one.awaitPeers(two);
    assertThat(one.call(two, Note.of(2)).await()).isEqualTo(new Responded<>(Note.of(3)));
  }

  @Test
  void undecodableMessageAffectsNoOthers() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    one.send(two, -1);
    assertThat(one.call(two, Note.of(-2)).await()).isEqualTo(failed(Reason.NOT_SENT));
    assertThat(one.call(two, Note.of(3)).await()).isEqualTo(new Responded<>(Note.of(4)));
    assertThat(world.count(RpcMetrics.UNREADABLE_MESSAGE)).isEqualTo(2);
    assertThat(one.events).containsExactly("+2");
  }

  @Test
  void undecodableResponseFailsCallAsLost() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    TestNode.Outcomes call = one.call(two, Note.of(Long.MAX_VALUE));
    world.await(() -> two.held.size() == 1);
    two.held.remove().run();
    assertThat(call.await()).isEqualTo(failed(Reason.LOST));
  }

  @Test
  void anOversizedMessageFailsOnlyItsOwnCall() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    Note large = new Note(1, Network.FRAME_BYTES_MAX);
    one.messenger.send(TWO, large);
    assertThat(one.call(two, large).await()).isEqualTo(failed(Reason.REQUEST_TOO_LARGE));
    assertThat(two.received).isEmpty();

    two.responsePadding = Network.FRAME_BYTES_MAX;
    assertThat(one.call(two, Note.of(1)).await()).isEqualTo(failed(Reason.RESPONSE_TOO_LARGE));

    two.responsePadding = 0;
    assertThat(one.call(two, Note.of(3)).await()).isEqualTo(new Responded<>(Note.of(4)));
    assertThat(one.events).containsExactly("+2");
  }

  @Test
  void reconnectsAfterBrokenConnection() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    TestNode.Outcomes call = one.call(two, Note.of(1));
    world.await(() -> two.held.size() == 1);
    world.network.breakConnections(1, 2);
    assertThat(call.await()).isEqualTo(failed(Reason.LOST));
    world.await(() -> one.events.size() == 3 && two.events.size() == 3);
    assertThat(one.events).containsExactly("+2", "-2", "+2");
    assertThat(two.events).containsExactly("+1", "-1", "+1");
  }

  @Test
  void disconnectsSilentPeer() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    world.network.isolate(2);
    long since = world.simulator.nowNanos();
    world.await(() -> one.events.contains("-2") && two.events.contains("-1"));
    assertThat(world.simulator.nowNanos() - since).isBetween(4 * SECOND, 8 * SECOND);
    assertThat(world.count(RpcMetrics.PEER_SILENT)).isPositive();
    world.network.heal();
    one.awaitPeers(two);
    two.awaitPeers(one);
  }

  @Test
  void receiverDetectsOneWayPartition() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    world.network.wire(1, 2).cut(true);
    two.send(one, 5);
    world.await(() -> one.numbers().equals(List.of(5L)));
    world.await(() -> two.events.contains("-1"));
    world.network.heal();
    world.await(() -> one.events.size() == 4 && two.events.size() == 3);
    assertThat(one.events).containsExactly("+2", "hears 2", "-2", "+2");
    assertThat(one.call(two, Note.of(1)).await()).isEqualTo(new Responded<>(Note.of(2)));
  }

  @Test
  void detectsPowerLossAndReconnects() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    one.awaitPeers(TestNode.start(world, TWO));
    world.node(2).crash();
    TestNode.Outcomes call = one.call(TWO, Note.of(1), Duration.ofSeconds(2));
    assertThat(call.await()).isEqualTo(failed(Reason.TIMED_OUT));
    world.await(() -> one.messenger.connected().isEmpty());
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    assertThat(one.call(two, Note.of(2)).await()).isEqualTo(new Responded<>(Note.of(3)));
    assertThat(call.count()).isEqualTo(1);
  }

  @Test
  void quietNodesStayConnected() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    world.advance(100 * SECOND);
    assertThat(one.events).containsExactly("+2");
    assertThat(two.events).containsExactly("+1");
  }

  @Test
  void dropsMessagesWhenSlowLinkIsFull() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    world.network.wire(1, 2).bandwidth(8 << 20);
    for (int i = 0; i < 40; i++) {
      one.messenger.send(TWO, new Note(i, 1 << 20));
    }
    assertThat(one.call(two, new Note(50, 1 << 20)).await()).isEqualTo(failed(Reason.OVERLOADED));
    world.await(() -> two.received.size() >= 14);
    world.advance(SECOND);
    assertThat(one.call(two, Note.of(51)).await()).isEqualTo(new Responded<>(Note.of(52)));
    assertThat(two.received.size()).isLessThan(20);
    assertThat(one.events).containsExactly("+2");
  }

  @Test
  void requestsInFlightAreBoundedInBytes() throws Exception {
    TestNode one = TestNode.start(world, ONE, new RpcLimits(100, 1_000, 100));
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    one.call(two, new Note(1, 600));
    assertThat(one.call(two, new Note(2, 600)).await()).isEqualTo(failed(Reason.OVERLOADED));
    world.await(() -> two.held.size() == 1);
    two.held.remove().run();
    two.holds = false;
    world.advance(SECOND);
    assertThat(one.call(two, new Note(3, 600)).await())
        .isEqualTo(new Responded<>(new Note(4, 600)));
  }

  @Test
  void receiverLimitsPendingRequests() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO, new RpcLimits(3, 1 << 20, 100));
    one.awaitPeers(two);
    two.holds = true;
    List<TestNode.Outcomes> calls = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      calls.add(one.call(two, Note.of(i)));
    }
    assertThat(calls.get(3).await()).isEqualTo(failed(Reason.OVERLOADED));
    assertThat(two.numbers()).containsExactly(0L, 1L, 2L);
    two.held.forEach(Runnable::run);
    assertThat(calls.get(2).await()).isEqualTo(new Responded<>(Note.of(3)));
  }

  @Test
  void manyDeadlinesShareFewTimers() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    List<TestNode.Outcomes> calls = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      calls.add(one.call(TWO, Note.of(i), Duration.ofMillis(500)));
    }
    world.await(() -> two.held.size() == 1_000);
    long steps = world.simulator.steps();
    world.await(() -> calls.stream().noneMatch(TestNode.Outcomes::isEmpty));
    assertThat(world.simulator.steps() - steps).isLessThan(100);
    assertThat(calls)
        .allSatisfy(call -> assertThat(call.await()).isEqualTo(failed(Reason.TIMED_OUT)));
  }

  @Test
  void aCloserDeadlineIsNotDelayedByALaterOne() throws IOException, InterruptedException {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    one.call(TWO, Note.of(1), Duration.ofSeconds(20));
    long since = world.simulator.nowNanos();
    one.call(TWO, Note.of(2), Duration.ofMillis(30)).await();
    assertThat(world.simulator.nowNanos() - since).isLessThan(SECOND / 10);
  }

  @Test
  void acceptsConnectionFromUnlistedNode() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode stranger = TestNode.start(world, NodeIdentity.of(9, 9));
    one.awaitPeers(stranger);
    assertThat(one.call(stranger, Note.of(1)).await()).isEqualTo(new Responded<>(Note.of(2)));
  }
}
