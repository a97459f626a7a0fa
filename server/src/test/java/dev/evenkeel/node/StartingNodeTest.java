package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster member's endpoint before and after it has a quorum.
@Tag("extended")
@Timeout(120)
class StartingNodeTest {

  @TempDir private Path directory;
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<Runnable> stops = new CopyOnWriteArrayList<>();
  private final SortedMap<Integer, MemberSettings.Peer> peers = new TreeMap<>();
  private final int port = ReservedPort.next();

  StartingNodeTest() {
    for (int node = 1; node <= 3; node++) {
      peers.put(node, new MemberSettings.Peer("zone" + node, "127.0.0.1", ReservedPort.next()));
    }
  }

  @AfterEach
  void stop() {
    client.close();
    stops.forEach(Runnable::run);
  }

  private Future<Launcher.Running> start(int node) {
    Settings settings =
        SettingsFixture.of(
            directory.resolve("node-" + node),
            "port=" + (node == 1 ? port : 0),
            "partitions=1",
            "node=" + node,
            SettingsFixture.nodes(peers));
    FutureTask<Launcher.Running> started =
        new FutureTask<>(() -> new NodeLauncher().start(settings, stops::add));
    Thread.ofPlatform().start(started);
    return started;
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  private int status(String path) throws Exception {
    try {
      return client.send(request(path).build(), HttpResponse.BodyHandlers.ofString()).statusCode();
    } catch (ConnectException _) {
      return 0;
    }
  }

  private String page(String path) throws Exception {
    return client.send(request(path).build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  private void awaitStatus(String path, int status) throws Exception {
    Await.until(path + " returns " + status, () -> status(path) == status);
  }

  private HttpResponse<String> listTables() throws Exception {
    return client.send(
        request("/")
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", "DynamoDB_20120810.ListTables")
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void onlyLivenessPassesWithoutAQuorum() throws Exception {
    Future<Launcher.Running> first = start(1);
    awaitStatus("/health/live", 200);
    for (String path : List.of("/", "/health", "/health/ready", "/status", "/console/session")) {
      assertThat(status(path)).as(path).isEqualTo(503);
    }
    assertThat(client.send(request("/status").build(), HttpResponse.BodyHandlers.ofString()).body())
        .startsWith("{\"nodes\":[],\"state\":\"unknown\",\"problems\":[\"the node is starting");
    assertThat(page("/metrics")).contains("evenkeel_starting 1");
    Await.value(
        () -> page("/health/ready"), text -> text.matches("(?s).*node 2 at .*node 3 at .*"));
    assertThat(status("/console/")).isEqualTo(200);
    assertThat(page("/console/session")).contains("node 2 at ", "node 3 at ", "\"needsKey\":false");
    assertThat(listTables().statusCode()).isEqualTo(503);
    assertThat(listTables().headers().firstValue("x-amz-retry-after")).hasValue("1000");
    assertThat(listTables().body()).contains("#ServiceUnavailable", "waiting for a quorum");
    assertThat(first).as("startup, which the banner and the ready file wait for").isNotDone();

    List<Future<Launcher.Running>> others = List.of(start(2), start(3));
    first.get();
    assertThat(page("/metrics")).contains("evenkeel_starting 0", "evenkeel_alarms_evaluating");
    assertThat(listTables().statusCode()).isEqualTo(200);
    awaitStatus("/health/ready", 200);

    for (Future<Launcher.Running> other : others) {
      other.get().close();
    }
    awaitStatus("/health/ready", 503);
    assertThat(status("/health/live")).isEqualTo(200);
  }
}
