package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A single process that has had keys accepts any credentials only after the operator has removed
/// its last key.
@Tag("extended")
class LostKeysTest {
  private static final String REJECTED = "UnrecognizedClientException";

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
    assertThat(startAndCallAsAStranger()).isEqualTo("OK");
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
    assertThat(startAndCallAsAStranger()).isEqualTo(REJECTED);
  }

  private String startAndCallAsAStranger() throws CommandException {
    try (Launcher.Running node = new NodeLauncher().start(SettingsFixture.of(directory), _ -> {})) {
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
