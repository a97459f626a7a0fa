package dev.evenkeel.engine.rpc;

import static dev.evenkeel.engine.rpc.TestNode.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The behavior that every messenger must have.
abstract class MessengerContract {
  private static final long ONE = NodeIdentity.of(1, 11);
  private static final long TWO = NodeIdentity.of(2, 22);
  private static final long OTHER_TWO = NodeIdentity.of(2, 23);

  private MessengerWorld world;

  abstract MessengerWorld open() throws Exception;

  @BeforeEach
  final void openWorld() throws Exception {
    world = open();
  }

  @AfterEach
  final void closeWorld() {
    world.close();
  }

  @Test
  final void deliversMessagesInSendOrder() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    for (int i = 0; i < 1_000; i++) {
      if (i % 3 == 0) {
        one.call(two, Note.of(i));
      } else {
        one.send(two, i);
      }
    }
    world.await(() -> two.received.size() == 1_000);
    assertThat(two.numbers()).isEqualTo(LongStream.range(0, 1_000).boxed().toList());
  }

  @Test
  final void matchesResponsesToCalls() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    List<TestNode.Outcomes> calls = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      calls.add(one.call(two, Note.of(i * 10L)));
    }
    world.await(() -> two.held.size() == 10);
    List<Runnable> responses = new ArrayList<>(two.held);
    responses.reversed().forEach(Runnable::run);
    for (int i = 0; i < 10; i++) {
      assertThat(calls.get(i).await()).isEqualTo(new Responded<>(Note.of(i * 10L + 1)));
    }
  }

  @Test
  final void bothSidesCallEachOther() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.awaitPeers(one);
    TestNode.Outcomes outbound = one.call(two, Note.of(5));
    TestNode.Outcomes back = two.call(one, Note.of(7));
    assertThat(outbound.await()).isEqualTo(new Responded<>(Note.of(6)));
    assertThat(back.await()).isEqualTo(new Responded<>(Note.of(8)));
  }

  @Test
  final void deliversLargeMessageIntact() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    Note large = new Note(1, 3 << 20);
    assertThat(one.call(two, large).await()).isEqualTo(new Responded<>(new Note(2, 3 << 20)));
  }

  @Test
  final void callsWithEveryLaneKeyGetTheirOwnResponses() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    for (int i = 0; i < 500; i++) {
      long key = MessageCodec.BULK + i % 10;
      assertThat(one.call(two, Note.keyed(key, i, 0)).await())
          .isEqualTo(new Responded<>(Note.keyed(key, i + 1, 0)));
    }
  }

  @Test
  final void sendsNothingToUnreachableNode() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    one.messenger.send(TWO, Note.of(1));
    assertThat(one.call(TWO, Note.of(2), TestNode.LONG).await()).isEqualTo(failed(Reason.NOT_SENT));
    assertThat(one.messenger.connected()).isEmpty();
  }

  @Test
  final void sendsNothingToOtherIncarnation() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    one.messenger.send(OTHER_TWO, Note.of(1));
    assertThat(one.call(OTHER_TWO, Note.of(2), TestNode.LONG).await())
        .isEqualTo(failed(Reason.NOT_SENT));
    assertThat(one.call(two, Note.of(3)).await()).isEqualTo(new Responded<>(Note.of(4)));
    assertThat(two.numbers()).containsExactly(3L);
  }

  @Test
  final void callTimesOutAndLateResponseIsDropped() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    TestNode.Outcomes patient = one.call(two, Note.of(1));
    TestNode.Outcomes hasty = one.call(two.id(), Note.of(2), Duration.ofMillis(20));
    assertThat(hasty.await()).isEqualTo(failed(Reason.TIMED_OUT));
    world.await(() -> two.held.size() == 2);
    two.held.forEach(Runnable::run);
    assertThat(patient.await()).isEqualTo(new Responded<>(Note.of(2)));
    assertThat(hasty.count()).isEqualTo(1);
  }

  @Test
  final void callsInFlightAreLostWhenTheOtherNodeCloses() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    TestNode.Outcomes call = one.call(two, Note.of(1));
    world.await(() -> two.held.size() == 1);
    two.close();
    assertThat(call.await()).isEqualTo(failed(Reason.LOST));
    world.await(() -> one.messenger.connected().isEmpty());
    two.held.forEach(Runnable::run);
    assertThat(call.count()).isEqualTo(1);
  }

  @Test
  final void callsInFlightAreLostWhenTheirOwnNodeCloses() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    TestNode.Outcomes call = one.call(two, Note.of(1));
    one.close();
    assertThat(call.await()).isEqualTo(failed(Reason.LOST));
    assertThat(one.call(two, Note.of(2)).await()).isEqualTo(failed(Reason.NOT_SENT));
  }

  @Test
  final void abandonedCallsAreLostButLaterCallsSucceed() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    TestNode.Outcomes abandoned = one.call(two, Note.of(1));
    world.await(() -> two.held.size() == 1);
    one.messenger.abandonCalls(two.id());
    assertThat(abandoned.await()).isEqualTo(failed(Reason.LOST));
    two.holds = false;
    two.held.forEach(Runnable::run);
    assertThat(one.call(two, Note.of(5)).await()).isEqualTo(new Responded<>(Note.of(6)));
    assertThat(abandoned.count()).isOne();
  }

  @Test
  final void callsOverTheLimitFailImmediately() throws Exception {
    TestNode one = TestNode.start(world, ONE, new RpcLimits(4, 1 << 20, 100));
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    List<TestNode.Outcomes> calls = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      calls.add(one.call(two, Note.of(i)));
    }
    assertThat(one.call(two, Note.of(9)).await()).isEqualTo(failed(Reason.OVERLOADED));
    world.await(() -> two.held.size() == 4);
    two.held.forEach(Runnable::run);
    for (int i = 0; i < 4; i++) {
      assertThat(calls.get(i).await()).isEqualTo(new Responded<>(Note.of(i + 1)));
    }
    two.holds = false;
    assertThat(one.call(two, Note.of(10)).await()).isEqualTo(new Responded<>(Note.of(11)));
  }

  @Test
  final void rejectsSecondResponse() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.holds = true;
    one.call(two, Note.of(1));
    world.await(() -> two.held.size() == 1);
    Runnable response = two.held.remove();
    response.run();
    assertThatThrownBy(response::run).isInstanceOf(IllegalStateException.class);
  }

  @Test
  final void reportsConnectBeforeFirstMessageAndDisconnectOnClose() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    two.awaitPeers(one);
    two.send(one, 1);
    world.await(() -> one.received.size() == 1);
    two.close();
    world.await(() -> one.events.contains("-2"));
    assertThat(one.events).containsExactly("+2", "hears 2", "-2");
  }

  @Test
  final void reconnectsToNodeWithNewIdentity() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.close();
    world.await(() -> one.messenger.connected().isEmpty());
    TestNode again = TestNode.start(world, OTHER_TWO);
    one.awaitPeers(again);
    assertThat(one.messenger.connected()).containsExactly(OTHER_TWO);
    assertThat(one.call(again, Note.of(1)).await()).isEqualTo(new Responded<>(Note.of(2)));
    assertThat(one.call(two, Note.of(1)).await()).isEqualTo(failed(Reason.NOT_SENT));
  }

  @Test
  final void threeNodesReachEachOther() throws Exception {
    TestNode one = TestNode.start(world, ONE);
    TestNode two = TestNode.start(world, TWO);
    TestNode three = TestNode.start(world, NodeIdentity.of(3, 33));
    one.awaitPeers(two, three);
    two.awaitPeers(one, three);
    three.awaitPeers(one, two);
    assertThat(three.call(one, Note.of(1)).await()).isEqualTo(new Responded<>(Note.of(2)));
    assertThat(three.call(two, Note.of(3)).await()).isEqualTo(new Responded<>(Note.of(4)));
  }
}
