package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests who may collect a support bundle, and which processes it covers.
@Tag("slow")
@Tag("long")
@Timeout(180)
class SupportBundleTest {
  private static final String SECRET = "a-secret-for-all-keys";
  private static final int ROUTER = 4;
  private static final List<String> LOCAL_FILES =
      List.of(
          "versions.json",
          "settings.json",
          "status.json",
          "metrics.txt",
          "log.jsonl",
          "threads.txt");

  @TempDir private Path directory;

  private final List<Runnable> stops = new CopyOnWriteArrayList<>();
  private final SortedMap<Integer, MemberSettings.Peer> peers = new TreeMap<>();
  private final List<Integer> ports = Stream.generate(ReservedPort::next).limit(ROUTER).toList();

  SupportBundleTest() {
    for (int node = 1; node <= 3; node++) {
      peers.put(node, new MemberSettings.Peer("zone" + node, "127.0.0.1", ReservedPort.next()));
    }
  }

  @AfterEach
  void stop() {
    stops.forEach(Runnable::run);
  }

  private Settings settings(int node) {
    Path data = directory.resolve("node-" + node);
    String port = "port=" + ports.get(node - 1);
    return node == ROUTER
        ? SettingsFixture.of(
            data,
            port,
            "node=" + node,
            "roles=router",
            "zone=zone1",
            "join=" + peers.get(1),
            "no-canary=true")
        : SettingsFixture.of(
            data,
            port,
            "node=" + node,
            SettingsFixture.nodes(peers),
            "partitions=1",
            "no-canary=true");
  }

  /// Returns once the process listens.
  private Future<Launcher.Running> start(int node) {
    FutureTask<Launcher.Running> started =
        new FutureTask<>(() -> new NodeLauncher().start(settings(node), stops::add));
    Thread.ofPlatform().start(started);
    Await.until("the process listens", () -> listens(ports.get(node - 1)));
    return started;
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  private AccessClient client(int node, String key) {
    return new AccessClient(URI.create("http://127.0.0.1:" + ports.get(node - 1)), key, SECRET, "");
  }

  private void assertDenied(AccessClient caller, String reason) throws IOException {
    CollectedBundle bundle = CollectedBundle.of(caller, directory).exitedWith(1);
    assertThat(bundle.printed()).contains(reason);
    assertThat(bundle.files()).isEmpty();
  }

  private static void assertCovers(CollectedBundle bundle, int... nodes) {
    for (int node : nodes) {
      assertThat(bundle.files().keySet())
          .as(bundle.printed())
          .containsAll(LOCAL_FILES.stream().map(file -> "node-" + node + "/" + file).toList());
      assertThat(bundle.file("node-" + node + "/settings.json"))
          .contains("\"node\":{\"value\":\"" + node);
    }
  }

  @Test
  void needsAnOperatorsPermission() throws Exception {
    try (KeyedNode node = new KeyedNode(directory.resolve("data"), "zones=1")) {
      // First, because waiting for a new key uses up the audit log's limit for unknown callers.
      assertDenied(node.root().as(node.root().id(), SECRET), "signature");
      CollectedBundle.of(node.addKey("--policy", "operator"), directory).exitedWith(0);
      assertDenied(node.addKey("--policy", "monitoring"), "evenkeel:GetDiagnostics");
      assertDenied(
          node.root().newUser("app", AccessClient.allow("dynamodb:*", "*")),
          "evenkeel:GetDiagnostics");
      Await.until(
          "the denials are audited",
          () ->
              node.auditLog().stream().filter(line -> line.contains("GetDiagnostics")).count()
                  == 3);

      assertThat(node.run(node.root(), "support-bundle", "--output", "-").text())
          .contains("manifest.json", "Wrote the bundle (1 process).");

      AccessClient narrow =
          node.root().newUser("narrow", AccessClient.allow("evenkeel:GetDiagnostics", "*"));
      assertThat(CollectedBundle.of(narrow, directory).exitedWith(7).printed())
          .contains("Missing node-1/alarms.json", "evenkeel:ListAlarms");
    }
  }

  @Test
  void coversANodeThatStartedWithoutAQuorum() throws Exception {
    AccessKeys keys = new NodeLauncher().accessKeys(settings(1));
    keys.add("operator", SECRET, new AccessKey.Grant("operator", List.of()));
    keys.add("monitoring", SECRET, new AccessKey.Grant("monitoring", List.of()));
    Future<Launcher.Running> started = start(1);

    // The endpoint is down too.
    CollectedBundle bundle =
        CollectedBundle.of(
                client(2, "operator"), directory, "--node-url=1=" + client(1, "").endpoint())
            .exitedWith(7);

    assertCovers(bundle, 1);
    assertThat(bundle.file("node-1/status.json")).contains("waiting for a quorum");
    assertThat(bundle.file("manifest.json")).contains("\"complete\":false", "node-2", "node-3");
    assertDenied(client(1, "monitoring"), "evenkeel:GetDiagnostics");
    assertDenied(client(1, "unknown"), "only the keys in its key file");
    assertThat(started).isNotDone();
  }

  @Test
  void findsEveryProcessBeforeAndAfterTheLossOfAQuorum() throws Exception {
    AccessClient caller = client(1, "anonymous");
    Future<Launcher.Running> first = start(1);
    assertThat(CollectedBundle.of(caller, directory).exitedWith(7).printed())
        .contains("is node 1; if node 2 is running, pass --node-url 2=URL");
    List<Future<Launcher.Running>> others = List.of(start(2), start(3));
    first.get();
    start(ROUTER).get();
    Await.until(
        "all processes have announced their URLs",
        () ->
            caller.call("EvenkeelAdmin_1.DescribeCanaries", "{}").all("url").size()
                == ports.size());
    assertCovers(CollectedBundle.of(caller, directory), 1, 2, 3, ROUTER);

    for (Future<Launcher.Running> other : others) {
      other.get().close();
    }
    CollectedBundle bundle = CollectedBundle.of(caller, directory).exitedWith(7);

    assertCovers(bundle, 1, ROUTER);
    assertThat(bundle.files().keySet()).contains("node-1/alarms.json");
    assertThat(bundle.printed())
        .contains("Missing node-2: ", "Missing node-3: ", "2 processes, incomplete");
  }

  @Test
  void neverReplacesAFile() throws IOException {
    Path file = Files.writeString(directory.resolve("bundle.zip"), "earlier");
    Shell shell = new Shell();

    assertThat(
            shell.run(
                "support-bundle", "--output=" + file, "--endpoint=" + client(1, "").endpoint()))
        .isEqualTo(1);
    assertThat(shell.err()).contains("it already exists");
    assertThat(file).hasContent("earlier");
  }
}
