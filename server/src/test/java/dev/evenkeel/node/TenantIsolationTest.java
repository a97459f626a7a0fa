package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.TABLE;
import static dev.evenkeel.node.AccessClient.allow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tries to reach another tenant's items with a policy that allows only the tenant's own key.
class TenantIsolationTest {
  private static KeyedNode node;
  private static AccessClient root;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new KeyedNode(directory);
    root = node.root();
    root.call(
            "CreateTable",
            NewTable.of("shop", "p:S").global("byOwner", "owner:S", "ALL").stream("NEW_IMAGE")
                .json())
        .ok();
    Await.until(
        "the table is active",
        () -> !root.call("DescribeTable", "{'TableName':'shop'}").body().contains("CREATING"));
    root.call(
            "PutItem",
            "{'TableName':'shop','Item':{'p':{'S':'bob'},'owner':{'S':'bob'},'secret':{'N':'7'}}}")
        .ok();
    // As wide as a policy can be, so that only the condition protects other tenants.
    alice =
        root.newUser(
            "alice",
            """
            {'Effect':'Allow','Action':'*','Resource':'*','Condition':{
              'ForAllValues:StringLike':{'dynamodb:LeadingKeys':['${aws:username}','${aws:username}#*']},
              'Null':{'dynamodb:LeadingKeys':'false'}}}
            """);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static final String STREAMS = "DynamoDBStreams_20120810.";
  private static AccessClient alice;

  /// `$K` stands for the partition key of a tenant.
  static Stream<String> keyedRequests() {
    String key = "'Key':{'p':{'S':'$K'}}";
    return Stream.of(
        "GetItem {'TableName':'shop'," + key + "}",
        "GetItem {'TableName':'" + TABLE + "shop'," + key + "}",
        "PutItem {'TableName':'shop','Item':{'p':{'S':'$K'},'owner':{'S':'alice'}},'ReturnValues':'ALL_OLD'}",
        "UpdateItem {'TableName':'shop'," + key + ",'ReturnValues':'ALL_NEW'}",
        "DeleteItem {'TableName':'shop'," + key + ",'ReturnValues':'ALL_OLD'}",
        "Query {'TableName':'shop','KeyConditionExpression':'#k = :k','ExpressionAttributeNames':{'#k':'p'},'ExpressionAttributeValues':{':k':{'S':'$K'}}}",
        "Query {'TableName':'shop','KeyConditions':{'p':{'ComparisonOperator':'EQ','AttributeValueList':[{'S':'$K'}]}}}",
        "Query {'TableName':'shop','IndexName':'byOwner','KeyConditions':{'owner':{'ComparisonOperator':'EQ','AttributeValueList':[{'S':'$K'}]}}}",
        "BatchGetItem {'RequestItems':{'shop':{'Keys':[{'p':{'S':'alice#2'}},{'p':{'S':'$K'}}]}}}",
        "BatchGetItem {'RequestItems':{'shop':{'Keys':[{'p':{'S':'alice#2'}}]},'"
            + TABLE
            + "shop':{'Keys':[{'p':{'S':'$K'}}]}}}",
        "BatchWriteItem {'RequestItems':{'shop':[{'PutRequest':{'Item':{'p':{'S':'alice#2'}}}},{'DeleteRequest':{"
            + key
            + "}}]}}",
        "BatchWriteItem {'RequestItems':{'shop':[{'PutRequest':{'Item':{'p':{'S':'$K'}}}}]}}",
        "TransactGetItems {'TransactItems':[{'Get':{'TableName':'shop','Key':{'p':{'S':'alice#2'}}}},{'Get':{'TableName':'shop',"
            + key
            + "}}]}",
        "TransactWriteItems {'TransactItems':[{'Put':{'TableName':'shop','Item':{'p':{'S':'$K'}}}}]}",
        "TransactWriteItems {'TransactItems':[{'Delete':{'TableName':'shop'," + key + "}}]}",
        "TransactWriteItems {'TransactItems':[{'Update':{'TableName':'shop',"
            + key
            + ",'UpdateExpression':'REMOVE x'}}]}",
        "TransactWriteItems {'TransactItems':[{'ConditionCheck':{'TableName':'shop',"
            + key
            + ",'ConditionExpression':'attribute_not_exists(x)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'}}]}",
        "ExecuteStatement {'Statement':'SELECT * FROM shop WHERE p = ?','Parameters':[{'S':'$K'}]}",
        "ExecuteStatement {'Statement':'SELECT * FROM shop WHERE p IN [`alice#2`, `$K`]'}",
        "ExecuteStatement {'Statement':'SELECT * FROM shop WHERE p = `alice#2` OR p = `$K`'}",
        "ExecuteStatement {'Statement':'SELECT * FROM shop.byOwner WHERE owner = `$K`'}",
        "ExecuteStatement {'Statement':'INSERT INTO shop VALUE {`p`: `$K#new`}'}",
        "ExecuteStatement {'Statement':'UPDATE shop SET y = 1 WHERE p = `$K` RETURNING ALL OLD *'}",
        "ExecuteStatement {'Statement':'DELETE FROM shop WHERE p = `$K` RETURNING ALL OLD *'}",
        "BatchExecuteStatement {'Statements':[{'Statement':'nonsense'},{'Statement':'SELECT * FROM shop WHERE p = `$K`'}]}",
        "ExecuteTransaction {'TransactStatements':[{'Statement':'SELECT * FROM shop WHERE p = `$K`'}]}",
        "ExecuteTransaction {'TransactStatements':[{'Statement':'EXISTS(SELECT * FROM shop WHERE p = `$K` AND x IS MISSING)'}]}");
  }

