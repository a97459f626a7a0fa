package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
      cluster.launch();
      DynamoClient client = cluster.client(SecureCluster.ROUTER);
      awaitReady(cluster);
      cluster.run("keys", "remove", key, "--data-dir", data);
      call(
          client,
          "CreateTable",
          "'TableName':'orders','BillingMode':'PAY_PER_REQUEST',"
              + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
              + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]");
      awaitActive(client, "orders");
      write(client, "first");
      String first = backUp(client);
      write(client, "second");
      cluster.stop();
      cluster.launch();
      awaitReady(cluster);
      String second = backUp(client);
      write(client, "third");
      cluster.killAndRestart(1);
      awaitReady(cluster);
      Files.delete(backups);

      assertRestores(client, first, "first");
      assertRestores(client, second, "second");

      cluster.run("archive", "snapshot");
      cluster.stop();
      for (int node = 0; node <= SecureCluster.ROUTER; node++) {
        Path home = cluster.home(node);
        Files.move(Files.createDirectories(home.resolve("data")), home.resolve("lost"));
        Files.move(Files.createDirectories(home.resolve("initial")), home.resolve("data"));
      }
      assertThat(cluster.run("keys", "list", "--data-dir", data)).contains(key);
      cluster.launch();
      awaitReady(cluster);
      assertThat(cluster.run("keys", "list", "--data-dir", data)).doesNotContain(key);
      cluster.run("restore", "tables");
      call(client, "DeleteBackup", first);
      Await.until(
          LIMIT,
          "the backup is skipped",
          () -> cluster.run("restore", "tables").contains("were restored: backup"));
    }
  }

  /// Configures the archive, and copies the initial data directories.
  private void prepare(SecureCluster cluster) throws IOException {
    for (int node = 0; node <= SecureCluster.ROUTER; node++) {
      Files.writeString(
          cluster.home(node).resolve("evenkeel.properties"),
          "archive=file:" + directory.resolve("archive") + "\n",
          StandardOpenOption.APPEND);
    }
    for (int node = 0; node < SecureCluster.NODES; node++) {
      Path copy = Files.createDirectories(cluster.home(node).resolve("initial/keys"));
      for (String name : List.of("master.key", "access-keys.json")) {
        Files.copy(cluster.home(node).resolve("data/keys").resolve(name), copy.resolve(name));
      }
    }
  }

  private static void awaitReady(SecureCluster cluster) throws Exception {
    for (int node = 0; node <= SecureCluster.ROUTER; node++) {
      DynamoClient client = cluster.client(node);
      Await.until(
          LIMIT,
          "a response",
          () -> {
            try {
              return !call(client, "ListTables", "").isEmpty();
            } catch (ClientException _) {
              return false;
            }
          });
    }
  }

  private static void write(DynamoClient client, String value) throws Exception {
    for (int i = 0; i < ITEMS; i++) {
      call(
          client,
          "PutItem",
          "'TableName':'orders','Item':{'id':{'S':'%d'},'v':{'S':'%s'}}".formatted(i, value));
    }
  }

  /// Returns the backup's ARN as a JSON member.
  private static String backUp(DynamoClient client) throws Exception {
    var created = call(client, "CreateBackup", "'TableName':'orders','BackupName':'delayed'");
    return "'BackupArn':'%s'"
        .formatted(
            Responses.text(Responses.members(created.get("BackupDetails")).get("BackupArn")));
  }

  private static void assertRestores(DynamoClient client, String backup, String value)
      throws Exception {
    Await.until(
        LIMIT,
        "the backup",
        () -> call(client, "DescribeBackup", backup).toString().contains("AVAILABLE"));
    call(client, "RestoreTableFromBackup", backup + ",'TargetTableName':'" + value + "'");
    awaitActive(client, value);
    var scan = call(client, "Scan", "'ConsistentRead':true,'TableName':'" + value + "'");
    assertThat(Responses.objects(scan.get("Items")))
        .map(item -> Responses.text(Responses.members(item.get("v")).get("S")))
        .hasSize(ITEMS)
        .containsOnly(value);
  }

  private static void awaitActive(DynamoClient client, String table) throws Exception {
    Await.until(
        LIMIT,
        "table " + table,
        () -> {
          var described = call(client, "DescribeTable", "'TableName':'" + table + "'");
          return Responses.text(Responses.members(described.get("Table")).get("TableStatus"))
              .equals("ACTIVE");
        });
  }

  private static Map<String, AttributeValue> call(
      DynamoClient client, String operation, String members) throws Exception {
    return client.call(operation, ("{" + members + "}").replace('\'', '"').getBytes(UTF_8));
  }
}
