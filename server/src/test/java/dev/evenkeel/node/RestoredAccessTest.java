package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.FileObjectStore;
import dev.evenkeel.service.archive.ForeignArchive;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which applications can still connect after a cluster has been restored from its archive.
@Tag("extended")
@SuppressWarnings("NullAway.Init")
class RestoredAccessTest {
  private static final String UNKNOWN = "UnrecognizedClientException";

  @TempDir private Path root;
  private AccessClient application;
  private AccessClient user;
  private AccessClient revoked;

  private String archive() {
    return "archive=file:" + root.resolve("archive");
  }

  private String keyFile(EncryptionKeys keys) throws IOException {
    return "encryption-keys=" + Files.write(root.resolve("archive.keys"), keys.toFile());
  }

  private void loseCluster(String encryption) throws Exception {
    try (KeyedNode lost = new KeyedNode(root.resolve("lost"), "zones=1", archive(), encryption)) {
      lost.root().createTable("orders", "").ok();
      user = lost.root().newUser("shop", AccessClient.allow("dynamodb:*", "*"));
      revoked = lost.addKey();
      lost.run(lost.root(), "keys", "remove", revoked.id());
      application = lost.addKey();
      awaitArchived(application.id());
    }
  }

  private void awaitArchived(String id) throws IOException {
    ObjectStore objects = new ForeignArchive(stored(), () -> TestKeys.upTo(2));
    Await.until(
        "the archive lists " + id,
        () -> {
          for (String name : objects.list("keys/ids/", "")) {
            if (new String(Objects.requireNonNull(objects.get(name)), UTF_8).contains(id)) {
              return true;
            }
          }
          return false;
        });
  }

  private ObjectStore stored() {
    return new FileObjectStore(root.resolve("archive"), 0, 0);
  }

  private List<String> responses(URI endpoint) {
    return Stream.of(application, user, revoked)
        .map(each -> each.at(endpoint).call("ListTables", "{}").code())
        .toList();
  }

  @Test
  void theKeyFileRestoresTheKeysOfTheRestoredClusterOnly() throws Exception {
    String keys = keyFile(TestKeys.upTo(1));
    loseCluster(keys);
    AccessClient stranger;
    try (KeyedNode abandoned =
        new KeyedNode(root.resolve("abandoned"), "zones=1", archive(), keys)) {
      stranger = abandoned.root();
      awaitArchived(stranger.id());
    }

    try (KeyedNode next = new KeyedNode(root.resolve("new"), "zones=1", archive(), keys)) {
      URI endpoint = next.root().endpoint();
      assertThat(next.run(next.root(), "restore", "tables", "--dry-run").text())
          .contains("access keys: 2")
          .doesNotContain("warning");
      assertThat(responses(endpoint)).containsOnly(UNKNOWN);

      next.restoreRegion();
      assertThat(responses(endpoint)).containsExactly("OK", "OK", UNKNOWN);
      assertThat(stranger.at(endpoint).call("ListTables", "{}").code()).isEqualTo(UNKNOWN);

      next.run(next.root(), "keys", "remove", application.id());
      Await.until("the removal", () -> responses(endpoint).getFirst().equals(UNKNOWN));
      assertThat(next.run(next.root(), "restore", "tables").status()).isZero();
      assertThat(responses(endpoint)).containsExactly(UNKNOWN, "OK", UNKNOWN);
    }
  }

  @Test
  void anEmptyDirectoryHasTheKeysBeforeItServes() throws Exception {
    String keys = keyFile(TestKeys.upTo(1));
    loseCluster(keys);
    Settings settings =
        SettingsFixture.of(
            root.resolve("new"),
            "zones=1",
            "bind=0.0.0.0",
            "allow-plaintext=clients",
            archive(),
            keys);

    new NodeLauncher().prepareRestore(settings, null, "", null);
    try (Launcher.Running node = new NodeLauncher().start(settings, _ -> {})) {
      assertThat(responses(URI.create("http://127.0.0.1:" + node.address().getPort())))
          .containsExactly("OK", "OK", UNKNOWN);
    }
  }

  @Test
  void aPlainArchiveHasNoSecretsAndTheRestoreNamesTheLostKeys() throws Exception {
    loseCluster("encryption-keys=");
    try (Stream<Path> files = Files.walk(root.resolve("archive"))) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file ->
              assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                  .doesNotContain(application.secret()));
    }
    String planted = stored().list("keys/ids/", "").getFirst().replace("/ids/", "/secrets/");
    stored().put(planted, "PLANTED 1 1 0123456789abcdef\n".getBytes(UTF_8));

    try (KeyedNode next = new KeyedNode(root.resolve("new"), "zones=1", archive())) {
      URI endpoint = next.root().endpoint();
      assertThat(next.restoreRegion())
          .contains("will not work", application.id(), user.id() + " (user shop)")
          .doesNotContain(revoked.id());
      assertThat(responses(endpoint)).containsOnly(UNKNOWN);
      assertThat(next.root().as("PLANTED", "0123456789abcdef").call("ListTables", "{}").code())
          .isEqualTo(UNKNOWN);

      Path master = root.resolve("lost/keys/master.key");
      assertThat(
              next.run(next.root(), "restore", "tables", "--master-key", master.toString()).text())
          .contains("access keys: 2")
          .doesNotContain("warning");
      assertThat(responses(endpoint)).containsExactly("OK", "OK", UNKNOWN);
      assertThat(String.join("", next.auditLog()))
          .contains("RestoreRegion")
          .doesNotContain(Files.readString(master));
    }
  }
}
