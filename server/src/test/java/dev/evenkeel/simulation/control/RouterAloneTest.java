package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.wire.ServiceModel;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedKinesis;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a router without replicas of its own can serve every operation.
@ExtendWith(Silence.class)
@Tag("extended")
class RouterAloneTest {

  /// Response members that later requests refer to as placeholders, such as `$TableArn`.
  private static final List<String> NOTED =
      List.of("TableArn", "LatestStreamArn", "ShardId", "ShardIterator", "BackupArn");

  /// Operations whose resources this test does not create. `ControlPlaneTest` sends exports,
  /// imports, bulk puts and replicas through routers.
  private static final Set<String> UNUSED =
      Set.of(
          "CancelBulkOperation",
          "DescribeBulkOperation",
          "DescribeExport",
          "DescribeGlobalTable",
          "DescribeGlobalTableSettings",
          "DescribeImport",
          "DescribeTableReplicaAutoScaling",
          "ExportTableToPointInTime",
          "ImportTable",
          "StartBulkPutItems",
          "UpdateTableReplicaAutoScaling");

  /// One step per line: the operation, then its request body.
  private static final String STEPS =
      """
      DescribeTable {"TableName":"tab"}
      ListTables {}
      DescribeLimits {}
      DescribeEndpoints {}
      UpdateTimeToLive {"TableName":"tab","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"t"}}
      DescribeTimeToLive {"TableName":"tab"}
      PutItem {"TableName":"tab","Item":{"p":{"S":"a"},"g":{"S":"b"}}}
      UpdateItem {"TableName":"tab","Key":{"p":{"S":"c"}},"UpdateExpression":"SET n = :n","ExpressionAttributeValues":{":n":{"N":"1"}}}
      BatchWriteItem {"RequestItems":{"tab":[{"PutRequest":{"Item":{"p":{"S":"d"}}}},{"PutRequest":{"Item":{"p":{"S":"e"}}}}]}}
      TransactWriteItems {"TransactItems":[{"Put":{"TableName":"tab","Item":{"p":{"S":"f"}}}},{"Put":{"TableName":"tab","Item":{"p":{"S":"g"}}}}]}
      GetItem {"TableName":"tab","Key":{"p":{"S":"a"}},"ConsistentRead":true}
      BatchGetItem {"RequestItems":{"tab":{"Keys":[{"p":{"S":"a"}},{"p":{"S":"d"}}]}}}
      TransactGetItems {"TransactItems":[{"Get":{"TableName":"tab","Key":{"p":{"S":"a"}}}},{"Get":{"TableName":"tab","Key":{"p":{"S":"f"}}}}]}
      Query {"TableName":"tab","IndexName":"byG","KeyConditionExpression":"g = :g","ExpressionAttributeValues":{":g":{"S":"b"}}}
      SearchVectors {"TableName":"tab","IndexName":"near","TopK":1,"SearchVector":[{"N":"1"}]}
      ExecuteStatement {"Statement":"SELECT * FROM tab WHERE p = 'a'"}
      BatchExecuteStatement {"Statements":[{"Statement":"SELECT * FROM tab WHERE p = 'a'"}]}
      ExecuteTransaction {"TransactStatements":[{"Statement":"INSERT INTO tab VALUE {'p':'h'}"}]}
      DeleteItem {"TableName":"tab","Key":{"p":{"S":"c"}}}
      TagResource {"ResourceArn":"$TableArn","Tags":[{"Key":"k","Value":"v"}]}
      ListTagsOfResource {"ResourceArn":"$TableArn"}
      UntagResource {"ResourceArn":"$TableArn","TagKeys":["k"]}
      PutResourcePolicy {"ResourceArn":"$TableArn","Policy":"{\\"Version\\":\\"2012-10-17\\",\\"Statement\\":[{\\"Effect\\":\\"Allow\\",\\"Principal\\":{\\"AWS\\":\\"000000000000\\"},\\"Action\\":\\"dynamodb:GetItem\\",\\"Resource\\":\\"*\\"}]}"}
      GetResourcePolicy {"ResourceArn":"$TableArn"}
      DeleteResourcePolicy {"ResourceArn":"$TableArn"}
      UpdateContinuousBackups {"TableName":"tab","PointInTimeRecoverySpecification":{"PointInTimeRecoveryEnabled":true}}
      DescribeContinuousBackups {"TableName":"tab"}
      UpdateContributorInsights {"TableName":"tab","ContributorInsightsAction":"DISABLE"}
      DescribeContributorInsights {"TableName":"tab"}
      DescribeKinesisStreamingDestination {"TableName":"tab"}
      CreateBackup {"TableName":"tab","BackupName":"first"}
      DescribeBackup {"BackupArn":"$BackupArn"}
      RestoreTableFromBackup {"TargetTableName":"copy","BackupArn":"$BackupArn"}
      RestoreTableToPointInTime {"SourceTableName":"tab","TargetTableName":"then","UseLatestRestorableTime":true}
      ListBackups {}
      ListBulkOperations {}
      ListContributorInsights {}
      ListExports {}
      ListGlobalTables {}
      ListImports {}
      ListStreams {}
      DescribeStream {"StreamArn":"$LatestStreamArn"}
      GetShardIterator {"StreamArn":"$LatestStreamArn","ShardId":"$ShardId","ShardIteratorType":"TRIM_HORIZON"}
      GetRecords {"ShardIterator":"$ShardIterator"}
      ListPartitions {"TableName":"tab"}
      SplitPartition {"TableName":"tab","At":"10"}
      Scan {"TableName":"tab","ConsistentRead":true}
      UpdateTable {"TableName":"tab","StreamSpecification":{"StreamEnabled":false}}
      """;

