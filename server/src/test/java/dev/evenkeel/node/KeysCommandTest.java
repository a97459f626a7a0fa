package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which commands create a data directory.
class KeysCommandTest {
  private final Shell shell = new Shell();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "keys add",
        "keys add --policy read-only",
        "keys list",
        "keys remove AKIA",
        "keys rotate-iam",
        "keys revoke-iam --yes",
        "encryption status",
        "unblock"
      })
  void theDefaultDirectoryIsNeverCreated(String command) {
    assertThat(shell.run(command.split(" "))).isNotZero();
    assertThat(Path.of("evenkeel-data")).doesNotExist();
  }

  @Test
  void onlyAddCreatesANamedDirectory(@TempDir Path parent) {
    Path directory = parent.resolve("new");
    assertThat(shell.run("keys", "list", "--data-dir=" + directory)).isOne();
    assertThat(directory).doesNotExist();

    assertThat(shell.run("keys", "add", "--data-dir=" + directory)).isZero();
    assertThat(directory.resolve("keys/access-keys.json")).exists();
  }
}
