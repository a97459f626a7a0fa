package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Enables encryption on a real node that already has data, and then takes its keys away.
@Tag("extended")
class EncryptionTest {
  private static final String SSE = ",'SSESpecification':{'Enabled':true}";

  @Test
  void aTableReportsEncryptionOnlyIfTheArchiveAndTheVolumesHaveIt(@TempDir Path root)
      throws Exception {
    Path data = root.resolve("data");
    String keys = "encryption-keys=" + Files.write(root.resolve("keys"), TestKeys.upTo(1).toFile());
    try (KeyedNode node = new KeyedNode(data, "zones=1", keys, "encrypted-volumes=true")) {
      node.root().createTable("earlier", SSE).ok();
    }
    try (KeyedNode node = new KeyedNode(data, "zones=1", keys)) {
      AccessClient client = node.root();
      client.createTable("plain", "").ok();
      for (AccessClient.Result rejected :
          List.of(
              client.createTable("later", SSE),
              client.call("UpdateTable", "{'TableName':'plain'" + SSE + "}"),
              restore(client, "plain", ",'SSESpecificationOverride':{'Enabled':true}"))) {
        assertThat(rejected.code()).isEqualTo("ValidationException");
        assertThat(rejected.body()).contains("--encrypted-volumes").doesNotContain("active key");
      }

      assertThat(client.createTable("earlier", SSE).code()).isEqualTo("ResourceInUseException");
      assertThat(restore(client, "earlier", "").ok().get("SSEType")).isEqualTo("KMS");
      assertThat(node.run(client, "status", "--text").text())
          .contains("reports encryption, but the volumes");
    }
  }

  private static AccessClient.Result restore(AccessClient client, String table, String more) {
    String backup =
        "'BackupArn':'%s'"
            .formatted(
                client
                    .call("CreateBackup", "{'TableName':'" + table + "','BackupName':'once'}")
                    .get("BackupArn"));
    Await.until(
        "the backup",
        () -> client.call("DescribeBackup", "{" + backup + "}").body().contains("AVAILABLE"));
    return client.call(
        "RestoreTableFromBackup", "{'TargetTableName':'restored'," + backup + more + "}");
  }

  @Test
  void encryptionBeginsWithoutARestartAndAMissingKeyChangesNothing(@TempDir Path root)
      throws Exception {
    Path data = root.resolve("data");
    Path keys =
        Files.write(root.resolve("keys"), EncryptionKeys.NONE.plus(TestKeys.key(1)).toFile());
    String archive = "archive=file:" + root.resolve("archive");
    String id = TestKeys.key(1).id();
    try (KeyedNode node = new KeyedNode(data, "zones=1", archive, "encryption-keys=" + keys)) {
      assertThat(node.root().createTable("orders", SSE).body())
          .contains("ValidationException", "the archive has no active key", "--encrypted-volumes");
      assertThat(node.run(node.root(), "encryption", "activate", keys.toString()).status())
          .isZero();
      Await.until(
          "the master key is encrypted",
          () -> data.resolve("keys/master.key").toFile().length() > 100);
      node.restart();
      assertThat(node.run(node.root(), "status", "--text").text())
          .contains("encrypted with key " + id);
      assertThat(node.run(node.root(), "encryption", "status", "--" + archive).text())
          .containsPattern(id + " +MISSING +[1-9]");
      Files.write(keys, EncryptionKeys.NONE.plus(TestKeys.key(2)).toFile());
      Await.until(
          "the alarm",
          () ->
              node.run(node.root(), "status", "--text")
                  .text()
                  .contains("cannot reload the encryption keys"));
    }
    Map<Path, Long> before = modified(root);
    for (String setting : List.of("encryption-keys=", "encryption-keys=" + keys)) {
      assertThatThrownBy(() ->
              new NodeLauncher()
                  .start(SettingsFixture.of(data, "zones=1", archive, setting), _ -> {}))
          .hasMessageContaining("needs the encryption key " + id);
      assertThatThrownBy(() ->
              new NodeLauncher()
                  .prepareRestore(
                      SettingsFixture.of(root.resolve("new"), archive, setting), null, "", null))
          .hasMessageContaining("encrypted with key " + id);
    }
    assertThat(modified(root)).isEqualTo(before);
  }

  @Test
  void theKeyFileMustBeKeptApartFromWhatItProtects(@TempDir Path data) {
    assertThatThrownBy(
            () -> SettingsFixture.of(data, "encryption-keys=" + data.resolve("keys/file")))
        .hasMessageContaining("must not be inside the data directory");
  }

  @Test
  void aServerWithoutAccessKeysEchoesAnyKmsKey(@TempDir Path data) throws Exception {
    try (Launcher.Running node =
        new NodeLauncher().start(SettingsFixture.of(data, "in-memory=true"), _ -> {})) {
      AccessClient client =
          new AccessClient(
              URI.create("http://127.0.0.1:" + node.address().getPort()), "any", "any", "");
      client.createTable(
          "orders", ",'SSESpecification':{'Enabled':true,'KMSMasterKeyId':'alias/mine'}");
      assertThat(client.call("DescribeTable", "{'TableName':'orders'}").get("KMSMasterKeyArn"))
          .matches("arn:aws:kms:local:000000000000:key/[0-9a-f-]{36}");
    }
  }

  private static Map<Path, Long> modified(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
    }
  }
}
