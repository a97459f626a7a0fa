package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.TABLE;

import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.MeteredDispatcher;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Every operation that a server has registered, each with a request. Tests that use this class
/// cover a new operation without a change.
///
/// @param targets the values of `X-Amz-Target`
/// @param identityActions the operations of IAM and STS, such as `iam:CreateUser`
public record SampleRequests(Set<String> targets, List<String> identityActions) {
  /// Has a valid value for most required members. Operations ignore the members of others.
  private static final String REQUEST =
      """
      'TableName':'things','Key':{'p':{'S':'a'}},'Item':{'p':{'S':'a'}},'ResourceArn':'$T','Policy':'{}',
      'TagKeys':['k'],'BackupName':'backup','BackupArn':'$T/backup/01700000000000-00000000',
      'TargetTableName':'copy','SourceTableName':'things','StreamArn':'$T/stream/2026-01-01T00:00:00.000',
      'ShardId':'shardId-00000000000000000000-00000000','ShardIteratorType':'LATEST','ShardIterator':'$T/stream/x|y|z',
      'ExportArn':'$T/export/1','ImportArn':'$T/import/1','GlobalTableName':'things',
      'BulkOperationArn':'arn:aws:dynamodb:local:000000000000:bulk-operation/1',
      'InputS3Configuration':{'S3Bucket':'bucket','InputFormat':'ION'},'OutputS3Configuration':{'OutputType':['ERROR']},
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
      'KeyId':'alias/aws/dynamodb','Alarm':'DiskFull','Level':'info','Seconds':1,'Id':'id','Kind':'error','Observations':[],
      'FunctionName':'audit','EventSourceArn':'$T/stream/2026-01-01T00:00:00.000','StartingPosition':'LATEST',
      'Name':'nightly','Cron':'rate(1 day)','KeepSeconds':86400,'Paused':true,'Source':'prod','Code':'code','Pace':'normal','Value':'1',
      'UUID':'00000000-0000-0000-0000-000000000000','SweepId':1,
      'Resource':'arn:aws:lambda:local:000000000000:event-source-mapping:00000000-0000-0000-0000-000000000000'
      """
          .replace("$T", TABLE + "things");

  private static final Map<String, String> SPECIAL =
      Map.ofEntries(
          Map.entry(
              "DynamoDB_20120810.BatchGetItem",
              "'RequestItems':{'things':{'Keys':[{'p':{'S':'a'}}]}}"),
          Map.entry(
              "DynamoDB_20120810.BatchWriteItem",
              "'RequestItems':{'things':[{'DeleteRequest':{'Key':{'p':{'S':'a'}}}}]}"),
          Map.entry(
              "DynamoDB_20120810.TransactGetItems",
              "'TransactItems':[{'Get':{'TableName':'things','Key':{'p':{'S':'a'}}}}]"),
          Map.entry(
              "DynamoDB_20120810.TransactWriteItems",
              "'TransactItems':[{'Delete':{'TableName':'things','Key':{'p':{'S':'a'}}}}]"),
          Map.entry("DynamoDB_20120810.TagResource", REQUEST + ",'Tags':[{'Key':'k','Value':'v'}]"),
          Map.entry("AnyScaleFrontendService.TagResource", REQUEST + ",'Tags':{'k':'v'}"),
          Map.entry("EvenkeelAdmin_1.MovePartition", REQUEST + ",'From':1"),
          Map.entry("EvenkeelAdmin_1.RepairPartition", REQUEST + ",'From':'archive'"),
          Map.entry("EvenkeelAdmin_1.RepairReplicas", REQUEST + ",'From':'other'"),
          Map.entry("EvenkeelAdmin_1.DescribeAvailability", ""),
          Map.entry(
              "DynamoDB_20120810.SearchVectors",
              REQUEST + ",'IndexName':'near','TopK':1,'SearchVector':[{'N':'1'}]"),
          Map.entry("AWSLambda_20150331.TagResource", REQUEST + ",'Tags':{'k':'v'}"));

  /// The same for IAM and STS, as names and values.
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

  public static SampleRequests ofServer() throws IOException {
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
      return new SampleRequests(
          ((Operations) ((MeteredDispatcher) database.dispatcher()).operations()).targets(),
          List.copyOf(database.iam().dispatcher().actions()));
    }
  }

  /// Returns the members of a request on the table `things`, with `'` for quotes.
  public static String members(String target) {
    return SPECIAL.getOrDefault(target, REQUEST);
  }

  public static String[] parameters() {
    return PARAMETERS.clone();
  }
}