  @ParameterizedTest
  @MethodSource("keyedRequests")
  void allowsOnlyTheTenantsOwnKeys(String request) {
    root.call("PutItem", "{'TableName':'shop','Item':{'p':{'S':'alice'},'owner':{'S':'alice'}}}")
        .ok();
    assertThat(send(alice, request.replace("$K", "alice")).ok().body()).doesNotContain("bob");
    assertDenied(request.replace("$K", "bob"));
  }

  @Test
  void deniesRequestsThatNameNoKey() {
    String stream = root.call("DescribeTable", "{'TableName':'shop'}").get("LatestStreamArn");
    String shard =
        root.call(STREAMS + "DescribeStream", "{'StreamArn':'%s'}".formatted(stream))
            .get("ShardId");
    String position =
        "{'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'}"
            .formatted(stream, shard);
    String iterator = root.call(STREAMS + "GetShardIterator", position).get("ShardIterator");
    String backup =
        root.call("CreateBackup", "{'TableName':'shop','BackupName':'backup'}").get("BackupArn");
    Stream.of(
            "Scan {'TableName':'shop'}",
            "Scan {'TableName':'shop','IndexName':'byOwner'}",
            "ExecuteStatement {'Statement':'SELECT * FROM shop'}",
            "ExecuteStatement {'Statement':'SELECT * FROM shop WHERE p <> `alice`'}",
            "ExecuteStatement {'Statement':'SELECT * FROM shop WHERE p = `alice` OR secret > 0'}",
            "ExecuteStatement {'Statement':'SELECT * FROM shop.byOwner WHERE p = `alice`'}",
            STREAMS + "GetShardIterator " + position,
            STREAMS + "GetRecords {'ShardIterator':'" + iterator + "'}",
            "CreateBackup {'TableName':'shop','BackupName':'mine'}",
            "RestoreTableFromBackup {'BackupArn':'" + backup + "','TargetTableName':'alice-copy'}",
            "RestoreTableToPointInTime {'SourceTableName':'shop','TargetTableName':'alice-copy','UseLatestRestorableTime':true}",
            "EvenkeelAdmin_1.ListHotKeys {'TableName':'shop'}",
            "DeleteTable {'TableName':'shop'}")
        .forEach(TenantIsolationTest::assertDenied);

    AccessClient restorer = root.newUser("restorer", allow("dynamodb:RestoreTableFromBackup", "*"));
    assertThat(
            restorer
                .call(
                    "RestoreTableFromBackup",
                    "{'BackupArn':'%s','TargetTableName':'copy'}".formatted(backup))
                .body())
        .contains(
            "dynamodb:Scan on resource: "
                + TABLE
                + "copy because no identity-based policy allows the dynamodb:Scan action");
  }

  @Test
  void aStartKeyCannotLeaveThePartition() {
    assertThat(
            send(
                    alice,
                    "Query {'TableName':'shop','KeyConditions':{'p':{'ComparisonOperator':'EQ','AttributeValueList':[{'S':'alice'}]}},'ExclusiveStartKey':{'p':{'S':'bob'}}}")
                .code())
        .isEqualTo("ValidationException");
  }