  private static final String CREATION =
      """
      {"TableName":"tab","BillingMode":"PAY_PER_REQUEST",
       "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"S"},
                               {"AttributeName":"g","AttributeType":"S"}],
       "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}],
       "GlobalSecondaryIndexes":[{"IndexName":"byG","Projection":{"ProjectionType":"ALL"},
                                  "KeySchema":[{"AttributeName":"g","KeyType":"HASH"}]}],
       "VectorIndexes":[{"IndexName":"near","Projection":{"ProjectionType":"ALL"},"Dimensions":1,
                         "VectorAttribute":{"AttributeName":"e"},"DistanceFunction":"COSINE"}],
       "StreamSpecification":{"StreamEnabled":true,"StreamViewType":"NEW_IMAGE"}}\
      """;

  private final Simulator simulator = new Simulator(1);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);
  private final ZonedNode router = region.addRouter();
  private final Map<String, String> noted = new HashMap<>();

  private ClientResponse call(String operation, String body) {
    ClientResponse[] response = new ClientResponse[1];
    region.call(router, operation, body, each -> response[0] = each);
    simulator.await(() -> response[0] != null);
    return response[0];
  }

  private void awaitStatus(String status) {
    simulator.await(() -> call("DescribeTable", "{\"TableName\":\"tab\"}").body().contains(status));
  }

  private String filledIn(String body) {
    String filled = body;
    for (Map.Entry<String, String> each : noted.entrySet()) {
      filled = filled.replace("$" + each.getKey() + "\"", each.getValue() + "\"");
    }
    return filled;
  }

  private void note(String response) {
    for (String name : NOTED) {
      Matcher found = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(response);
      if (found.find()) {
        noted.put(name, found.group(1));
      }
    }
  }

  @Test
  void servesEveryOperation() {
    region.partitions(3);
    region.start();
    simulator.await(region::serves);
    Map<String, ClientResponse> responses = new LinkedHashMap<>();
    responses.put("CreateTable", call("CreateTable", CREATION));
    awaitStatus("\"TableStatus\":\"ACTIVE\"");
    for (String step : STEPS.lines().toList()) {
      String operation = step.substring(0, step.indexOf(' '));
      ClientResponse response = call(operation, filledIn(step.substring(operation.length() + 1)));
      note(response.body());
      responses.put(operation, response);
    }
    changeDestination("Enable", "", "ACTIVE", responses);
    changeDestination(
        "Update",
        ",'UpdateKinesisStreamingConfiguration':{'ApproximateCreationDateTimePrecision':'MICROSECOND'}",
        "ACTIVE",
        responses);
    changeDestination("Disable", "", "DISABLED", responses);
    awaitStatus("\"TableStatus\":\"ACTIVE\"");
    simulator.await(
        () -> call("DescribeTable", "{\"TableName\":\"copy\"}").body().contains("ACTIVE"));
    simulator.await(
        () -> call("DescribeTable", "{\"TableName\":\"then\"}").body().contains("ACTIVE"));
    responses.put("DeleteBackup", call("DeleteBackup", filledIn("{\"BackupArn\":\"$BackupArn\"}")));
    assertThat(call("Scan", "{\"TableName\":\"copy\"}").body()).contains("\"Count\":6");
    responses.put("DeleteTable", call("DeleteTable", "{\"TableName\":\"tab\"}"));
    assertThat(responses.values()).allMatch(ClientResponse::isOk);
    assertThat(responses.get("Scan"))
        .extracting(ClientResponse::body)
        .asString()
        .contains("\"Count\":6");
    assertThat(responses.keySet()).containsAll(operations());
    StorageNode storage = Objects.requireNonNull(router.storage());
    assertThat(storage.replicas()).isEmpty();
  }

  private void changeDestination(
      String verb, String more, String status, Map<String, ClientResponse> responses) {
    String operation = verb + "KinesisStreamingDestination";
    String request = "{'TableName':'tab','StreamArn':'%s'%s}".formatted(SimulatedKinesis.ARN, more);
    responses.put(operation, call(operation, request.replace('\'', '"')));
    simulator.await(() ->
        call("DescribeKinesisStreamingDestination", "{\"TableName\":\"tab\"}")
            .body()
            .contains(status));
  }

  /// Returns the API operations that the server implements.
  private List<String> operations() {
    Dispatcher dispatcher = Objects.requireNonNull(router.machine().service()).dispatcher();
    return Stream.concat(
            ServiceModel.load().operations().stream()
                .filter(name -> !UNUSED.contains(name))
                .filter(name -> !dispatcher.operation("DynamoDB_20120810." + name).isEmpty()),
            ServiceModel.streams().operations().stream())
        .toList();
  }
}
