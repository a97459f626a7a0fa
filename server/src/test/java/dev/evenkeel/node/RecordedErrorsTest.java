package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.ScalingRole;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks errors that were recorded from AWS, for each operation that they concern.
class RecordedErrorsTest {
  private static KeyedNode node;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = new KeyedNode(data, "in-memory=true");
    node.root()
        .call(
            "CreateTable",
            NewTable.of("things", "p:S s:S").local("local", "n:S", "KEYS_ONLY").json())
        .ok();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CreateGlobalTable | {} | version 2017.11.29 is not supported
          UpdateGlobalTable | {'GlobalTableName':'things','ReplicaUpdates':[{'Create':{'RegionName':'far'}}]} | version 2017.11.29 is not supported
          UpdateGlobalTable | {'GlobalTableName':'things','ReplicaUpdates':[{'Delete':{'RegionName':'far'}}]} | GlobalTableNotFoundException
          UpdateGlobalTableSettings | {'GlobalTableName':'things'} | GlobalTableNotFoundException
          GetItem | {'TableName':'arn:aws:dynamodb:local:000000000000:chair/things','Key':KEY} | chair/things' at 'tableName' failed to satisfy constraint: Invalid resource type
          TransactGetItems | {'TransactItems':[{'Get':{'TableName':FOREIGN,'Key':KEY}}]} | at 'transactItems.1.member.get.tableName' failed to satisfy constraint: Invalid AWS region
          Scan | {'TableName':FOREIGN} | Invalid AWS region
          BatchGetItem | {'RequestItems':{FOREIGN:{'Keys':[KEY]}}} | Valid resource name or resource arn must be given
          BatchGetItem | {'RequestItems':{'missing':{'Keys':[KEY,KEY]}}} | contains duplicates
          BatchWriteItem | {'RequestItems':{'missing':[{'DeleteRequest':{'Key':KEY}},{'DeleteRequest':{'Key':KEY}}]}} | contains duplicates
          Query | {'TableName':'things','IndexName':'local','Select':'ALL_ATTRIBUTES','KeyConditionExpression':'p = :v','FilterExpression':'v = :v','ExpressionAttributeValues':{':v':{'S':'a'}}} | does not project one or more filter attributes
          ExecuteStatement | {'Statement':'DROP TABLE things'} | Unsupported operation: DropTable
          ExecuteStatement | {'Statement':'INSERT INTO things VALUE {`p`: `a`, `s`: `a`, `v`: maybe}'} | Unsupported data type: maybe under key
          AnyScaleFrontendService.TagResource | {'ResourceARN':'arn:aws:application-autoscaling:local:000000000000:scalable-target/a','Tags':{'aws:floor':''}} | not allowed to mutate system tags
          """)
  void isRejected(String operation, String request, String message) {
    String body =
        request
            .replace("KEY", "{'p':{'S':'a'}}")
            .replace("FOREIGN", "'arn:aws:dynamodb:eu-west-1:000000000000:table/things'")
            .replace("`", "\\u0027");
    assertThat(node.root().call(operation, body).body()).contains(message);
  }

  @Test
  void onlyOneOfConcurrentDeletionsOfABackupSucceeds() throws Exception {
    for (int round = 0; round < 3; round++) {
      String backup =
          "{'BackupArn':'"
              + node.root()
                  .call("CreateBackup", "{'TableName':'things','BackupName':'copy'}")
                  .get("BackupArn")
              + "'}";
      Await.text("AVAILABLE", () -> node.root().call("DescribeBackup", backup).body());
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Callable<String>> deletions =
            Collections.nCopies(8, () -> node.root().call("DeleteBackup", backup).code());
        assertThat(threads.invokeAll(deletions).stream().map(Future::resultNow))
            .containsOnly("OK", "BackupNotFoundException")
            .containsOnlyOnce("OK");
      }
    }
  }

  @Test
  void basicRoleOfAFunctionAllowsNothing() {
    AccessClient root = node.root();
    AccessClient user = root.newUser("function", AccessClient.allow("dynamodb:ListTables", "*"));
    root.iam(
            "AttachUserPolicy",
            "UserName",
            "function",
            "PolicyArn",
            "arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole")
        .ok();
    user.call("ListTables", "{}").ok();
    assertThat(user.read("things")).isEqualTo("AccessDeniedException");
  }

  @Test
  void scalingRoleExistsButCannotBeAssumed() {
    AccessClient root = node.root();
    String arn = root.iam("GetRole", "RoleName", ScalingRole.NAME).ok().get("Arn");
    assertThat(
            root.iam("CreateServiceLinkedRole", "AWSServiceName", ScalingRole.SERVICE).get("Arn"))
        .isEqualTo(arn)
        .contains("role/aws-service-role/");
    assertThat(root.iam("CreateServiceLinkedRole", "AWSServiceName", "other.amazonaws.com").code())
        .isEqualTo("ValidationError");
    assertThat(root.iam("AssumeRole", "RoleArn", arn, "RoleSessionName", "session").code())
        .isEqualTo("AccessDenied");
  }

  @Test
  void lambdaNamesAnErrorOnlyInAHeader() {
    AccessClient.Result result =
        node.root().lambda("GET", "/2015-03-31/event-source-mappings/missing", "");
    assertThat(result.body()).contains("essage").doesNotContain("__type");
  }
}
