package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster whose nodes all use `--join`, and whose first node has `--bootstrap`.
@Tag("slow")
@Tag("long")
@Timeout(120)
class JoiningBootstrapTest {

  @TempDir private Path directory;
  private final List<Integer> ports =
      List.of(ReservedPort.next(), ReservedPort.next(), ReservedPort.next());
  private final List<Runnable> stops = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    stops.forEach(Runnable::run);
  }

  @Test
  void firstNodeBootstrapsOnceAndRejoinsWithAnEmptyDirectory() throws Exception {
    List<Future<Launcher.Running>> first = List.of(start(1, "1"), start(2, "2"), start(3, "3"));
    awaitRedundancy(first.getFirst().get(), 200);
    assertThat(first.getFirst().get().reserveStop()).isEmpty();
    run(first.getFirst().get(), "create", "places", "city");

    first.getLast().get().close();
    awaitRedundancy(first.getFirst().get(), 503);
    assertThat(first.getFirst().get().reserveStop()).isPresent();
    first.get(1).get().close();
    first.getFirst().get().close();

    // Longer than a sole node waits before it bootstraps.
    Future<Launcher.Running> empty = start(1, "empty");
    assertThatThrownBy(() -> empty.get(5, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    var _ = List.of(start(2, "2"), start(3, "3"));
    awaitRedundancy(empty.get(), 200);
    assertThat(run(empty.get(), "tables")).contains("places");
  }

  private Future<Launcher.Running> start(int node, String name) {
    List<String> addresses = ports.stream().map(port -> "127.0.0.1:" + port).toList();
    Settings settings =
        SettingsFixture.of(
            directory.resolve(name),
            "partitions=1",
            "no-canary=true",
            "node=" + node,
            "zone=zone" + node,
            "bootstrap=" + (node == 1),
            "listen=" + addresses.get(node - 1),
            "join=" + String.join(",", addresses));
    FutureTask<Launcher.Running> started =
        new FutureTask<>(() -> new NodeLauncher().start(settings, stops::add));
    Thread.ofPlatform().start(started);
    return started;
  }

  private static String run(Launcher.Running node, String... arguments) {
    Shell shell = new Shell();
    shell.variables.put("AWS_ENDPOINT_URL", endpoint(node));
    assertThat(shell.run(arguments)).as(shell.err()).isZero();
    return shell.out();
  }

  private static void awaitRedundancy(Launcher.Running node, int status) throws Exception {
    URI page = URI.create(endpoint(node) + "/health/redundant");
    Await.until(
        "status " + status,
        () -> ((HttpURLConnection) page.toURL().openConnection()).getResponseCode() == status);
  }

  private static String endpoint(Launcher.Running node) {
    return "http://127.0.0.1:" + node.address().getPort();
  }
}
