package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.TestDatabase;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Runs API operations against a complete in-memory database, the way the HTTP endpoint calls them.
class DatabaseTest {
  private static final long MEMORY_BYTES = 256L << 20;

  private RealEnvironment environment;
  private Database database;

  @BeforeEach
  void open() throws Exception {
    environment =
        RealEnvironment.inMemory(
            MEMORY_BYTES,
            bug -> {
              throw new AssertionError(bug);
            });
    database =
        DatabaseBuilder.open(
            environment,
            MemoryItemStore.create(),
            TestPartitions.of(
                new DatabaseBuilder(
                    "local",
                    () -> "localhost:8000",
                    new Telemetry(),
                    LogOptions.DEFAULT.inMemory(),
                    StorageOptions.DEFAULT)));
  }

  @AfterEach
  void close() throws Exception {
    database.close();
    environment.close();
  }

  @Test
  void getsItemAfterPut() throws Exception {
    createMusic();
    assertThat(
            call(
                "PutItem",
                "{'TableName':'Music','Item':{'Artist':{'S':'a'},'Song':{'S':'b'},'Year':{'N':'1999.50'}}}"))
        .isEqualTo("{}");
    assertThat(
            call(
                "GetItem",
                "{'TableName':'Music','ConsistentRead':true,'ReturnConsumedCapacity':'TOTAL','Key':{'Artist':{'S':'a'},'Song':{'S':'b'}}}"))
        .isEqualTo(
            "{'Item':{'Artist':{'S':'a'},'Song':{'S':'b'},'Year':{'N':'1999.5'}},'ConsumedCapacity':{'TableName':'Music','CapacityUnits':1.0}}");
  }

  @Test
  void failedConditionReturnsItemOnRequest() throws Exception {
    createMusic();
    call("PutItem", "{'TableName':'Music','Item':{'Artist':{'S':'a'},'Song':{'S':'b'}}}");
    String response =
        call(
            "PutItem",
            "{'TableName':'Music','Item':{'Artist':{'S':'a'},'Song':{'S':'b'}},'ConditionExpression':'attribute_not_exists(Artist)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'}");
    assertThat(response)
        .isEqualTo(
            "{'__type':'com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException','message':'The"
                + " conditional request failed','Item':{'Artist':{'S':'a'},'Song':{'S':'b'}}}");
  }

  @Test
  void anUpdateReturnsWhatItChanged() throws Exception {
    createMusic();
    String update =
        "{'TableName':'Music','Key':{'Artist':{'S':'a'},'Song':{'S':'b'}},'UpdateExpression':'ADD"
            + " Plays"
            + " :one','ExpressionAttributeValues':{':one':{'N':'1'}},'ReturnValues':'UPDATED_NEW'}";
    assertThat(call("UpdateItem", update)).isEqualTo("{'Attributes':{'Plays':{'N':'1'}}}");
    assertThat(call("UpdateItem", update)).isEqualTo("{'Attributes':{'Plays':{'N':'2'}}}");
  }

  @Test
  void queryPagesInSortKeyOrder() throws Exception {
    createMusic();
    for (String song : new String[] {"c", "a", "b"}) {
      call(
          "PutItem",
          "{'TableName':'Music','Item':{'Artist':{'S':'x'},'Song':{'S':'" + song + "'}}}");
    }
    String query =
        "{'TableName':'Music','Limit':2,'KeyConditionExpression':'Artist ="
            + " :a','ExpressionAttributeValues':{':a':{'S':'x'}},'ProjectionExpression':'Song'";
    assertThat(call("Query", query + "}"))
        .isEqualTo(
            "{'Items':[{'Song':{'S':'a'}},{'Song':{'S':'b'}}],'Count':2,'ScannedCount':2,'LastEvaluatedKey':{'Artist':{'S':'x'},'Song':{'S':'b'}}}");
    assertThat(call("Query", query + ",'ExclusiveStartKey':{'Artist':{'S':'x'},'Song':{'S':'b'}}}"))
        .isEqualTo("{'Items':[{'Song':{'S':'c'}}],'Count':1,'ScannedCount':1}");
    assertThat(call("Query", query + ",'ScanIndexForward':false}"))
        .startsWith("{'Items':[{'Song':{'S':'c'}},{'Song':{'S':'b'}}]");
  }

  @Test
  void batchesWriteAndRead() throws Exception {
    createMusic();
    assertThat(
            call(
                "BatchWriteItem",
                "{'RequestItems':{'Music':[{'PutRequest':{'Item':{'Artist':{'S':'a'},'Song':{'S':'1'}}}},{'PutRequest':{'Item':{'Artist':{'S':'a'},'Song':{'S':'2'}}}}]}}"))
        .isEqualTo("{'UnprocessedItems':{}}");
    assertThat(
            call(
                "BatchGetItem",
                "{'RequestItems':{'Music':{'Keys':[{'Artist':{'S':'a'},'Song':{'S':'1'}},{'Artist':{'S':'a'},'Song':{'S':'3'}}]}}}"))
        .isEqualTo(
            "{'Responses':{'Music':[{'Artist':{'S':'a'},'Song':{'S':'1'}}]},'UnprocessedKeys':{}}");
    assertThat(call("Scan", "{'TableName':'Music','Select':'COUNT'}"))
        .isEqualTo("{'Count':2,'ScannedCount':2}");
  }

  @Test
  void statusReportsGroupsAndIndexes() throws Exception {
    RegionStatus status = database.status("local", new Zones(Map.of(1, "a")));
    createMusic();
    assertThat(status.json(database.verdicts().fresh(), null))
        .startsWith("{\"region\":\"local\",\"nodes\":[{\"node\":1,")
        .contains("\"zone\":\"a\",\"peers\":[],\"groups\":", "\"repairs\":[],\"restores\":[]}")
        .contains(
            "\"indexes\":[]",
            "\"archive\":{},\"encryption\":{\"archiveKey\":\"\"",
            "\"scrub\":{\"schedule\":\"on\"")
        .endsWith(
            "\"jumped\":false},\"globalTables\":[],\"tolerates\":\"nothing\",\"state\":\"sound\",\"problems\":[]}");
    call(
        "UpdateTable",
        "{'TableName':'Music','AttributeDefinitions':[{'AttributeName':'Song','AttributeType':'S'}],'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'by-song','KeySchema':[{'AttributeName':'Song','KeyType':'HASH'}],'Projection':{'ProjectionType':'KEYS_ONLY'}}}]}");
    awaitDescribed("'IndexStatus':'ACTIVE'");
    assertThat(status.json(database.verdicts().fresh(), null))
        .containsPattern(
            "\"indexes\":\\[\\{\"group\":\\d+,\"table\":\\d+,\"filled\":1.000,\"backlog\":0}]");
  }

  private void createMusic() throws Exception {
    call("CreateTable", NewTable.of("Music", "Artist:S Song:S").json());
    awaitDescribed("'TableStatus':'ACTIVE'");
  }

  private void awaitDescribed(String status) throws Exception {
    Await.text(status, () -> call("DescribeTable", "{'TableName':'Music'}"));
  }

  /// Calls an operation. Single quotes in the request and response stand for double quotes.
  private String call(String operation, String body) throws Exception {
    return TestDatabase.call(database, operation, body);
  }
}
