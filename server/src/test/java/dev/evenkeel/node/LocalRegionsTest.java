package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the manual's steps for `evenkeel start --regions`.
@Tag("slow")
@Tag("long")
class LocalRegionsTest {
  private static final String KEY = "{\"id\":\"1\"}";

  private final Shell east = new Shell();
  private final Shell west = new Shell();
  @TempDir private Path directory;

  @SuppressWarnings("NullAway.Init")
  private Launcher.Running node;

  private void start() throws Exception {
    node = new NodeLauncher().start(SettingsFixture.of(directory, "regions=east,west"), _ -> {});
    east.variables.put("EVENKEEL_ENDPOINT", "http://127.0.0.1:" + node.port("east"));
    west.variables.put("EVENKEEL_ENDPOINT", "http://127.0.0.1:" + node.port("west"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String run(Shell shell, String command) {
    assertThat(shell.run(command.split(" ", -1))).as(shell::err).isZero();
    return shell.out();
  }

  private static void awaitValue(Shell shell, String value) {
    Await.until(
        "the item has the value " + value,
        () -> shell.run("get", "orders", KEY) == 0 && shell.out().contains(value));
  }

  private static String put(String value) {
    return "put orders {\"id\":\"1\",\"v\":\"" + value + "\"}";
  }

  @Test
  void regionsResolveAConflictSurviveARestartAndFailOver() throws Exception {
    start();
    run(east, "create orders id:S");
    run(east, put("original"));
    run(east, "replicas add orders west");
    awaitValue(west, "original");

    run(east, "link east west --cut");
    run(east, put("earlier"));
    run(west, put("later"));
    assertThat(run(east, "get orders " + KEY)).contains("earlier");
    Await.until("the cut is reported", () -> east.run("replicas") == 1);
    node.close();
    start();
    awaitValue(east, "later");
    Await.until("the regions are in contact", () -> east.run("replicas") == 0);
    assertThat(run(east, "replicas verify orders")).contains("are equal");

    run(west, "isolate east");
    assertThat(east.run("get", "orders", KEY)).isOne();
    run(west, "replicas remove-lost east --yes");
    run(west, put("survivor"));
    run(west, "isolate east --end");
    Await.until("the lost region rejects writes", () -> east.run(put("late").split(" ", -1)) == 1);
    assertThat(east.err()).contains("has been removed");
    awaitValue(west, "survivor");
  }

  @Test
  void peerOperationsRejectTheKeysOfClients() throws Exception {

    AccessKey key = new NodeLauncher().accessKeys(SettingsFixture.of(directory)).add();
    start();
    AccessClient root =
        new AccessClient(
            URI.create("http://127.0.0.1:" + node.port("east")), key.id(), key.secret(), "");

    for (AccessClient client : List.of(root, root.as("", ""))) {
      assertThat(client.call(PeerTransport.SERVICE + "Replicate", "{}").status())
          .isBetween(400, 403);
    }
  }
}
