package dev.evenkeel.frontend.http;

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
  private final HttpHarness harness = new HttpHarness();

  private final MemoryBound responses = harness.loop.service().responses();

  @Test
  void releasesResponseMemoryAsTheClientReads() {
    harness.channel.allowRead(0);
    harness.send(HttpHarness.post("Gather", "2000000"));
    assertThat(harness.takeBytes()).isEmpty();
    assertThat(responses.bytes()).isBetween(2_000_000L, 2_200_000L);
    harness.channel.allowRead(MEGABYTE);
    assertThat(responses.bytes()).isBetween(900_000L, 1_200_000L);
    assertThat(harness.takeBytes()).hasSize(MEGABYTE);
    harness.channel.allowRead(Long.MAX_VALUE);
    assertThat(responses.bytes()).isZero();
  }

  @Test
  void largeResponseArrivesIntactAtAnyReadSize() {
    harness.channel.allowRead(0);
    harness.send(HttpHarness.post("Gather", "700001") + HttpHarness.post("Echo", "next"));
    for (int chunk = 1; chunk < 20; chunk++) {
      harness.channel.allowRead(chunk * 3_001L);
    }
    harness.channel.allowRead(Long.MAX_VALUE);
    assertThat(harness.take())
        .extracting(response -> response.body().length)
        .containsExactly(700_001, 4);
  }

  @Test
  void largeResponseStaysOnTheHeap() {
    harness.channel.allowRead(0);
    harness.send(HttpHarness.post("Gather", "2000000"));
    assertThat(harness.channel.unsafe().outboundBuffer().current())
        .isInstanceOfSatisfying(
            ByteBuf.class, head -> assertThat(head.capacity()).isLessThan(1_000));
  }

  @Test
  void closesStalledClientSoonerWhenMemoryIsScarce() {
    harness.channel.allowRead(0);
    harness.send(HttpHarness.post("Gather", "2000000"));
    harness.advanceClock(Duration.ofSeconds(50));
    assertThat(harness.isClosed()).isFalse();
    harness.channel.allowRead(1_000);
    harness.advanceClock(Duration.ofSeconds(50));
    assertThat(harness.isClosed()).isFalse();
    assertThat(responses.tryReserve(9 * MEGABYTE)).isTrue();
    harness.advanceClock(Duration.ofSeconds(4));
    assertThat(harness.isClosed()).isFalse();
    harness.advanceClock(Duration.ofSeconds(2));
    assertThat(harness.isClosed()).isTrue();
    assertThat(responses.bytes()).isEqualTo(9 * MEGABYTE);
    assertThat(harness.telemetry.scrape()).contains("http_answer_memory_bytes 9437184.0");
  }

  @Test
  void responseOverTheConnectionsShareGetsARetryableError() {
    assertThat(responses.tryReserve(12 * MEGABYTE)).isTrue();
    harness.send(HttpHarness.post("Gather", "900000"));
    assertThat(harness.takeOne().status()).isEqualTo(503);
    harness.send(HttpHarness.post("Gather", "500000"));
    assertThat(harness.takeOne().status()).isEqualTo(200);
    assertThat(responses.bytes()).isEqualTo(12 * MEGABYTE);
  }

  @Test
  void executedRequestDoesNotGet503() {
    assertThat(responses.tryReserve(14 * MEGABYTE)).isTrue();
    harness.send(HttpHarness.post("Echo", "x".repeat(MEGABYTE)));
    HttpReply response = harness.takeOne();
    assertThat(response.status()).isEqualTo(500);
    assertThat(response.text()).contains("was executed");
  }

  @Test
  void smallResponsesToAStalledClientCountAgainstTheBudget() {
    harness.channel.allowRead(0);
    harness.send(HttpHarness.post("Gather", "300000"));
    long held = responses.bytes();
    harness.dispatcher.bodies.clear();
    harness.send(HttpHarness.post("Gather", "1000"));
    assertThat(harness.dispatcher.bodies).as("the connection is no longer read").isEmpty();

    HttpHarness other = new HttpHarness();
    other.channel.allowRead(0);
    other.send(
        HttpHarness.post("Later", "1")
            + HttpHarness.post("Gather", "300000")
            + HttpHarness.post("Echo", "2"));
    other.dispatcher.respondToAll();
    assertThat(other.takeBytes()).isEmpty();
    assertThat(other.loop.service().responses().bytes()).isGreaterThan(held);
  }

  @Test
  void sendsSmallResponsesBeforeLargeOnes() {
    List<ClientChannel> served = new ArrayList<>();
    List<ClientChannel> clients =
        List.of(new ClientChannel(served), new ClientChannel(served), new ClientChannel(served));
    for (ClientChannel client : clients) {
      String body = client.equals(clients.get(1)) ? "little" : "x".repeat(MEGABYTE / 4);
      HttpEndpoint.attach(client, harness.loop, 16 * 1024);
      client.writeInbound(Unpooled.copiedBuffer(HttpHarness.post("Later", body), US_ASCII));
    }
    harness.runTasks();
    served.clear();
    harness.dispatcher.respondToAll();
    harness.advanceClock(Duration.ZERO);
    assertThat(served).startsWith(clients.get(1)).containsAll(clients);
  }

  @Test
  void writeFailureClosesOnlyItsOwnConnection() {
    ClientChannel neighbour = new ClientChannel();
    HttpEndpoint.attach(neighbour, harness.loop, 16 * 1024);
    neighbour.config().setAllocator(new Exhausted());
    neighbour.writeInbound(Unpooled.copiedBuffer(HttpHarness.post("Later", "1"), US_ASCII));
    harness.send(HttpHarness.post("Later", "2"));
    harness.dispatcher.respondToAll();
    assertThat(harness.takeOne().text()).isEqualTo("2");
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
  void responseToADisconnectedClientHoldsNoMemory() {
    harness.send(HttpHarness.post("Later", "x".repeat(MEGABYTE), "Accept-Encoding: gzip"));
    harness.channel.close().syncUninterruptibly();
    harness.dispatcher.respondToAll();
    assertThat(harness.take()).isEmpty();
    assertThat(responses.bytes()).isZero();
  }

  @Test
  void headResponseHoldsNoMemory() {
    harness.channel.allowRead(0);
    harness.send("HEAD /metrics HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(harness.takeBytes()).isEmpty();
    assertThat(responses.bytes()).isZero();
  }
}
