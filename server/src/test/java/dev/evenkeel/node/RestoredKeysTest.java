package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.kit.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class RestoredKeysTest {
  @TempDir private Path directory;

  private String archive;
  private AccessClient revoked;

  @BeforeEach
  void loseTheClusterAndKeepKeysThatMissedARemoval() throws Exception {
    archive = "archive=file:" + directory.resolve("archive");
    try (KeyedNode lost = new KeyedNode(directory.resolve("lost"), archive)) {
      assertThat(lost.run(lost.root(), "create", "orders", "id").status()).isZero();
      revoked = lost.addKey();
      // These are the keys of a node that is down from now on.
      String stale = keys(directory.resolve("lost")).merge("");
      keys(directory.resolve("new")).merge(stale);
      assertThat(lost.run(lost.root(), "keys", "remove", revoked.id()).status()).isZero();
      Await.until("the record", () -> lost.removedKeys().containsKey(revoked.id()));
    }
  }

  @Test
  void aRestoreIntoARunningClusterRemovesTheKey() throws Exception {
    try (KeyedNode restored = new KeyedNode(directory.resolve("new"), archive)) {
      AccessClient client = revoked.at(restored.root().endpoint());
      assertThat(client.call("ListTables", "{}").code()).isEqualTo("OK");
      restored.restoreRegion();
      Await.until(
          "the removal",
          () -> client.call("ListTables", "{}").code().equals("UnrecognizedClientException"));
      assertThat(restored.root().call("ListTables", "{}").code()).isEqualTo("OK");
    }
  }

  @Test
  void aNewNodeRemovesTheKeyBeforeItServes() throws Exception {
    Path pending = directory.resolve("new");
    new NodeLauncher().prepareRestore(SettingsFixture.of(pending, archive), null, "", null);
    try (KeyedNode restored = new KeyedNode(pending, archive)) {
      assertThat(revoked.at(restored.root().endpoint()).call("ListTables", "{}").code())
          .as("the first request after 'restore region'")
          .isEqualTo("UnrecognizedClientException");
    }
  }

  private static AccessKeys keys(Path directory) throws CommandException {
    return new NodeLauncher().accessKeys(SettingsFixture.of(directory));
  }
}
