package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.MeteredDispatcher;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.frontend.policy.Actions;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Calls every registered operation with a key that has no permissions.
class EveryOperationDeniedTest {
  private static KeyedNode node;
  private static AccessClient root;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new KeyedNode(directory);
    root = node.root();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /// Has a valid value for most required members. Operations ignore the members of others.
  private static final String REQUEST =
      """
      'TableName':'things','Key':{'p':{'S':'a'}},'Item':{'p':{'S':'a'}},'ResourceArn':'$T','Policy':'{}',
      'TagKeys':['k'],'BackupName':'backup','BackupArn':'$T/backup/01700000000000-00000000',
      'TargetTableName':'copy','SourceTableName':'things','StreamArn':'$T/stream/2026-01-01T00:00:00.000',
      'ShardId':'shardId-00000000000000000000-00000000','ShardIteratorType':'LATEST','ShardIterator':'$T/stream/x|y|z',
      'ExportArn':'$T/export/1','ImportArn':'$T/import/1','GlobalTableName':'things',
      'Statement':'SELECT * FROM things','Statements':[{'Statement':'SELECT * FROM things'}],
      'TransactStatements':[{'Statement':'SELECT * FROM things'}],'ContributorInsightsAction':'ENABLE',
      'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'},
      'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true},
      'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
      'ServiceNamespace':'dynamodb','ResourceId':'table/things','ScalableDimension':'dynamodb:table:ReadCapacityUnits',
      'PolicyName':'name','ScheduledActionName':'name','ResourceARN':'arn:aws:application-autoscaling:local:000000000000:scalable-target/1',
      'Node':1,'Partition':'1','To':2,'Principal':'user/nobody','Action':'dynamodb:GetItem','Issuer':'issuer',
      'Url':'https://peer','Token':'token','Region':'other','Regions':['other'],'TableArn':'$T','S3Bucket':'bucket',
      'S3BucketSource':{'S3Bucket':'bucket'},'InputFormat':'CSV','TableCreationParameters':{'TableName':'things',
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]},
      'Alarm':'DiskFull','Seconds':1,'Id':'id','Observations':[]
      """
          .replace("$T", TABLE + "things");

  private static final Map<String, String> SPECIAL =
      Map.of(
          "DynamoDB_20120810.BatchGetItem",
          "'RequestItems':{'things':{'Keys':[{'p':{'S':'a'}}]}}",
          "DynamoDB_20120810.BatchWriteItem",
          "'RequestItems':{'things':[{'DeleteRequest':{'Key':{'p':{'S':'a'}}}}]}",
          "DynamoDB_20120810.TransactGetItems",
          "'TransactItems':[{'Get':{'TableName':'things','Key':{'p':{'S':'a'}}}}]",
          "DynamoDB_20120810.TransactWriteItems",
          "'TransactItems':[{'Delete':{'TableName':'things','Key':{'p':{'S':'a'}}}}]",
          "DynamoDB_20120810.TagResource",
          REQUEST + ",'Tags':[{'Key':'k','Value':'v'}]",
          "AnyScaleFrontendService.TagResource",
          REQUEST + ",'Tags':{'k':'v'}",
          "EvenkeelAdmin_1.MovePartition",
          REQUEST + ",'From':1",
          "EvenkeelAdmin_1.RepairPartition",
          REQUEST + ",'From':'archive'",
          "EvenkeelAdmin_1.RepairReplicas",
          REQUEST + ",'From':'other'",
          "EvenkeelAdmin_1.DescribeAvailability",
          "");

  private static final String[] PARAMETERS = {
    "UserName",
    "nobody",
    "RoleName",
    "role",
    "PolicyName",
    "policy",
    "PolicyArn",
    IAM + "policy/policy",
    "PermissionsBoundary",
    IAM + "policy/policy",
    "Url",
    "https://issuer.example",
    "OpenIDConnectProviderArn",
    IAM + "oidc-provider/issuer.example",
    "RoleArn",
    IAM + "role/role",
    "RoleSessionName",
    "session"
  };

