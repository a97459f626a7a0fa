package dev.evenkeel.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.auth.TestCredentials;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the endpoint over real sockets.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpEndpointTest {
  private final FakeDispatcher dispatcher = new FakeDispatcher();
  private final Telemetry telemetry = new Telemetry();
  private final List<AutoCloseable> open = new ArrayList<>();
  private HttpTimeouts timeouts = HttpTimeouts.defaults();
  private HttpLimits limits = HttpLimits.defaults();
  private int eventLoops = 2;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void requestsAreServedOverBothTransports(boolean nativeTransport) throws IOException {
    Socket client = connect(open(nativeTransport));
    for (int request = 0; request < 100; request++) {
      write(client, HttpHarness.post("Echo", "body " + request));
      assertThat(read(client).text()).isEqualTo("body " + request);
    }
  }

  @Test
  void largeBodiesGoBothWays() throws IOException {
    Socket client = connect(open(true));
    String large = "0123456789abcdef".repeat(1 << 20);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> writeUnchecked(client, HttpHarness.post("Echo", large)));
    assertThat(read(client).text()).isEqualTo(large);
    writer.join();
  }

  @Test
  void responsesFromOtherThreadsKeepRequestOrder() throws IOException {
    HttpEndpoint endpoint = open(true);
    List<Socket> clients = new ArrayList<>();
    for (int client = 0; client < 20; client++) {
      clients.add(connect(endpoint));
      for (int request = 0; request < 10; request++) {
        write(clients.get(client), HttpHarness.post("Later", client + "/" + request));
      }
    }
    for (int responded = 0; responded < 200; Thread.onSpinWait()) {
      responded += dispatcher.respondToAll();
    }
    for (int client = 0; client < 20; client++) {
      for (int request = 0; request < 10; request++) {
        assertThat(read(clients.get(client)).text()).isEqualTo(client + "/" + request);
      }
    }
  }

  /// Opens several times as many connections as the accept throttle admits in one batch.
  @Test
  void servesABurstOfConnections() throws IOException {
    HttpEndpoint endpoint = open(true);
    List<Socket> clients = new ArrayList<>();
    for (int client = 0; client < 500; client++) {
      clients.add(connect(endpoint));
      write(clients.get(client), HttpHarness.post("Echo", "" + client));
    }
    for (int client = 0; client < 500; client++) {
      assertThat(read(clients.get(client)).text()).isEqualTo("" + client);
    }
  }

  @Test
  void requestForAnotherServiceIsNotImplemented() throws IOException {
    Socket client = connect(open(true));
    write(
        client,
        """
        PUT /bucket HTTP/1.1\r
        Host: localhost\r
        Content-Length: 0\r
        X-Amz-Date: 20270101T000000Z\r
        Authorization: AWS4-HMAC-SHA256 Credential=any/20270101/local/s3/aws4_request, SignedHeaders=host, Signature=00\r
        \r
        """);
    HttpReply reply = read(client);
    assertThat(reply.status()).isEqualTo(501);
    assertThat(reply.text()).contains("<Code>NotImplemented</Code>");
  }

  @Test
  void halfClosedClientGetsItsResponse() throws IOException {
    Socket client = connect(open(true));
    write(client, HttpHarness.post("Later", "1"));
    client.shutdownOutput();
    respondToOne();
    assertThat(read(client).text()).isEqualTo("1");
    assertThat(client.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void rejectedClientGetsAResponseInsteadOfAReset() throws IOException {
    Socket client = connect(open(true));
    write(client, HttpHarness.post("Echo", "").replace("Length: 0", "Length: 99999999"));
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> writeUnchecked(client, "x".repeat(1 << 20)));
    assertThat(read(client).status()).isEqualTo(413);
    writer.join();
    assertThat(client.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void rejectsConnectionsOverTheLimit() throws IOException {
    limits = new HttpLimits(1, 32, 16_384, 1 << 20, 1 << 24, 1 << 24);
    HttpEndpoint endpoint = open(true);
    Socket first = connect(endpoint);
    write(first, HttpHarness.post("Echo", "1"));
    read(first);
    assertConnectionRejected(connect(endpoint));
    write(first, HttpHarness.post("Echo", "2"));
    assertThat(read(first).text()).isEqualTo("2");
    assertThat(telemetry.scrape()).contains("evenkeel_http_connections_refused_total 1.0");
  }

  @Test
  void disconnectsSlowClient() throws IOException {
    Duration short_ = Duration.ofMillis(300);
    Duration long_ = Duration.ofMinutes(1);
    timeouts = new HttpTimeouts(long_, short_, long_, long_, long_, long_, short_);
    Socket slow = connect(open(true));
    write(slow, "POST / HT");
    assertThat(read(slow).status()).isEqualTo(408);
    assertThat(slow.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void disconnectsSilentClient() throws IOException {
    Duration short_ = Duration.ofMillis(300);
    Duration long_ = Duration.ofMinutes(1);
    timeouts = new HttpTimeouts(short_, long_, long_, long_, long_, long_, short_);
    assertThat(connect(open(true)).getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void pausesAndDisconnectsClientThatDoesNotRead() throws IOException {
    Duration short_ = Duration.ofMillis(300);
    Duration long_ = Duration.ofMinutes(1);
    timeouts = new HttpTimeouts(long_, long_, long_, short_, short_, short_, short_);
    Socket nonReader = connect(open(true));
    String request = HttpHarness.post("Echo", "x".repeat(1 << 20));
    assertThatThrownBy(
            () -> {
              for (int sent = 0; sent < 1_000; sent++) {
                write(nonReader, request);
              }
            })
        .isInstanceOf(IOException.class);
    assertThat(dispatcher.bodies.size()).isLessThan(50);
  }

  @Test
  void closeLetsInFlightRequestsFinish() throws IOException {
    // With one loop, both connections start draining together. Once the idle one closes, the busy
    // one must be draining too.
    eventLoops = 1;
    timeouts = timeouts.withDrain(Duration.ofSeconds(30));
    HttpEndpoint endpoint = open(true);
    Socket busy = connect(endpoint);
    Socket idle = connect(endpoint);
    write(idle, HttpHarness.post("Echo", "1"));
    read(idle);
    write(busy, HttpHarness.post("Later", "2"));
    Await.until("the request", () -> dispatcher.waiting() > 0);
    CompletableFuture<Void> closed = CompletableFuture.runAsync(endpoint::close);
    assertThat(idle.getInputStream().read()).isEqualTo(-1);
    assertThat(closed).isNotDone();
    dispatcher.respondToAll();
    HttpReply response = read(busy);
    assertThat(response.text()).isEqualTo("2");
    assertThat(response.closes()).isTrue();
    assertThat(busy.getInputStream().read()).isEqualTo(-1);
    busy.close();
    closed.join();
    assertThatThrownBy(() -> connect(endpoint)).isInstanceOf(IOException.class);
  }

  @Test
  void closeDoesNotWaitForever() throws IOException {
    Duration short_ = Duration.ofMillis(300);
    timeouts = HttpTimeouts.defaults().withDrain(short_);
    HttpEndpoint endpoint = open(true);
    Socket busy = connect(endpoint);
    write(busy, HttpHarness.post("Later", "2"));
    Await.until("the request", () -> dispatcher.waiting() > 0);
    endpoint.close();
    assertThat(busy.getInputStream().read()).isEqualTo(-1);
    dispatcher.respondToAll();
  }

  @Test
  void reportsPortInUse() throws IOException {
    HttpEndpoint endpoint = open(true);
    HttpOptions options = HttpOptions.of(endpoint.address(), "local").withEventLoops(1);
    assertThatThrownBy(() -> HttpEndpoint.open(options, backend()))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "cannot listen on 127.0.0.1:" + endpoint.address().getPort() + ": the port is in use");
  }

  @Test
  void metricsAreServed() throws IOException {
    Socket client = connect(open(true));
    write(client, HttpHarness.post("Echo", "1"));
    read(client);
    write(client, "GET /metrics HTTP/1.1\r\nHost: h\r\n\r\n");
    assertThat(read(client).text())
        .contains(
            "evenkeel_request_duration_seconds_count{operation=\"Echo\"} 1",
            "evenkeel_http_connections 1.0",
            "evenkeel_http_connections_accepted_total 1.0");
  }

  private void respondToOne() {
    Await.until("a request", () -> dispatcher.respondToAll() > 0);
  }

  HttpEndpoint open(boolean nativeTransport) throws IOException {
    HttpOptions options =
        HttpOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "local")
            .withEventLoops(eventLoops)
            .withNativeTransport(nativeTransport)
            .withLimits(limits)
            .withTimeouts(timeouts);
    HttpEndpoint endpoint = HttpEndpoint.open(customize(options), backend());
    open.add(endpoint);
    return endpoint;
  }

  /// Lets subclasses adjust the endpoint's options.
  HttpOptions customize(HttpOptions options) {
    return options;
  }

  void assertConnectionRejected(Socket client) throws IOException {
    assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .startsWith("HTTP/1.1 503 ")
        .contains("x-amz-retry-after: 1000");
  }

  Socket socket(InetSocketAddress address) throws IOException {
    return new Socket(address.getAddress(), address.getPort());
  }

  private Backend backend() {
    return new Backend(
        dispatcher,
        new Gate(
            TestCredentials.ANY_CALLER,
            TestCredentials.sessions(_ -> null, () -> false, systemClock()),
            Dispatcher.NONE,
            null,
            (_, _, _) -> {}),
        telemetry,
        () -> Health.READY,
        systemClock(),
        _ -> {});
  }

  Socket connect(HttpEndpoint endpoint) throws IOException {
    Socket socket = socket(endpoint.address());
    open.add(socket);
    return socket;
  }

  static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static void writeUnchecked(Socket socket, String text) {
    try {
      write(socket, text);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /// Reads exactly one response.
  static HttpReply read(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
      int next = in.read();
      assertThat(next).as("end of the connection after %s", head).isNotNegative();
      head.write(next);
    }
    String text = head.toString(StandardCharsets.ISO_8859_1);
    int at = text.indexOf("Content-Length: ") + "Content-Length: ".length();
    int length = Integer.parseInt(text.substring(at, text.indexOf('\r', at)));
    head.writeBytes(in.readNBytes(length));
    return HttpReply.parse(head.toByteArray(), 0);
  }

  static Clock systemClock() {
    return new Clock() {
      @Override
      public long monotonicNanos() {
        return System.nanoTime();
      }

      @Override
      public long wallMicros() {
        return System.currentTimeMillis() * 1_000;
      }
    };
  }
}
