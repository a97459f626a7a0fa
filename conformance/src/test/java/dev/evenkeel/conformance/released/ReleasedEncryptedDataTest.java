package dev.evenkeel.conformance.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the encrypted backups and the backup schedule of released versions.
///
/// Each release backed up 50 notes under one key, and 80 notes under a second key. Its schedule
/// `yearly` then took a third backup.
@Timeout(120)
@Tag("extended")
final class ReleasedEncryptedDataTest {
  @TempDir Path home;

  static List<Archive> archives() throws IOException {
    return Archive.of(Form.ENCRYPTED);
  }

  @ParameterizedTest
  @MethodSource("archives")
  @Execution(CONCURRENT)
  void backupsOfBothKeysAndTheScheduleAreIntact(Archive archive) throws Exception {
    try (ReleasedRegion server = ReleasedRegion.start(archive.form(), archive.unpack(home))) {
      AccessClient client = server.client();
      assertRestores(client, "first-key", 50);
      assertRestores(client, "second-key", 80);
      assertThat(client.call("EvenkeelAdmin_1.DescribeBackupSchedules", "{}").ok().body())
          .contains("\"yearly\"", "0 3 1 1 ? *");
      assertThat(backups(client).all("BackupName")).anyMatch(name -> name.contains("yearly"));
    }
  }

  private static AccessClient.Result backups(AccessClient client) {
    return client.call("ListBackups", "{'TableName':'notes'}").ok();
  }

  private static void assertRestores(AccessClient client, String name, int count) {
    AccessClient.Result backups = backups(client);
    List<String> arns = backups.all("BackupArn");
    String arn = arns.get(backups.all("BackupName").indexOf(name));
    client
        .call(
            "RestoreTableFromBackup",
            "{'TargetTableName':'%s','BackupArn':'%s'}".formatted(name, arn))
        .ok();
    String table = "{'TableName':'" + name + "'";
    Await.until(
        "the restore of " + name,
        () -> client.call("DescribeTable", table + "}").get("TableStatus").equals("ACTIVE"));
    assertThat(client.call("Scan", table + ",'ConsistentRead':true}").ok().all("S"))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, count).mapToObj(id -> "note " + id).toList());
  }
}