  @Test
  void restrictsAttributesAndReturnedValues() {
    AccessClient clerk =
        root.newUser(
            "clerk",
            """
            {'Effect':'Allow','Action':'dynamodb:*','Resource':'*','Condition':{
              'ForAllValues:StringEquals':{'dynamodb:Attributes':['p','note']},
              'StringEqualsIfExists':{'dynamodb:Select':'SPECIFIC_ATTRIBUTES','dynamodb:ReturnValues':['NONE','UPDATED_NEW']}}}
            """);
    String item = "{'TableName':'shop','Key':{'p':{'S':'bob'}},";
    String check =
        "TransactWriteItems {'TransactItems':[{'ConditionCheck':"
            + item
            + "'ConditionExpression':'attribute_exists(p)'";
    Stream.of(
            "GetItem " + item + "'ProjectionExpression':'note'}",
            "UpdateItem " + item + "'UpdateExpression':'REMOVE note','ReturnValues':'UPDATED_NEW'}",
            "Scan {'TableName':'shop','AttributesToGet':['p']}",
            check + "}}]}",
            "ExecuteStatement {'Statement':'SELECT note FROM shop'}")
        .forEach(request -> send(clerk, request).ok());
    assertThat(
            List.of(
                "GetItem " + item + "'ConsistentRead':true}",
                "GetItem "
                    + item
                    + "'ProjectionExpression':'#a.b','ExpressionAttributeNames':{'#a':'secret'}}",
                "UpdateItem " + item + "'UpdateExpression':'REMOVE secret'}",
                "UpdateItem " + item + "'AttributeUpdates':{'secret':{'Action':'DELETE'}}}",
                "UpdateItem " + item + "'ReturnValues':'ALL_NEW'}",
                "UpdateItem " + item + "'ConditionExpression':'attribute_exists(secret)'}",
                "UpdateItem "
                    + item
                    + "'ConditionExpression':'attribute_exists(note)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'}",
                check + ",'ReturnValuesOnConditionCheckFailure':'ALL_OLD'}}]}",
                "Scan {'TableName':'shop','ProjectionExpression':'p','FilterExpression':'attribute_exists(secret)'}",
                "ExecuteStatement {'Statement':'SELECT * FROM shop'}",
                "ExecuteStatement {'Statement':'SELECT p FROM shop WHERE secret > 0'}",
                "ExecuteStatement {'Statement':'UPDATE shop SET note = 1 WHERE p = `bob` RETURNING ALL NEW *'}"))
        .allMatch(request -> send(clerk, request).code().equals("AccessDeniedException"));
  }

  @Test
  void normalizesNumbersAndEncodesBinaryKeys() {
    AccessClient reader =
        root.newUser(
            "reader",
            "{'Effect':'Allow','Action':'dynamodb:*','Resource':'*','Condition':{'ForAllValues:StringEquals':{'dynamodb:LeadingKeys':['100','AQI=']},'Null':{'dynamodb:LeadingKeys':'false'}}}");
    Map.of("N", List.of("1.0e2", "101"), "B", List.of("AQI=", "AQM="))
        .forEach((type, keys) -> {
          root.call("CreateTable", NewTable.of("type" + type, "p:" + type).json()).ok();
          assertThat(keys)
              .map(key ->
                  reader
                      .call(
                          "BatchWriteItem",
                          "{'RequestItems':{'type%s':[{'DeleteRequest':{'Key':{'p':{'%s':'%s'}}}}]}}"
                              .formatted(type, type, key))
                      .code())
              .containsExactly("OK", "AccessDeniedException");
        });
    assertThat(reader.read("missing")).isEqualTo("ResourceNotFoundException");
  }

  @Test
  void aKeyConditionThatWouldAllowAScanIsRejected() {
    String document =
        AccessClient.policy(
            "{'Effect':'Allow','Action':'dynamodb:*','Resource':'*','Condition':{'ForAllValues:StringEquals':{'dynamodb:LeadingKeys':'a'}}}");
    assertThat(root.iam("CreatePolicy", "PolicyName", "open", "PolicyDocument", document).body())
        .contains("MalformedPolicyDocument", "allows reading every item with dynamodb:Scan");
  }

