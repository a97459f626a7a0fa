package dev.evenkeel.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.Caller;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;

class ConnectionTest {
  private final HttpHarness harness = new HttpHarness();

  @Test
  void dispatchesOperationAndRespondsWithDynamoDbHeaders() {
    harness.send(HttpHarness.post("Echo", "{\"a\":1}"));
    HttpReply response = harness.takeOne();
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.text()).isEqualTo("{\"a\":1}");
    assertThat(response.headers())
        .containsEntry("content-type", "application/x-amz-json-1.0")
        .containsEntry("connection", "keep-alive")
        .containsEntry("date", "Mon, 24 Nov 2025 16:00:01 GMT");
    assertThat(harness.telemetry.operation("Echo").finished()).isEqualTo(1);
    assertThat(harness.telemetry.operation("Echo").inFlight()).isZero();
  }

  @Test
  void respondsInTheRequestsProtocolVersion() {
    harness.send(HttpHarness.post("Echo", "1").replace("x-amz-json-1.0", "x-amz-json-1.1"));
    assertThat(harness.takeOne().headers())
        .containsEntry("content-type", "application/x-amz-json-1.1");
  }

  @Test
  void theDayOfADateHasTwoDigits() {
    harness.send(HttpHarness.post("Later", "1"));
    harness.advanceClock(Duration.ofDays(8));
    harness.dispatcher.respondToAll();
    assertThat(harness.takeOne().headers()).containsEntry("date", "Tue, 02 Dec 2025 16:00:01 GMT");
  }

  @Test
  void requestSplitAtEveryPositionIsTheSameRequest() {
    String chunked =
        HttpHarness.post("Echo", "")
                .replace("Content-Length: 0\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n")
            + "3;x=y\r\nabc\r\nA\r\n0123456789\r\n0\r\nTrailer: t\r\n\r\n";
    for (String request : List.of(HttpHarness.post("Echo", "abc0123456789"), chunked)) {
      for (int split = 1; split < request.length(); split++) {
        harness.send(request.substring(0, split));
        assertThat(harness.take()).as("split at %s", split).isEmpty();
        harness.send(request.substring(split));
        assertThat(harness.takeOne().text()).as("split at %s", split).isEqualTo("abc0123456789");
      }
    }
  }

  @Test
  void requestByteByByteIsTheSameRequest() {
    for (char character : HttpHarness.post("Echo", "{}").toCharArray()) {
      harness.send(String.valueOf(character));
    }
    assertThat(harness.takeOne().text()).isEqualTo("{}");
  }

  @Test
  void actionPagesRequirePost() {
    String sweep = " /ttl/sweep?table=%s HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n";
    harness.send("POST" + sweep.formatted("tab"));
    assertThat(harness.takeOne().text()).isEqualTo("{\"table\":\"tab\",\"deleted\":3}\n");
    harness.send("POST" + sweep.formatted("tub"));
    HttpReply error = harness.takeOne();
    assertThat(error.status()).isEqualTo(400);
    assertThat(error.text()).isEqualTo("no table tub\n");
    harness.send("GET" + sweep.formatted("tab"));
    assertThat(harness.takeOne().status()).isEqualTo(404);
  }

  @Test
  void respondsToPipelinedRequestsInOrder() {
    harness.send(
        HttpHarness.post("Later", "1")
            + HttpHarness.post("Echo", "2")
            + HttpHarness.post("Later", "3"));
    assertThat(harness.take()).isEmpty();
    harness.dispatcher.respond(1);
    assertThat(harness.take()).isEmpty();
    harness.dispatcher.respond(0);
    assertThat(harness.take()).extracting(HttpReply::text).containsExactly("1", "2", "3");
  }

  @Test
  void pausesReadingWhileTooManyRequestsAreInFlight() {
    StringBuilder requests = new StringBuilder();
    for (int request = 0; request < 10; request++) {
      requests.append(HttpHarness.post("Later", String.valueOf(request)));
    }
    harness.send(requests.toString());
    assertThat(harness.dispatcher.waiting()).isEqualTo(4);
    assertThat(harness.channel.config().isAutoRead()).isFalse();
    harness.dispatcher.respond(0);
    assertThat(harness.take()).extracting(HttpReply::text).containsExactly("0");
    assertThat(harness.dispatcher.bodies).hasSize(5);
    int responded = 1;
    while (harness.dispatcher.waiting() > 0) {
      harness.dispatcher.respondToAll();
      responded += harness.take().size();
    }
    assertThat(responded).isEqualTo(10);
    assertThat(harness.dispatcher.bodies)
        .containsExactly("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
    assertThat(harness.channel.config().isAutoRead()).isTrue();
  }

  @Test
  void ignoresRequestsAfterConnectionClose() {
    harness.send(
        HttpHarness.post("Later", "1", "Connection: close") + HttpHarness.post("Later", "2"));
    assertThat(harness.dispatcher.respondToAll()).isEqualTo(1);
    HttpReply response = harness.takeOne();
    assertThat(response.closes()).isTrue();
    assertThat(harness.isClosed()).isTrue();
    assertThat(harness.dispatcher.bodies).containsExactly("1");
  }

  @Test
  void http10ClosesUnlessKeepAliveIsRequested() {
    harness.send(
        HttpHarness.post("Echo", "1", "Connection: keep-alive").replace("HTTP/1.1", "HTTP/1.0"));
    assertThat(harness.takeOne().closes()).isFalse();
    harness.send(HttpHarness.post("Echo", "2").replace("HTTP/1.1", "HTTP/1.0"));
    assertThat(harness.takeOne().closes()).isTrue();
    assertThat(harness.isClosed()).isTrue();
  }

  @Test
  void rejectsOversizedBodyBeforeReceivingIt() {
    harness.send(HttpHarness.post("Echo", "").replace("Length: 0", "Length: 1048577"));
    HttpReply response = harness.takeOne();
    assertThat(response.status()).isEqualTo(413);
    assertThat(response.closes()).isTrue();
    assertThat(response.header("content-length")).isEqualTo("0");
    assertThat(response.header("content-type")).isEmpty();
  }

  @Test
  void rejectsOversizedChunkedBody() {
    harness.send(
        HttpHarness.post("Echo", "").replace("Content-Length: 0", "Transfer-Encoding: chunked")
            + "100001\r\n");
    harness.send(new byte[0x100001]);
    assertThat(harness.takeOne().status()).isEqualTo(413);
    assertThat(harness.isClosed()).isTrue();
  }

  @Test
  void servesBodyOfMaximumSize() {
    harness.send(HttpHarness.post("Echo", "x".repeat(1 << 20)));
    assertThat(harness.takeOne().text()).hasSize(1 << 20);
    assertThat(harness.loop.service().bodies().bytes()).isZero();
  }

  @Test
  void largeBodiesShareAMemoryBudget() {
    assertThat(harness.loop.service().bodies().tryReserve(2 << 20)).isTrue();
    harness.send(HttpHarness.post("Echo", "x".repeat(1 << 20)));
    HttpReply response = harness.takeOne();
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.closes()).isTrue();
  }

  @Test
  void largeBodiesAreParsedOffTheEventLoop() {
    HttpHarness wide = new HttpHarness(HttpHarness.limits(4, 4 << 20));
    wide.send(HttpHarness.post("Echo", "small"));
    assertThat(wide.dispatcher.bodies).hasSize(1);
    wide.send(HttpHarness.post("Echo", "x".repeat(1 << 20)));
    assertThat(wide.dispatcher.bodies).hasSize(1);
    assertThat(wide.take()).hasSize(2);
    assertThat(wide.dispatcher.bodies).hasSize(2);
  }

  @Test
  void operationCanDetectThatTheClientClosed() {
    harness.send(HttpHarness.post("Later", "1"));
    Caller caller = harness.dispatcher.callers.getFirst();
    assertThat(caller.hasDisconnected()).isFalse();
    harness.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    assertThat(caller.hasDisconnected()).isTrue();
    harness.dispatcher.respondToAll();
    assertThat(harness.takeOne().text()).isEqualTo("1");
  }

  @Test
  void compressedBodiesAreInflated() throws IOException {
    for (boolean gzip : new boolean[] {true, false}) {
      harness.send(compressedPost(gzip, "{\"a\":\"b\"}".getBytes(StandardCharsets.UTF_8)));
      assertThat(harness.takeOne().text()).isEqualTo("{\"a\":\"b\"}");
    }
  }

  @Test
  void rejectsBodyThatIsOversizedAfterDecompression() throws IOException {
    harness.send(compressedPost(true, new byte[(1 << 20) + 1]));
    assertThat(harness.takeOne().status()).isEqualTo(413);
    harness.send(HttpHarness.post("Echo", "still here"));
    assertThat(harness.takeOne().text()).isEqualTo("still here");
  }

  @Test
  void rejectsThousandsOfEmptyGzipMembersAndReleasesMemory() throws IOException {
    ByteArrayOutputStream empty = new ByteArrayOutputStream();
    new GZIPOutputStream(empty).close();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (int member = 0; member < 20_000; member++) {
      body.writeBytes(empty.toByteArray());
    }
    harness.send(
        HttpHarness.post("Echo", "", "Content-Encoding: gzip")
            .replace("Length: 0", "Length: " + body.size()));
    harness.send(body.toByteArray());
    assertThat(harness.takeOne().status()).isEqualTo(500);
    assertThat(harness.loop.service().bodies().bytes()).isZero();
  }

  @Test
  void unknownOrCorruptEncodingReturns500() {
    harness.send(HttpHarness.post("Echo", "x", "Content-Encoding: br"));
    assertThat(harness.takeOne().status()).isEqualTo(500);
    harness.send(HttpHarness.post("Echo", "not gzip", "Content-Encoding: gzip"));
    assertThat(harness.takeOne().status()).isEqualTo(500);
    assertThat(harness.isClosed()).isFalse();
  }

  @Test
  void compressesLargeResponsesIfAccepted() throws IOException {
    String large = "abcdefgh".repeat(1_000);
    harness.send(HttpHarness.post("Echo", large, "Accept-Encoding: br, deflate;q=0.5, gzip"));
    HttpReply gzip = harness.takeOne();
    assertThat(gzip.headers()).containsEntry("content-encoding", "gzip");
    assertThat(new GZIPInputStream(new java.io.ByteArrayInputStream(gzip.body())).readAllBytes())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(large);
    harness.send(HttpHarness.post("Echo", large, "Accept-Encoding: deflate"));
    HttpReply deflate = harness.takeOne();
    assertThat(deflate.headers()).containsEntry("content-encoding", "deflate");
    assertThat(
            new InflaterInputStream(new java.io.ByteArrayInputStream(deflate.body()))
                .readAllBytes())
        .hasSize(8_000);
    harness.send(HttpHarness.post("Echo", "x".repeat(4_096), "Accept-Encoding: gzip"));
    assertThat(harness.takeOne().headers()).doesNotContainKey("content-encoding");
  }

  @Test
  void sendsContinueAfterEarlierResponses() {
    harness.send(HttpHarness.post("Later", "1"));
    harness.send(
        HttpHarness.post("Echo", "", "Expect: 100-continue").replace("Length: 0", "Length: 1"));
    assertThat(harness.takeBytes()).isEmpty();
    harness.dispatcher.respondToAll();
    assertThat(harness.take()).extracting(HttpReply::status).containsExactly(200, 100);
    harness.send("2");
    assertThat(harness.takeOne().text()).isEqualTo("2");
  }

  @Test
  void skipsContinueIfBodyWasSentOrIsTooLarge() {
    harness.send(HttpHarness.post("Echo", "1", "Expect: 100-continue"));
    assertThat(harness.take()).extracting(HttpReply::status).contains(200);
    harness.send(
        HttpHarness.post("Echo", "", "Expect: 100-continue")
            .replace("Length: 0", "Length: 2000000"));
    assertThat(harness.takeOne().status()).isEqualTo(413);
    HttpHarness other = new HttpHarness();
    other.send(HttpHarness.post("Echo", "", "Expect: something"));
    assertThat(other.takeOne().status()).isEqualTo(417);
  }

  @Test
  void allowsPreflightAndCrossOriginReads() {
    harness.send(
        """
        OPTIONS / HTTP/1.1\r
        Host: h\r
        Origin: http://localhost:3000\r
        Access-Control-Request-Headers: x-amz-target\r
        Access-Control-Request-Method: POST\r
        \r
        """);
    HttpReply preflight = harness.takeOne();
    assertThat(preflight.status()).isEqualTo(200);
    assertThat(preflight.headers())
        .containsEntry("access-control-allow-origin", "*")
        .containsEntry("access-control-allow-headers", "x-amz-target")
        .containsEntry("access-control-allow-methods", "POST")
        .containsEntry("access-control-max-age", "172800");
    harness.send(HttpHarness.post("Echo", "1", "Origin: http://localhost:3000"));
    assertThat(harness.takeOne().headers())
        .containsEntry("access-control-allow-origin", "*")
        .containsKey("access-control-expose-headers");
    harness.send(HttpHarness.post("Echo", "1"));
    assertThat(harness.takeOne().headers()).doesNotContainKey("access-control-allow-origin");
  }

  @Test
  void healthLineAndReadinessAreShown() {
    harness.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(harness.takeOne().text()).isEqualTo("healthy: dynamodb.local.amazonaws.com ");
    harness.send("HEAD / HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(new String(harness.takeBytes(), StandardCharsets.ISO_8859_1))
        .contains("Content-Length: 38\r\n")
        .endsWith("\r\n\r\n");
    harness.send("GET /health HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(harness.takeOne().text()).isEqualTo("{\"status\":\"ready\"}\n");
    harness.send("GET /status HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(harness.takeOne().text()).isEqualTo("{}\n");
    harness.setHealth(new Health(false, Map.of("wal", "re\"playing")));
    harness.send("GET /health?x HTTP/1.1\r\nHost: h\r\n\r\n");
    HttpReply starting = harness.takeOne();
    assertThat(starting.status()).isEqualTo(503);
    assertThat(starting.text()).isEqualTo("{\"status\":\"starting\",\"wal\":\"re\\\"playing\"}\n");
  }

  @Test
  void rejectsUnknownRequestsLikeDynamoDb() {
    harness.send(HttpHarness.post("Echo", "1").replace("POST / ", "POST /other "));
    assertThat(harness.takeOne().text()).isEqualTo("<UnknownOperationException/>\n");
    harness.send(HttpHarness.post("Echo", "1").replace("POST / ", "PUT / "));
    assertThat(harness.takeOne().status()).isEqualTo(404);
    harness.send(HttpHarness.post("Echo", "1").replace("application/x-amz-json-1.0", "text/plain"));
    assertThat(harness.takeOne().status()).isEqualTo(404);
    harness.send(HttpHarness.post("Echo", "1").replace("x-amz-json-1.0", "json; charset=utf-8"));
    assertThat(harness.takeOne().status()).isEqualTo(200);
    harness.send(HttpHarness.post("Echo", "1").replace("POST / ", "POST http://h/ "));
    assertThat(harness.takeOne().status()).isEqualTo(200);
    harness.send(HttpHarness.post("Nothing", "1"));
    assertThat(harness.takeOne().text())
        .isEqualTo("com.amazon.coral.service#UnknownOperationException|null");
  }

  @Test
  void operationErrorsAndBugsGetAResponse() {
    harness.send(HttpHarness.post("Fail", "1"));
    assertThat(harness.takeOne().text())
        .isEqualTo("com.amazon.coral.validate#ValidationException|bad");
    harness.send(HttpHarness.post("Break", "1"));
    assertThat(harness.takeOne().status()).isEqualTo(500);
    assertThat(harness.telemetry.operation("Fail").errors())
        .containsEntry("ValidationException", 1L);
    assertThat(harness.isClosed()).isFalse();
  }

  @Test
  void slowHeadSlowBodyAndIdleConnectionsAreClosed() {
    harness.send("POST / HTTP/1.1\r\nHo");
    harness.advanceClock(Duration.ofSeconds(9));
    harness.send("st: h\r\n");
    harness.advanceClock(Duration.ofMillis(1_500));
    assertThat(harness.takeOne().status()).isEqualTo(408);
    assertThat(harness.isClosed()).isTrue();

    HttpHarness body = new HttpHarness();
    body.send(HttpHarness.post("Echo", "").replace("Length: 0", "Length: 100"));
    for (int second = 0; second < 61; second++) {
      assertThat(body.isClosed()).isFalse();
      body.send("x");
      body.advanceClock(Duration.ofSeconds(1));
    }
    assertThat(body.takeOne().status()).isEqualTo(408);
    assertThat(body.isClosed()).isTrue();

    HttpHarness idle = new HttpHarness();
    idle.send(HttpHarness.post("Echo", "1"));
    idle.takeOne();
    idle.advanceClock(Duration.ofSeconds(119));
    assertThat(idle.isClosed()).isFalse();
    idle.advanceClock(Duration.ofSeconds(2));
    assertThat(idle.take()).isEmpty();
    assertThat(idle.isClosed()).isTrue();
  }

  @Test
  void requestInFlightHasNoDeadline() {
    harness.send(HttpHarness.post("Later", "1"));
    harness.advanceClock(Duration.ofHours(1));
    harness.dispatcher.respondToAll();
    assertThat(harness.takeOne().text()).isEqualTo("1");
  }

  @Test
  void drainingConnectionFinishesInFlightRequests() {
    harness.send(HttpHarness.post("Later", "1"));
    harness.loop.connections().forEach(Connection::drain);
    assertThat(harness.isClosed()).isFalse();
    harness.dispatcher.respondToAll();
    assertThat(harness.takeOne().closes()).isTrue();
    assertThat(harness.isClosed()).isTrue();
  }

  @Test
  void drainingConnectionServesARequestInTransit() {
    harness.loop.connections().forEach(Connection::drain);
    assertThat(harness.isClosed()).isFalse();
    harness.send(HttpHarness.post("Echo", "1"));
    HttpReply response = harness.takeOne();
    assertThat(response.text()).isEqualTo("1");
    assertThat(response.closes()).isTrue();
    assertThat(harness.isClosed()).isTrue();
  }

  @Test
  void drainingConnectionThatStaysIdleIsClosed() {
    harness.loop.connections().forEach(Connection::drain);
    harness.advanceClock(EventLoopState.TICK);
    assertThat(harness.isClosed()).isTrue();
  }

  @Test
  void responseAfterDisconnectIsCountedAndDropped() {
    harness.send(HttpHarness.post("Later", "x".repeat(100_000)));
    harness.runTasks();
    assertThat(harness.loop.service().bodies().bytes()).isPositive();
    harness.channel.close().syncUninterruptibly();
    harness.dispatcher.respondToAll();
    assertThat(harness.take()).isEmpty();
    assertThat(harness.loop.service().bodies().bytes()).isZero();
    assertThat(harness.telemetry.operation("Later").inFlight()).isZero();
    assertThat(harness.loop.connections()).isEmpty();
  }

  private static byte[] compressedPost(boolean gzip, byte[] content) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (var out = gzip ? new GZIPOutputStream(body) : new DeflaterOutputStream(body)) {
      out.write(content);
    }
    String head =
        HttpHarness.post("Echo", "", "Content-Encoding: " + (gzip ? "gzip" : "deflate"))
            .replace("Length: 0", "Length: " + body.size());
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
    request.writeBytes(body.toByteArray());
    return request.toByteArray();
  }
}
