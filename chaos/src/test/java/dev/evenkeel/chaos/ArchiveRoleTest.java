package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.BucketServer;
import dev.evenkeel.platform.runtime.MockSts;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a cluster whose only way into its bucket is a web identity role.
@Tag("chaos")
class ArchiveRoleTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  void backsUpAndRestoresWithARoleWhoseTokenIsReplaced(@TempDir Path directory) throws Exception {
    try (MockSts sts = new MockSts();
        BucketServer s3 = BucketServer.start(directory, true);
        SecureCluster cluster = new SecureCluster(directory, "east", 1)) {
      s3.createBucket("archive");
      Path token = Files.writeString(directory.resolve("token"), "first-token");
      List<String> options = new ArrayList<>();
      sts.properties().forEach((name, value) -> options.add("-D" + name + "=" + value));
      options.addAll(
          List.of(
              "-Daws.accessKeyId=",
              "-Daws.roleArn=" + MockSts.ROLE,
              "-Daws.webIdentityTokenFile=" + token));
      cluster.install(Executable.CURRENT.with(options));
      cluster.configure("archive=s3://archive", "archive-endpoint=" + s3.endpoint());
      cluster.start();
      cluster.run("create", "orders", "id:S");
      cluster.call(0, "PutItem", "'TableName':'orders','Item':{'id':{'S':'a'}}");
      var created = cluster.call(0, "CreateBackup", "'TableName':'orders','BackupName':'daily'");
      String backup =
          "'BackupArn':'%s'"
              .formatted(
                  Responses.text(Responses.members(created.get("BackupDetails")).get("BackupArn")));
      Await.until(
          LIMIT,
          "the backup",
          () -> cluster.call(0, "DescribeBackup", backup).toString().contains("AVAILABLE"));

      Files.writeString(token, "second-token");
      Await.until(LIMIT, "a renewal", () -> sts.requests.getLast().contains("second-token"));

      cluster.call(0, "RestoreTableFromBackup", backup + ",'TargetTableName':'copy'");
      cluster.awaitActive("copy");
      assertThat(cluster.count("copy")).isOne();
    }
  }
}