  @Test
  void anImportNeedsEveryObjectBelowItsPrefix() {
    AccessClient importer =
        root.newUser(
            "importer",
            allow("dynamodb:*", "*"),
            allow("s3:GetObject", "arn:aws:s3:::files/*"),
            allow("s3:Get*", "arn:aws:s3:::exports/${aws:username}/*"),
            "{'Effect':'Deny','Action':'s3:*','Resource':'arn:aws:s3:::files/wages/*'}",
            "{'Effect':'Deny','Action':'*','Resource':'arn:*:dynamodb:*:*:table/wages'}");
    List<String> allowed = List.of("files/orders/", "files/wages2", "exports/importer/a");
    List<String> denied =
        List.of(
            "files/", "files/wa", "files/wages/a", "files//wages/", "exports/importer", "other/");
    for (String place : Stream.concat(allowed.stream(), denied.stream()).toList()) {
      String source =
          "'S3Bucket':'%s','S3KeyPrefix':'%s'".formatted((Object[]) place.split("/", 2));
      // Both requests are invalid, so an authorized one starts nothing.
      assertThat(
              List.of(
                  importer.call(
                      "ImportTable",
                      "{'S3BucketSource':{%s},'InputFormat':'ION','InputFormatOptions':{'Csv':{}},'TableCreationParameters':{'TableName':'copy','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}}"
                          .formatted(source)),
                  importer.call(
                      "StartBulkPutItems",
                      "{'TableName':'shop','InputS3Configuration':{%s,'InputFormat':'ION'},'OutputS3Configuration':{'OutputType':['ERROR']}}"
                          .formatted(source))))
          .as(place)
          .extracting(AccessClient.Result::code)
          .containsOnly(allowed.contains(place) ? "ValidationException" : "AccessDeniedException");
    }
  }

  @Test
  void distinguishesTransactionsIndexesAndFullScans() {
    AccessClient teller =
        root.newUser(
            "teller",
            "{'Effect':'Allow','Action':'dynamodb:GetItem','Resource':'*','Condition':{'StringEquals':{'dynamodb:EnclosingOperation':'TransactGetItems'}}}",
            "{'Effect':'Allow','Action':'dynamodb:PartiQLSelect','Resource':'*','Condition':{'Bool':{'dynamodb:FullTableScan':false}}}",
            allow("dynamodb:Scan", TABLE + "shop"));
    assertThat(
            List.of(
                "TransactGetItems {'TransactItems':[{'Get':{'TableName':'shop','Key':{'p':{'S':'a'}}}}]}",
                "GetItem {'TableName':'shop','Key':{'p':{'S':'a'}}}",
                "ExecuteStatement {'Statement':'SELECT * FROM shop WHERE p = `a`'}",
                "ExecuteStatement {'Statement':'SELECT * FROM shop'}",
                "Scan {'TableName':'shop'}",
                "Scan {'TableName':'shop','IndexName':'byOwner'}"))
        .map(request -> send(teller, request).status())
        .containsExactly(200, 400, 200, 400, 200, 400);
  }

  @Test
  void explainsADenial() {
    KeyedNode.Printed printed =
        node.run(
            root,
            "policy",
            "check",
            "--key",
            alice.id(),
            "GetItem",
            "shop",
            "--partition-key",
            "bob");
    assertThat(printed.status()).isEqualTo(1);
    assertThat(printed.text())
        .startsWith(
            "Denied: User: " + IAM + "user/alice is not authorized to perform: dynamodb:GetItem")
        .contains("inline (identity-based policy)", "is false, because the key is [bob]");
    assertThat(
            node.run(
                    root,
                    "policy",
                    "check",
                    "--user",
                    "ALICE",
                    "GetItem",
                    "shop",
                    "--partition-key",
                    "alice")
                .status())
        .isZero();
  }

  private static void assertDenied(String request) {
    assertThat(send(alice, request).code()).as(request).isEqualTo("AccessDeniedException");
    assertThat(
            root.call(
                    "GetItem", "{'TableName':'shop','Key':{'p':{'S':'bob'}},'ConsistentRead':true}")
                .body())
        .isEqualTo(
            "{\"Item\":{\"owner\":{\"S\":\"bob\"},\"p\":{\"S\":\"bob\"},\"secret\":{\"N\":\"7\"}}}");
  }

  private static AccessClient.Result send(AccessClient caller, String request) {
    String[] parts = request.split(" ", 2);
    return caller.call(parts[0], parts[1]);
  }
}
