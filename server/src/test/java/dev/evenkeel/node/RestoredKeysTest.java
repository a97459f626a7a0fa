package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.SettingsFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredKeysTest {
  @Test
  void aRestoreRemovesAKeyThatItsMasterKeysNodeStillHad(@TempDir Path directory) throws Exception {
    String archive = "archive=file:" + directory.resolve("archive");
    AccessClient revoked;
    try (KeyedNode lost = new KeyedNode(directory.resolve("lost"), archive)) {
      assertThat(lost.run(lost.root(), "create", "orders", "id").status()).isZero();
      revoked = lost.addKey();
      // These are the keys of a node that is down from now on.
      new NodeLauncher()
          .accessKeys(SettingsFixture.of(directory.resolve("new")))
          .merge(
              new NodeLauncher()
                  .accessKeys(SettingsFixture.of(directory.resolve("lost")))
                  .merge(""));
      assertThat(lost.run(lost.root(), "keys", "remove", revoked.id()).status()).isZero();
      AccessClient.await("the record", () -> lost.removedKeys().containsKey(revoked.id()));
    }

    try (KeyedNode restored = new KeyedNode(directory.resolve("new"), archive)) {
      AccessClient client = revoked.at(restored.root().endpoint());
      assertThat(client.call("ListTables", "{}").code()).isEqualTo("OK");
      restored.restoreRegion();
      AccessClient.await(
          "the removal",
          () -> client.call("ListTables", "{}").code().equals("UnrecognizedClientException"));
      assertThat(restored.root().call("ListTables", "{}").code()).isEqualTo("OK");
    }
  }
}
