package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.task.Lifecycle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests where the generated HAProxy configuration sends requests. The servers are scripted, so
/// that each can stay in any state. The client never retries.
@Tag("chaos")
class LoadBalancerRulesTest {
  private static final int SERVERS = 3;
  private static final int BALANCER = SERVERS;
  private static final int PORT = 8000;
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /// Allows for a busy machine.
  private static final Duration MARGIN = Duration.ofSeconds(3);

  /// The time for two readiness checks that return 503.
  private static final Duration AVOIDED = Duration.ofMillis(2_500).plus(MARGIN);

  /// The time until the requests on a lost machine are aborted.
  private static final Duration ABORTED = Duration.ofSeconds(7).plus(MARGIN);

  private final Lifecycle lifecycle = new Lifecycle();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Server> servers = new ArrayList<>();
  private final CompletableFuture<Integer> holder = new CompletableFuture<>();
  private final CompletableFuture<Boolean> release = new CompletableFuture<>();
  private SplitNetwork network;
  private LoadBalancer balancer;

  /// The responses of the health pages, as in `docs/operate/monitoring.md`.
  private enum State {
    READY,
    WITHOUT_QUORUM,
    STARTING
  }

  /// Responds to a request with its index. The operation `Hold` first waits for [#release].
  private final class Server implements AutoCloseable {
    private final int index;
    private final HttpServer http;
    private volatile State state = State.READY;

    Server(int index) throws IOException {
      this.index = index;
      NetworkNamespace place = network.networks().get(index);
      http = place.open(() -> HttpServer.create(new InetSocketAddress(place.host(), PORT), 0));
      http.createContext("/", this::serve);
      http.setExecutor(threads);
      http.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
      try (exchange) {
        exchange.getRequestBody().readAllBytes();
        if (String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Target"))
            .endsWith("Hold")) {
          holder.complete(index);
          release.join();
        }
        boolean passes =
            switch (exchange.getRequestURI().getPath()) {
              case "/health/ready" -> state == State.READY;
              case "/health" -> state != State.STARTING;
              default -> true;
            };
        byte[] body = Integer.toString(index).getBytes(UTF_8);
        exchange.sendResponseHeaders(passes ? 200 : 503, body.length);
        exchange.getResponseBody().write(body);
      }
    }

    @Override
    public void close() {
      http.stop(0);
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    network = lifecycle.add(SplitNetwork.open(SERVERS + 1));
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < SERVERS; i++) {
      servers.add(lifecycle.add(new Server(i)));
      addresses.add(network.networks().get(i).host() + ":" + PORT);
    }
    balancer =
        lifecycle.add(
            LoadBalancer.startWithoutTls(
                directory.resolve("cluster"), network.networks().get(BALANCER), addresses));
    awaitTargets(LIMIT, 0, 1, 2);
  }

  @AfterEach
  void stop() {
    release.complete(true);
    lifecycle.close();
    threads.shutdownNow();
  }

  @Test
  void requestsGoToTheBestServersAndAreNeverRejected() throws Exception {
    servers.get(0).state = State.WITHOUT_QUORUM;
    awaitTargets(AVOIDED, 1, 2);

    servers.get(1).state = State.WITHOUT_QUORUM;
    servers.get(2).state = State.STARTING;
    awaitTargets(LIMIT, 0, 1);

    servers.forEach(server -> server.state = State.STARTING);
    Await.until(
        LIMIT, "failed checks", () -> balancer.log().contains("'evenkeel-serving' has no server"));
    awaitTargets(LIMIT, 0, 1, 2);

    servers.get(2).state = State.READY;
    awaitTargets(AVOIDED, 2);
  }

  @Test
  void serversThatRefuseConnectionsFailNoRequest() throws Exception {
    servers.get(0).close();
    servers.get(1).close();
    assertThat(targets()).containsExactly(2);
  }

  @Test
  void aSlowRequestOutlastsTheFailedChecksOfItsServer() throws Exception {
    Future<Response> held = threads.submit(() -> call("Hold"));
    servers.get(holder.get()).state = State.STARTING;
    Await.sleep(ABORTED);
    assertThat(balancer.log()).contains("is DOWN");
    release.complete(true);
    assertThat(held.get().status()).isEqualTo(200);
  }

  @Test
  void aLostMachineIsAvoidedAndItsRequestsAreAborted() throws Exception {
    Future<Response> held = threads.submit(() -> call("Hold"));
    int lost = holder.get();
    network.cut(BALANCER, lost);
    network.cut(lost, BALANCER);

    assertThat(held).succeedsWithin(ABORTED).extracting(Response::status).isEqualTo(502);
    Await.until(
        MARGIN,
        "failed checks",
        () -> balancer.log().contains("evenkeel/node-" + (lost + 1) + " is DOWN"));
    assertThat(targets()).hasSize(SERVERS - 1).doesNotContain(lost);
  }

  private void awaitTargets(Duration limit, Integer... expected) throws Exception {
    Await.until(
        limit, "requests to " + List.of(expected), () -> targets().equals(Set.of(expected)));
  }

  /// Sends requests, all of which must succeed, and returns the servers that received them.
  private Set<Integer> targets() throws IOException {
    Set<Integer> targets = new HashSet<>();
    for (int i = 0; i < 4 * SERVERS; i++) {
      Response response = call("Echo");
      assertThat(response.status()).as(response.body()).isEqualTo(200);
      targets.add(Integer.parseInt(response.body()));
    }
    return targets;
  }

  private Response call(String operation) throws IOException {
    try (Connection connection = balancer.connect()) {
      return connection.call(operation, "{}");
    }
  }
}
