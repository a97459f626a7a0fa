package dev.evenkeel.engine.rpc;

import static dev.evenkeel.engine.rpc.TestNode.failed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Node 3 has four network threads and two peers, so its link to node 1 has two keyed lanes.
class LanesTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int CONNECTIONS = 4;
  private static final int KEYS = 8;

  private SimulatedWorld world;
  private TestNode one;
  private TestNode three;

  private void start(long seed, RpcLimits limits) throws IOException {
    world = new SimulatedWorld(seed);
    one = TestNode.start(world, NodeIdentity.of(1, 1), limits);
    three = TestNode.start(world, NodeIdentity.of(3, 3));
    // Ends between two pings.
    world.advance(7 * SECOND / 2);
    assertThat(world.network.connections(1, 3)).hasSize(CONNECTIONS);
  }

  @BeforeEach
  void start() throws IOException {
    start(1, RpcLimits.DEFAULT);
  }

  private List<TestNode.Outcomes> callWithEveryKey() {
    return LongStream.range(MessageCodec.BULK, KEYS)
        .mapToObj(key -> one.call(three, Note.keyed(key, 0, 0)))
        .toList();
  }

  @Test
  void messagesWithOneKeyStayInOrder() throws IOException {
    for (int sequence = 0; sequence < 100; sequence++) {
      for (int key = 0; key < KEYS; key++) {
        one.messenger.send(three.id(), Note.keyed(key, sequence, 0));
      }
    }
    world.await(() -> three.received.size() == 100 * KEYS);
    LongStream.range(0, KEYS)
        .forEach(key ->
            assertThat(three.received.stream().filter(note -> note.key() == key).map(Note::number))
                .isSorted());
  }

  @Test
  void blockedLaneDelaysOnlyItsOwnKeys() throws IOException {
    List<Long> delayed = new ArrayList<>();
    for (int blocked = 0; blocked < CONNECTIONS; blocked++) {
      start();
      world.network.connections(1, 3).get(blocked).block();
      List<TestNode.Outcomes> calls = callWithEveryKey();
      world.advance(SECOND);
      delayed.add(calls.stream().filter(TestNode.Outcomes::isEmpty).count());
    }
    assertThat(delayed).containsExactlyInAnyOrder(1L, 1L, 3L, 5L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void silentLaneIsReplaced(int blocked) throws Exception {
    world.network.connections(1, 3).get(blocked).block();
    List<TestNode.Outcomes> calls = callWithEveryKey();
    world.advance(10 * SECOND);
    assertThat(calls).allMatch(call -> call.count() == 1);
    assertThat(calls).anyMatch(call -> call.first().equals(failed(Reason.LOST)));
    assertThat(one.events).containsExactly("+3", "-3", "+3");
    for (TestNode.Outcomes call : callWithEveryKey()) {
      assertThat(call.await()).isInstanceOf(Responded.class);
    }
  }

  @Test
  void laneThatNeverJoinsIsOpenedAgain() throws IOException {
    world = new SimulatedWorld(1);
    one = TestNode.start(world, NodeIdentity.of(1, 1));
    three = TestNode.start(world, NodeIdentity.of(3, 3));
    world.await(() -> one.events.contains("+3") && world.network.connections(1, 3).size() > 1);
    world.network.connections(1, 3).getLast().block();
    world.network.connections(3, 1).getLast().block();
    world.advance(10 * SECOND);
    assertThat(one.events).containsExactly("+3");
    assertThat(world.count(RpcMetrics.LANE_OPENED))
        .as("both ends")
        .isEqualTo(2 * (CONNECTIONS - 1));
  }

  @Test
  void brokenLaneFailsTheCallsOfAllLanesAndReconnects() throws IOException {
    three.holds = true;
    List<TestNode.Outcomes> calls = callWithEveryKey();
    world.await(() -> three.held.size() == calls.size());
    world.network.connections(1, 3).getLast().reset("connection reset");
    world.advance(3 * SECOND);
    assertThat(calls).allMatch(call -> call.first().equals(failed(Reason.LOST)));
    assertThat(world.network.connections(1, 3)).hasSize(CONNECTIONS);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void everythingSentBeforeAShutdownArrives(long seed) throws Exception {
    start(seed, RpcLimits.DEFAULT);
    three.holds = true;
    List<TestNode.Outcomes> calls = callWithEveryKey();
    world.await(() -> three.held.size() == calls.size());
    world.network.wire(3, 1).delay(0, SECOND / 20);
    three.held.forEach(Runnable::run);
    three.send(one, 7);
    three.close();
    world.await(() -> one.events.contains("-3"));
    assertThat(calls).map(TestNode.Outcomes::first).hasOnlyElementsOfType(Responded.class);
    assertThat(one.numbers()).containsExactly(7L);
  }

  @Test
  void lanesShareTheLimitOnCalls() throws IOException {
    start(1, new RpcLimits(3, 1 << 20, 100));
    three.holds = true;
    assertThat(callWithEveryKey()).filteredOn(TestNode.Outcomes::isEmpty).hasSize(3);
  }

  @Test
  void lanesShareTheLimitOnQueuedBytes() throws IOException {
    for (int i = 0; i < 64; i++) {
      one.messenger.send(three.id(), Note.keyed(i, 0, 1 << 20));
    }
    one.send(three, 7);
    world.advance(SECOND);
    assertThat(three.numbers()).hasSizeBetween(14, 17).contains(7L);
  }

  @Test
  void connectionWithAnotherTokenCannotJoin() throws IOException {
    List<String> events = new ArrayList<>();
    world
        .start(world.node(2))
        .network()
        .connect(
            3,
            new Network.ConnectionListener() {
              @Override
              public void opened(Network.Connection connection) {
                connection.send(new LaneOffer.Join(1, 12_345, 1).encode());
              }

              @Override
              public void frame(ByteBuffer frame) {
                events.add("frame");
              }

              @Override
              public void closed(@Nullable IOException reason) {
                events.add("closed");
              }
            });
    world.advance(SECOND);
    assertThat(events).containsExactly("closed");
    assertThat(three.events).containsExactly("+1");
  }
}
