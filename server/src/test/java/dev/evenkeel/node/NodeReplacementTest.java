package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies that a replacement for an initial member gets its access keys from the cluster when it
/// binds beyond loopback.
@Tag("extended")
class NodeReplacementTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String WILDCARD = "0.0.0.0";

  @TempDir private Path directory;
  private final SortedMap<Integer, MemberSettings.Peer> peers = new TreeMap<>();
  private final List<Launcher.Running> running = new ArrayList<>();

  @BeforeEach
  void choosePorts() {
    peers.put(1, new MemberSettings.Peer("a", LOOPBACK, ReservedPort.next()));
    peers.put(2, new MemberSettings.Peer("b", LOOPBACK, ReservedPort.next()));
    peers.put(3, new MemberSettings.Peer("c", LOOPBACK, ReservedPort.next()));
  }

  @AfterEach
  void stop() {
    running.forEach(Launcher.Running::close);
  }

  @Test
  void replacementRequiresTheClustersKeyFromItsFirstRequest() throws Exception {
    AccessKey key = new NodeLauncher().accessKeys(settings(1, "node-1", LOOPBACK, null)).add();
    bootstrapAndLoseNode3();
    InetSocketAddress listen = new InetSocketAddress(WILDCARD, peers.lastEntry().getValue().port());
    running.add(new NodeLauncher().start(settings(3, "empty", WILDCARD, listen), _ -> {}));
    String endpoint = "http://127.0.0.1:" + running.getLast().address().getPort();
    Shell shell = new Shell();
    assertThat(shell.run("tables", "--endpoint", endpoint)).isEqualTo(1);
    shell.variables.put("AWS_ACCESS_KEY_ID", key.id());
    shell.variables.put("AWS_SECRET_ACCESS_KEY", key.secret());
    assertThat(shell.run("tables", "--endpoint", endpoint)).as(shell.err()).isZero();
  }

  @Test
  void replacementDoesNotStartIfTheClusterHasNoKeys() throws Exception {
    bootstrapAndLoseNode3();
    assertThatThrownBy(
            () -> new NodeLauncher().start(settings(3, "empty", WILDCARD, null), _ -> {}))
        .hasMessageContaining("add a key first");
  }

  private void bootstrapAndLoseNode3() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      CompletionService<Launcher.Running> finished = new ExecutorCompletionService<>(threads);
      List<Future<Launcher.Running>> starts = new ArrayList<>();
      for (int node : peers.keySet()) {
        Settings settings = settings(node, "node-" + node, LOOPBACK, null);
        starts.add(finished.submit(() -> new NodeLauncher().start(settings, _ -> {})));
      }
      // If one node fails to start, the others wait for it forever.
      finished.take().get();
      for (Future<Launcher.Running> start : starts) {
        running.add(start.get());
      }
    } finally {
      threads.shutdownNow();
    }
    running.removeLast().close();
  }

  private Settings settings(
      int node, String name, String bind, @Nullable InetSocketAddress listen) {
    return SettingsFixture.of(
        directory.resolve(name),
        "bind=" + bind,
        "allow-plaintext=clients,nodes",
        "partitions=1",
        "node=" + node,
        SettingsFixture.nodes(peers),
        "listen=" + (listen == null ? "" : listen.getHostString() + ":" + listen.getPort()));
  }
}
