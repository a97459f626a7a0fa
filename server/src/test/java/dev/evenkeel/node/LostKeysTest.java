package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.ArchivedKeys;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.runtime.FileObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cli.server.Banner;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A single process that has had keys accepts any credentials only with `--allow-anonymous`.
@Tag("extended")
class LostKeysTest {
  private static final String REJECTED = "UnrecognizedClientException";
  private static final String UNSIGNED = "MissingAuthenticationTokenException";

  @TempDir private Path directory;

  @Test
  void doesNotStartWithoutItsKeysUntilTheOperatorAddsOne() throws Exception {
    try (KeyedNode node = new KeyedNode(directory)) {
      Await.until("the record of a key", () -> !node.removedKeys().isEmpty());
    }
    DirectoryTrees.delete(directory.resolve("keys"));

    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(this::startAndCallAsAStranger)
          .hasMessageContaining("has had access keys")
          .hasMessageContaining("run 'evenkeel keys add'");
    }
    String added = keys().add().id();
    assertThat(startAndCallAsAStranger()).isEqualTo(REJECTED);
    keys().remove(added);
    assertThat(
            StartCheck.obstacles(
                SettingsFixture.of(directory),
                InetAddress.getLoopbackAddress(),
                RealEnvironment.heap()))
        .singleElement()
        .asString()
        .contains("--allow-anonymous");
    assertThatThrownBy(this::startAndCallAsAStranger).hasMessageContaining("--allow-anonymous");
    assertThat(startAndCallAsAStranger("allow-anonymous=true")).isEqualTo("OK");
  }

  @Test
  void staysClosedWhenItsLastKeyIsRemoved() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "zones=1")) {
      keys().remove(node.root().id());

      Await.until("the removal", () -> listTables(node.root()).equals(REJECTED));
      assertThat(listTables(node.root().as("", ""))).isEqualTo(UNSIGNED);
      assertThat(listTables(node.addKey())).isEqualTo("OK");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRestoreWithoutTheSecretsIsClosedUntilAKeyIsAdded(boolean isAtStart) throws Exception {
    String archive = "archive=file:" + directory.resolve("archive");
    try (KeyedNode lost = new KeyedNode(directory.resolve("lost"), "zones=1", archive)) {
      lost.root().createTable("orders", "").ok();
      Await.until("the record of a key", () -> !lost.removedKeys().isEmpty());
    }
    Settings settings = SettingsFixture.of(directory.resolve("new"), "zones=1", archive);
    if (isAtStart) {
      new NodeLauncher().prepareRestore(settings, null, "", null);
    }

    try (Launcher.Running node = new NodeLauncher().start(settings, _ -> {})) {
      node.restore("", null);
      AccessClient stranger =
          new AccessClient(URI.create(Banner.endpoint(node.address())), "", "", "");
      assertThat(listTables(stranger)).isEqualTo(UNSIGNED);
      assertThat(Banner.of(settings, node)).contains("closed", "evenkeel keys add");

      AccessKey key = new NodeLauncher().accessKeys(settings).add();
      Await.until("the key", () -> listTables(stranger.as(key.id(), key.secret())).equals("OK"));
    }
  }

  @Test
  void aReusedDirectoryDoesNotStartUntilTheArchiveHasBeenChecked() throws Exception {
    Path archive = directory.resolve("archive");
    String[] settings = {"zones=1", "archive=file:" + archive};
    Path reused = directory.resolve("reused");
    AccessClient removed;
    AccessClient successor;
    try (KeyedNode lost = new KeyedNode(directory.resolve("lost"), settings)) {
      Files.createDirectories(reused.resolve("keys"));
      for (String name : List.of("keys/master.key", "keys/access-keys.json")) {
        Files.copy(directory.resolve("lost").resolve(name), reused.resolve(name));
      }
      removed = lost.root();
      successor = lost.addKey();
      lost.run(successor, "keys", "remove", removed.id());
      Await.until(
          "the archived removal", () -> archivedIds(archive).equals(List.of(successor.id())));
    }
    // A file in place of the directory makes every read fail.
    Path away = Files.move(archive, directory.resolve("away"));
    Files.createFile(archive);
    Settings again = SettingsFixture.of(reused, settings);
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> new NodeLauncher().start(again, _ -> {}).close())
          .hasMessageContaining("cannot check the archive for removed access keys");
    }

    Files.delete(archive);
    Files.move(away, archive);
    try (Launcher.Running node = new NodeLauncher().start(again, _ -> {})) {
      URI endpoint = URI.create(Banner.endpoint(node.address()));
      assertThat(listTables(removed.at(endpoint))).isEqualTo(REJECTED);
      assertThat(listTables(successor.at(endpoint))).isEqualTo("OK");
    }
  }

  private List<String> archivedIds(Path archive) throws IOException {
    AccessKeys keys =
        AccessKeys.open(Files.createTempDirectory(directory, ""), RealEnvironment.CLOCK);
    try {
      new ArchivedKeys(keys, new FileObjectStore(archive, 0))
          .restore(directory.resolve("lost/keys/master.key"));
    } catch (IOException _) {
      // Nothing has been archived yet.
    }
    return keys.list().stream().map(AccessKey::id).toList();
  }

  @Test
  void staysOpenIfItNeverHadKeys() throws Exception {
    for (int start = 0; start < 2; start++) {
      assertThat(startAndCallAsAStranger()).isEqualTo("OK");
    }
  }

  @Test
  void staysClosedIfACopyWithOnlyRemovedKeysIsPutBackWhileItRuns() throws Exception {
    Path file = directory.resolve("keys/access-keys.json");
    try (KeyedNode node = new KeyedNode(directory)) {
      Path copy = Files.copy(file, directory.resolve("keys/copy"));
      String removed = node.root().id();
      AccessClient successor = node.addKey();
      keys().remove(removed);
      Await.until("the recorded removal", () -> node.removedKeys().containsKey(removed));

      Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);

      Await.until("the copy", () -> listTables(successor).equals(REJECTED));
      Await.until("the removal", () -> listTables(node.root()).equals(REJECTED));
    }
    assertThatThrownBy(this::startAndCallAsAStranger).hasMessageContaining("has had access keys");
  }

  private String startAndCallAsAStranger(String... settings) throws CommandException {
    try (Launcher.Running node =
        new NodeLauncher().start(SettingsFixture.of(directory, settings), _ -> {})) {
      URI endpoint = URI.create("http://127.0.0.1:" + node.address().getPort());
      return listTables(new AccessClient(endpoint, "any", "any", ""));
    }
  }

  private static String listTables(AccessClient client) {
    return client.call("ListTables", "{}").code();
  }

  private AccessKeys keys() throws CommandException {
    return new NodeLauncher().accessKeys(SettingsFixture.of(directory));
  }
}
