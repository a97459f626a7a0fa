package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Delays backups past later writes and restarts. Then restores the cluster into its directories
/// from `init`, which still contain a removed key.
@Tag("chaos")
class DelayedBackupTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int ITEMS = 20;

  @TempDir private Path directory;

  @Test
  void backupsKeepTheirTimeAndRestoresKeepDeletions() throws Exception {
    Path backups = Files.createDirectory(directory.resolve("archive")).resolve("backups");
    try (SecureCluster cluster = new SecureCluster(directory, "east")) {
      String data = cluster.home(0).resolve("data").toString();
      String key =
          cluster.run("keys", "add", "--data-dir", data).replaceAll("(?s).*?(AKIA\\w{16}).*", "$1");
      prepare(cluster);
      // A file in place of the directory makes all uploads of backups fail.
      Files.createFile(backups);
      cluster.start();
      cluster.run("keys", "remove", key, "--data-dir", data);
      cluster.call(SecureCluster.ROUTER, "CreateTable", NewTable.of("orders", "id:S").members());
      cluster.awaitActive("orders");
      write(cluster, "first");
      String first = backUp(cluster);
      write(cluster, "second");
      cluster.stop();
      cluster.start();
      String second = backUp(cluster);
      write(cluster, "third");
      cluster.killAndRestart(1);
      cluster.awaitReady();
      Files.delete(backups);

      assertRestores(cluster, first, "first");
      assertRestores(cluster, second, "second");

      cluster.run("archive", "snapshot");
      cluster.stop();
      for (int node = 0; node <= SecureCluster.ROUTER; node++) {
        Path home = cluster.home(node);
        Files.move(Files.createDirectories(home.resolve("data")), home.resolve("lost"));
        Files.move(Files.createDirectories(home.resolve("initial")), home.resolve("data"));
      }
      assertThat(cluster.run("keys", "list", "--data-dir", data)).contains(key);
      cluster.start();
      assertThat(cluster.run("keys", "list", "--data-dir", data)).doesNotContain(key);
      cluster.run("restore", "tables");
      cluster.call(SecureCluster.ROUTER, "DeleteBackup", first);
      Await.until(
          LIMIT,
          "the backup is skipped",
          () -> cluster.run("restore", "tables").contains("were restored: backup"));
    }
  }

  /// Configures the archive, and copies the initial data directories.
  private void prepare(SecureCluster cluster) throws IOException {
    cluster.configure("archive=file:" + directory.resolve("archive"));
    for (int node = 0; node < SecureCluster.NODES; node++) {
      Path copy = Files.createDirectories(cluster.home(node).resolve("initial/keys"));
      for (String name : List.of("master.key", "access-keys.json")) {
        Files.copy(cluster.home(node).resolve("data/keys").resolve(name), copy.resolve(name));
      }
    }
  }

  private static void write(SecureCluster cluster, String value) throws Exception {
    for (int i = 0; i < ITEMS; i++) {
      cluster.call(
          SecureCluster.ROUTER,
          "PutItem",
          "'TableName':'orders','Item':{'id':{'S':'%d'},'v':{'S':'%s'}}".formatted(i, value));
    }
  }

  /// Returns the backup's ARN as a JSON member.
  private static String backUp(SecureCluster cluster) throws Exception {
    var created =
        cluster.call(
            SecureCluster.ROUTER, "CreateBackup", "'TableName':'orders','BackupName':'delayed'");
    return "'BackupArn':'%s'"
        .formatted(
            Responses.text(Responses.members(created.get("BackupDetails")).get("BackupArn")));
  }

  private static void assertRestores(SecureCluster cluster, String backup, String value)
      throws Exception {
    Await.until(
        LIMIT,
        "the backup",
        () ->
            cluster
                .call(SecureCluster.ROUTER, "DescribeBackup", backup)
                .toString()
                .contains("AVAILABLE"));
    cluster.call(
        SecureCluster.ROUTER,
        "RestoreTableFromBackup",
        backup + ",'TargetTableName':'" + value + "'");
    cluster.awaitActive(value);
    var scan =
        cluster.call(
            SecureCluster.ROUTER, "Scan", "'ConsistentRead':true,'TableName':'" + value + "'");
    assertThat(Responses.objects(scan.get("Items")))
        .map(item -> Responses.text(Responses.members(item.get("v")).get("S")))
        .hasSize(ITEMS)
        .containsOnly(value);
  }
}
