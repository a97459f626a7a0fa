package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses two regions through the first port, as Terraform does.
@Tag("extended")
class OneEndpointTest {
  private static final String TABLE = "arn:aws:dynamodb:east:000000000000:table/";

  private static KeyedNode node;
  private static AccessClient east;
  private static AccessClient west;
  private static Path bucket;

  @BeforeAll
  static void start(@TempDir Path directory, @TempDir Path exports) throws Exception {
    bucket = exports;
    node =
        new KeyedNode(
            directory,
            "regions=east,west",
            "buckets=exports=file:" + bucket,
            "encrypted-volumes=true");
    east = node.root().in("east");
    west = east.in("west");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static AccessClient.Result describeKey(AccessClient region, String key) {
    return region.call("TrentService.DescribeKey", "{'KeyId':'" + key + "'}");
  }

  @Test
  void describesTheKeyOfTheSigningRegion() {
    String key =
        west.createTable("encrypted", ",'SSESpecification':{'Enabled':true}")
            .get("KMSMasterKeyArn");
    assertThat(describeKey(west, "alias/aws/dynamodb").get("Arn")).isEqualTo(key);
    assertThat(describeKey(west, key).get("Arn")).isEqualTo(key);
    assertThat(describeKey(east, key).code()).isEqualTo("NotFoundException");
  }

  @Test
  void aKeyIsValidInEveryRegionUntilItIsDeleted() {
    AccessClient user = west.newUser("app", AccessClient.allow("dynamodb:ListTables", "*"));
    user.call("ListTables", "{}").ok();
    user.in("east").call("ListTables", "{}").ok();
    assertThat(user.read("other")).isEqualTo("AccessDeniedException");
    assertThat(
            west.call(
                    "EvenkeelAdmin_1.CheckPolicy",
                    "{'Principal':'user/app','Action':'dynamodb:ListTables'}")
                .body())
        .contains("\"allowed\":true");
    west.iam("DeleteAccessKey", "UserName", "app", "AccessKeyId", user.id()).ok();
    assertThat(user.call("ListTables", "{}").code()).isEqualTo("UnrecognizedClientException");
  }

  @Test
  void aReusedNameInheritsNothingInAnotherRegion() {
    AccessClient user = west.newUser("reused");
    String policy =
        AccessClient.policy(
            "{'Effect':'Allow','Principal':{'AWS':'%suser/reused'},'Action':'dynamodb:GetItem','Resource':'*'}"
                .formatted(AccessClient.IAM));
    west.createTable("shared", ",'ResourcePolicy':'" + policy.replace("\"", "\\\"") + "'").ok();
    Await.until("the user can read", () -> user.read("shared").equals("OK"));
    west.iam("DeleteAccessKey", "UserName", "reused", "AccessKeyId", user.id()).ok();
    west.iam("DeleteUser", "UserName", "reused").ok();
    assertThat(west.newUser("reused").read("shared")).isEqualTo("AccessDeniedException");
  }

  @Test
  void rejectsARestoreIntoAnotherRegion() {
    String request =
        "{'TargetTableName':'copy','UseLatestRestorableTime':true,'SourceTableArn':'%s','BackupArn':'%<s/backup/01700000000000-00000000'}"
            .formatted(TABLE + "orders");
    for (String operation : List.of("RestoreTableFromBackup", "RestoreTableToPointInTime")) {
      assertThat(west.call(operation, request).body())
          .contains("ValidationException", "Restoring into another region is not supported");
    }
  }

  @Test
  void anExportOutlivesItsTableButIsNotListedForANamesake() {
    String request =
        "{'TableName':'daily','TableArn':'%sdaily','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true},'S3Bucket':'exports','S3Prefix':'/daily'}"
            .formatted(TABLE);
    east.createTable("daily", "").ok();
    Await.until(
        "recovery is enabled", () -> east.call("UpdateContinuousBackups", request).status() == 200);
    String arn = east.call("ExportTableToPointInTime", request).get("ExportArn");
    String export = "{'ExportArn':'" + arn + "'}";
    Await.until(
        "the export ends",
        () -> !east.call("DescribeExport", export).get("ExportStatus").equals("IN_PROGRESS"));
    assertThat(east.call("ListExports", request).all("ExportArn")).containsExactly(arn);

    east.call("DeleteTable", request).ok();
    Await.until("the name is free", () -> east.createTable("daily", "").status() == 200);

    assertThat(east.call("ListExports", request).ok().all("ExportArn")).isEmpty();
    assertThat(Path.of(bucket + east.call("DescribeExport", export).get("ExportManifest")))
        .content()
        .contains("\"exportType\":\"FULL_EXPORT\"");
  }
}
