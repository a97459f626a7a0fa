package dev.evenkeel.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the memory used by clients that read large responses slowly or not at all.
class SlowClientTest {
  private static final int MEGABYTE = 1 << 20;

  /// Has a response memory budget of 16 MB.
  private final Desk desk = new Desk();

  private final MemoryBound answers = desk.loop.service().answers();

  @Test
  void aLargeAnswerIsHeldOnlyAsFarAsTheClientHasNotTakenIt() {
    desk.channel.take(0);
    desk.send(Desk.post("Gather", "2000000"));
    assertThat(desk.takeBytes()).isEmpty();
    assertThat(answers.bytes()).isBetween(2_000_000L, 2_200_000L);
    desk.channel.take(MEGABYTE);
    assertThat(answers.bytes()).isBetween(900_000L, 1_200_000L);
    assertThat(desk.takeBytes()).hasSize(MEGABYTE);
    desk.channel.take(Long.MAX_VALUE);
    assertThat(answers.bytes()).isZero();
  }

  @Test
  void aLargeAnswerArrivesWholeInWhateverPiecesItIsTaken() {
    desk.channel.take(0);
    desk.send(Desk.post("Gather", "700001") + Desk.post("Echo", "next"));
    for (int piece = 1; piece < 20; piece++) {
      desk.channel.take(piece * 3_001L);
    }
    desk.channel.take(Long.MAX_VALUE);
    assertThat(desk.take()).extracting(answer -> answer.body().length).containsExactly(700_001, 4);
  }

  @Test
  void onlyWhatIsBeingWrittenOfALargeAnswerIsOutsideOfTheHeap() {
    desk.channel.take(0);
    desk.send(Desk.post("Gather", "2000000"));
    assertThat(desk.channel.unsafe().outboundBuffer().current())
        .isInstanceOfSatisfying(
            ByteBuf.class, head -> assertThat(head.capacity()).isLessThan(1_000));
  }

  @Test
  void aClientThatTakesNothingIsClosedSoonerWhenMemoryIsScarce() {
    desk.channel.take(0);
    desk.send(Desk.post("Gather", "2000000"));
    desk.pass(Duration.ofSeconds(50));
    assertThat(desk.isClosed()).isFalse();
    desk.channel.take(1_000);
    desk.pass(Duration.ofSeconds(50));
    assertThat(desk.isClosed()).isFalse();
    assertThat(answers.take(9 * MEGABYTE)).isTrue();
    desk.pass(Duration.ofSeconds(4));
    assertThat(desk.isClosed()).isFalse();
    desk.pass(Duration.ofSeconds(2));
    assertThat(desk.isClosed()).isTrue();
    assertThat(answers.bytes()).isEqualTo(9 * MEGABYTE);
    assertThat(desk.telemetry.scrape()).contains("http_answer_memory_bytes 9437184.0");
  }

  @Test
  void whoHoldsMuchOfWhatIsFreeIsToldToTryAgain() {
    assertThat(answers.take(12 * MEGABYTE)).isTrue();
    desk.send(Desk.post("Gather", "900000"));
    assertThat(desk.takeOne().status()).isEqualTo(503);
    desk.send(Desk.post("Gather", "500000"));
    assertThat(desk.takeOne().status()).isEqualTo(200);
    assertThat(answers.bytes()).isEqualTo(12 * MEGABYTE);
  }

  @Test
  void whatWasDoneIsNotSaidToBeWorthTryingAgain() {
    assertThat(answers.take(14 * MEGABYTE)).isTrue();
    desk.send(Desk.post("Echo", "x".repeat(MEGABYTE)));
    Answer answer = desk.takeOne();
    assertThat(answer.status()).isEqualTo(500);
    assertThat(answer.text()).contains("was executed");
  }

  @Test
  void smallAnswersToOneWhoDoesNotReadCountAndEndWithTheMemory() {
    desk.channel.take(0);
    desk.send(Desk.post("Gather", "300000"));
    long held = answers.bytes();
    desk.dispatcher.bodies.clear();
    desk.send(Desk.post("Gather", "1000"));
    assertThat(desk.dispatcher.bodies).as("not read from any more").isEmpty();

    Desk other = new Desk();
    other.channel.take(0);
    other.send(Desk.post("Later", "1") + Desk.post("Gather", "300000") + Desk.post("Echo", "2"));
    other.dispatcher.replyToAll();
    assertThat(other.takeBytes()).isEmpty();
    assertThat(other.loop.service().answers().bytes()).isGreaterThan(held);
  }

  @Test
  void littleIsSentBeforeMuch() {
    List<ClientChannel> served = new ArrayList<>();
    List<ClientChannel> clients =
        List.of(new ClientChannel(served), new ClientChannel(served), new ClientChannel(served));
    for (ClientChannel client : clients) {
      String body = client.equals(clients.get(1)) ? "little" : "x".repeat(MEGABYTE / 4);
      HttpEndpoint.attach(client, desk.loop, 16 * 1024);
      client.writeInbound(Unpooled.copiedBuffer(Desk.post("Later", body), US_ASCII));
    }
    served.clear();
    desk.dispatcher.replyToAll();
    desk.pass(Duration.ZERO);
    assertThat(served).startsWith(clients.get(1)).containsAll(clients);
  }

  @Test
  void anAnswerThatCannotBeWrittenEndsItsOwnConnectionOnly() {
    ClientChannel neighbour = new ClientChannel();
    HttpEndpoint.attach(neighbour, desk.loop, 16 * 1024);
    neighbour.config().setAllocator(new Exhausted());
    neighbour.writeInbound(Unpooled.copiedBuffer(Desk.post("Later", "1"), US_ASCII));
    desk.send(Desk.post("Later", "2"));
    desk.dispatcher.replyToAll();
    assertThat(desk.takeOne().text()).isEqualTo("2");
    assertThat(neighbour.isOpen()).isFalse();
  }

  /// An allocator that has run out of direct memory.
  private static final class Exhausted extends AbstractByteBufAllocator {
    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
      return Unpooled.buffer(initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
      throw new OutOfMemoryError("for the test");
    }

    @Override
    public boolean isDirectBufferPooled() {
      return false;
    }
  }

  @Test
  void anAnswerToOneWhoHasLeftHoldsNothing() {
    desk.send(Desk.post("Later", "x".repeat(MEGABYTE), "Accept-Encoding: gzip"));
    desk.channel.close().syncUninterruptibly();
    desk.dispatcher.replyToAll();
    assertThat(desk.take()).isEmpty();
    assertThat(answers.bytes()).isZero();
  }

  @Test
  void aHeadHasNoBodyHoweverLarge() {
    desk.channel.take(0);
    desk.send("HEAD /metrics HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(desk.takeBytes()).isEmpty();
    assertThat(answers.bytes()).isZero();
  }
}
