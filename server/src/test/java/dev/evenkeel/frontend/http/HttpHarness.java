package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.frontend.auth.TestCredentials;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;

/// Runs the endpoint's handlers on an in-memory channel with a manual clock. Everything runs on the
/// test's thread, because the embedded event loop's task queue is not thread-safe. Offloaded work
/// is therefore queued until the test reads the responses.
final class HttpHarness implements Clock {
  final FakeDispatcher dispatcher = new FakeDispatcher();
  final Map<String, AccessKey> keys = new HashMap<>();
  final Telemetry telemetry = new Telemetry();
  final ClientChannel channel = new ClientChannel();
  final EventLoopState loop;
  private final Queue<Runnable> offloaded = new ArrayDeque<>();
  private Health health = Health.READY;
  private long nanos = 1_000_000_000L;

  HttpHarness() {
    this(limits(4, 1 << 20));
  }

  HttpHarness(HttpLimits limits) {
    this(limits, TestCredentials.ANY_CALLER);
  }

  HttpHarness(HttpLimits limits, Authenticator authenticator) {
    this(limits, authenticator, AllowedOrigins.LOOPBACK_ONLY);
  }

  HttpHarness(HttpLimits limits, Authenticator authenticator, AllowedOrigins origins) {
    HttpOptions options =
        HttpOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "local")
            .withLimits(limits)
            .withOrigins(origins);
    Sessions sessions = TestCredentials.sessions(keys::get, () -> !keys.isEmpty(), this);
    Backend backend =
        new Backend(
            dispatcher,
            new Gate(authenticator, sessions, Dispatcher.NONE, null, (_, _, _) -> {}),
            telemetry,
            new State(),
            this,
            _ -> {});
    EndpointContext service = EndpointContext.of(options, () -> backend, offloaded::add);
    loop = new EventLoopState(channel.eventLoop(), service, new SplittableRandom(1));
    HttpEndpoint.attach(channel, loop, limits.lineBytesMax());
  }

  private final class State implements NodeState {
    @Override
    public Health health() {
      return health;
    }

    @Override
    public long sweep(String table) {
      if (table.equals("tab")) {
        return 3;
      }
      throw ApiException.validation("no table " + table);
    }
  }

  static HttpLimits limits(int pipelinedMax, int bodyBytesMax) {
    return new HttpLimits(
        100, pipelinedMax, 16 * 1024, bodyBytesMax, 2L * bodyBytesMax, 16L * bodyBytesMax);
  }

  static String post(String operation, String body, String... headers) {
    StringBuilder text = new StringBuilder("POST / HTTP/1.1\r\nHost: h\r\n");
    text.append("Content-Type: application/x-amz-json-1.0\r\nX-Amz-Target: ");
    text.append(FakeDispatcher.PREFIX).append(operation).append("\r\n");
    for (String header : headers) {
      text.append(header).append("\r\n");
    }
    int length = body.getBytes(StandardCharsets.UTF_8).length;
    return text.append("Content-Length: ")
        .append(length)
        .append("\r\n\r\n")
        .append(body)
        .toString();
  }

  void setHealth(Health changed) {
    health = changed;
  }

  /// Sends the text as the client.
  void send(String text) {
    send(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  void send(byte[] bytes) {
    if (channel.isOpen()) {
      channel.writeInbound(Unpooled.copiedBuffer(bytes));
    }
  }

  /// Returns all bytes that the server has sent since the last call.
  byte[] takeBytes() {
    runTasks();
    return channel.received();
  }

  /// Runs offloaded tasks and event loop tasks until none are left.
  void runTasks() {
    channel.runPendingTasks();
    for (Runnable task = offloaded.poll(); task != null; task = offloaded.poll()) {
      task.run();
      channel.runPendingTasks();
    }
  }

  /// Returns all responses that the server has sent since the last call.
  List<HttpReply> take() {
    List<HttpReply> responses = new ArrayList<>();
    byte[] bytes = takeBytes();
    int at = 0;
    while (at < bytes.length) {
      HttpReply response = HttpReply.parse(bytes, at);
      responses.add(response);
      at = response.end();
    }
    return responses;
  }

  /// Returns the single response sent since the last call.
  HttpReply takeOne() {
    List<HttpReply> responses = take();
    if (responses.size() != 1) {
      throw new AssertionError("expected one answer, got " + responses);
    }
    return responses.get(0);
  }

  boolean isClosed() {
    runTasks();
    return !channel.isOpen();
  }

  /// Advances the clock and makes the event loop check its deadlines.
  void advanceClock(Duration time) {
    nanos += time.toNanos();
    loop.tick();
    channel.runPendingTasks();
  }

  @Override
  public long monotonicNanos() {
    return nanos;
  }

  @Override
  public long wallMicros() {
    return 1_764_000_000_000_000L + nanos / 1_000;
  }
}