  @Test
  void deniesEveryOperationThatAwsDoesNotLeaveOpen() throws Exception {
    AccessClient nobody = root.newUser("nobody");
    Map<String, String> outcomes = new TreeMap<>();
    try (RealEnvironment environment = RealEnvironment.inMemory(64 << 20, _ -> {});
        Database database =
            DatabaseBuilder.open(
                environment,
                MemoryItemStore.create(),
                new DatabaseBuilder(
                    "local",
                    () -> "",
                    new Telemetry(),
                    LogOptions.DEFAULT.inMemory(),
                    StorageOptions.DEFAULT))) {
      Set<String> targets =
          ((Operations) ((MeteredDispatcher) database.dispatcher()).operations()).targets();
      for (boolean hasTable : List.of(false, true)) {
        if (hasTable) {
          root.createTable("things", "").ok();
        }
        for (String target : targets) {
          AccessClient.Result result =
              nobody.call(target, "{" + SPECIAL.getOrDefault(target, REQUEST) + "}");
          outcomes.put(
              target + " " + hasTable,
              result.code().equals("AccessDeniedException") ? "denied" : result.body());
        }
      }
      assertThat(targets)
          .as("operations that actions.txt does not list")
          .map(target ->
              target
                  .replaceFirst("^Dynamo.*\\.", "dynamodb:")
                  .replaceFirst("^Evenkeel.*\\.", "evenkeel:"))
          .filteredOn(Actions::isUnknown)
          .hasSize(5)
          .allMatch(action -> action.matches(".*(Transact|Execute).*"));
      for (String action : database.iam().dispatcher().actions()) {
        String code = nobody.iam(action.substring(action.indexOf(':') + 1), PARAMETERS).code();
        outcomes.put(action, code.equals("AccessDenied") ? "denied" : code);
      }
    }
    assertThat(outcomes).hasSizeGreaterThan(250);
    outcomes.values().removeIf("denied"::equals);
    assertThat(outcomes)
        .isEqualTo(
            Map.of(
                "sts:GetCallerIdentity", "OK", "sts:AssumeRoleWithWebIdentity", "ValidationError"));
  }

  @Test
  void builtInPoliciesSeparateDataFromOperations() {
    root.createTable("orders", "").ok();
    root.createTable("orders-2026", "").ok();
    root.createTable("wages", "").ok();
    assertThat(abilities(node.addKey("--policy", "read-write", "--table", "orders*")))
        .containsExactly("read", "write");
    assertThat(abilities(node.addKey("--policy", "read-only", "--table", "orders")))
        .containsExactly("read");
    assertThat(abilities(node.addKey("--policy", "read-only")))
        .containsExactly("read", "read other", "other streams");
    assertThat(abilities(node.addKey("--policy", "monitoring")))
        .containsExactly("other streams", "observe");
    assertThat(abilities(node.addKey("--policy", "operator")))
        .containsExactly("other streams", "observe", "operate");
    assertThat(abilities(node.addKey("--policy", "administrator"))).hasSize(9);
    assertThat(abilities(node.addKey())).hasSize(9);
    assertThat(node.run(root, "keys", "list").text())
        .contains("  read-write  orders*\n")
        .doesNotContain("iam.");
  }

  private static List<String> abilities(AccessClient caller) {
    Map<String, String> outcomes = new LinkedHashMap<>();
    outcomes.put("read", caller.read("orders"));
    outcomes.put(
        "write",
        caller.call("PutItem", "{'TableName':'orders-2026','Item':{'p':{'S':'a'}}}").code());
    outcomes.put("read other", caller.read(TABLE + "wages"));
    outcomes.put("other streams", caller.call("DynamoDBStreams_20120810.ListStreams", "{}").code());
    outcomes.put("observe", caller.call("EvenkeelAdmin_1.ListNodes", "{}").code());
    outcomes.put(
        "operate", caller.call("EvenkeelAdmin_1.DrainNode", "{'Node':9,'DryRun':true}").code());
    outcomes.put("delete table", caller.call("DeleteTable", "{'TableName':'orders-none'}").code());
    outcomes.put("restore", caller.call("EvenkeelAdmin_1.RestoreRegion", "{'DryRun':true}").code());
    outcomes.put("iam", caller.iam("ListUsers").code());
    outcomes.values().removeIf(code -> code.startsWith("AccessDenied"));
    return List.copyOf(outcomes.keySet());
  }

  @Test
  void rejectsRestrictionsThatWouldNotHold() {
    assertThat(node.run(root, "keys", "add", "--policy", "read-only", "--table", "*-prod").text())
        .contains("invalid table '*-prod'");
    assertThat(node.run(root, "keys", "add", "--policy", "operator", "--table", "orders").text())
        .contains("only the policies read-write");
    assertThat(node.run(root, "keys", "add", "--table", "orders").text())
        .contains("--table requires --policy");
    assertThat(node.run(root, "keys", "add", "--policy", "admin").text())
        .contains("unknown policy 'admin'");
  }
}
