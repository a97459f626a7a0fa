package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the rules that were inferred from AWS's responses, in the operations that share them.
class RecordedRulesTest {
  private static final String KEY = "'Key':{'p':{'S':'a'},'s':{'S':'1'}}";
  private static final String WHERE = " WHERE p = `a` AND s = `1`";

  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTable() {
    database.ok(
        "CreateTable",
        NewTable.of("Tab", "p:S s:S")
            .local("zLocal", "l:S", "KEYS_ONLY")
            .global("global", "g:S", "KEYS_ONLY")
            .json());
    database.awaitDescribed("'TableStatus':'ACTIVE'");
    database.ok(
        "PutItem",
        "'Item':{'p':{'S':'a'},'s':{'S':'1'},'l':{'S':'x'},'n':{'N':'5'},'flags':{'L':[{'BOOL':true},{'NULL':true}]}}");
  }

  /// In a request, `KEY` selects the item, and a backtick quotes a string of PartiQL.
  private String call(String operation, String request) {
    return database.responseBody(operation, request.replace("KEY", KEY).replace("`", "\\u0027"));
  }

  @Test
  void emptyNameIsRejectedEvenIfNothingIsWritten() {
    String names = ",'ExpressionAttributeNames':{'#e':''}";
    assertThat(
            List.of(
                call("UpdateItem", KEY + ",'UpdateExpression':'REMOVE #e'" + names),
                call(
                    "DeleteItem",
                    KEY + ",'ConditionExpression':'attribute_not_exists(#e)'" + names),
                call("Scan", "'ProjectionExpression':'#e'" + names)))
        .allMatch(body -> body.contains("Empty attribute name for key #e"));
  }

  private static String transaction(String update) {
    return "{'TransactItems':[{'Delete':{'TableName':'Tab','Key':{'p':{'S':'b'},'s':{'S':'1'}}}},{'Update':{'TableName':'Tab',"
        + KEY
        + ","
        + update
        + "}}]}";
  }

  private static String statements(String second) {
    return "{'TransactStatements':[{'Statement':'DELETE FROM Tab WHERE p = `b` AND s = `1`'},{'Statement':'"
        + second
        + "'}]}";
  }

  @Test
  void faultThatNeedsTheKeysCancelsATransaction() {
    assertThat(
            List.of(
                call("TransactWriteItems", transaction("'UpdateExpression':'REMOVE s'")),
                call(
                    "TransactWriteItems",
                    transaction(
                        "'UpdateExpression':'REMOVE n','ConditionExpression':'attribute_exists(p.x)'")),
                call("ExecuteTransaction", statements("UPDATE Tab SET s = `2`" + WHERE)),
                call("ExecuteTransaction", statements("DELETE FROM Tab WHERE p = 1 AND s = `1`"))))
        .allMatch(body ->
            body.contains("TransactionCanceledException")
                && body.contains("[None, ValidationError]"));
  }

  @Test
  void badIndexKeyWinsOverAFailedCondition() {
    String update =
        "'UpdateExpression':'SET g = :v','ConditionExpression':'attribute_not_exists(p)','ExpressionAttributeValues':{':v':%s}";
    assertThat(
            List.of(
                call("UpdateItem", KEY + "," + update.formatted("{'N':'1'}")),
                call("TransactWriteItems", transaction(update.formatted("{'N':'1'}"))),
                call(
                    "ExecuteStatement",
                    "{'Statement':'UPDATE Tab SET g = 1" + WHERE + " AND n = 0'}")))
        .allMatch(body -> body.contains("Type mismatch for Index Key g"));
    assertThat(call("UpdateItem", KEY + "," + update.formatted("{'S':''}")))
        .contains("empty string value");
    assertThat(call("UpdateItem", KEY + "," + update.formatted("{'S':'v'}")))
        .contains("ConditionalCheckFailedException");
    assertThat(call("UpdateItem", KEY + ",'UpdateExpression':'SET g = n'"))
        .contains("index key to unsupported type");
  }

  @Test
  void indexedVectorIsReadAtFourBytesPerDimension() {
    database.ok(
        "CreateTable",
        NewTable.of("Vec", "p:S")
            .with(
                "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},'Dimensions':2000,'DistanceFunction':'COSINE','Projection':{'ProjectionType':'KEYS_ONLY'}}]")
            .json());
    String key = "{'p':{'S':'a'}}";
    String elements =
        String.join(",", Collections.nCopies(2_000, "{'N':'" + "7".repeat(30) + "'}"));
    Await.text(
        "{}",
        () ->
            call(
                "PutItem",
                "{'TableName':'Vec','Item':{'p':{'S':'a'},'e':{'L':[" + elements + "]}}}"));
    String total = "{'ReturnConsumedCapacity':'TOTAL',";
    String consistent = total + "'ConsistentRead':true,";
    assertThat(
            List.of(
                call("GetItem", consistent + "'TableName':'Vec','Key':" + key + "}"),
                call(
                    "Query",
                    consistent
                        + "'TableName':'Vec','KeyConditionExpression':'p = :p','ExpressionAttributeValues':{':p':{'S':'a'}}}"),
                call(
                    "BatchGetItem",
                    total
                        + "'RequestItems':{'Vec':{'ConsistentRead':true,'Keys':["
                        + key
                        + "]}}}")))
        .allMatch(body -> body.contains("'CapacityUnits':2.0"));
    assertThat(
            call(
                "TransactGetItems",
                total + "'TransactItems':[{'Get':{'TableName':'Vec','Key':" + key + "}}]}"))
        .contains("'CapacityUnits':4.0");
    // A scan also pays for three empty partitions.
    assertThat(
            List.of(
                call("Scan", consistent + "'TableName':'Vec'}"),
                call("ExecuteStatement", consistent + "'Statement':'SELECT p FROM Vec'}")))
        .allMatch(body -> body.contains("'CapacityUnits':5.0"));
  }

  @Test
  void parameterThatIsOneLevelTooDeepHasAShortText() {
    String value = "{'L':[".repeat(32) + "{'S':'x'}" + "]}".repeat(32);
    for (String statement :
        List.of("UPDATE Tab SET v = ?" + WHERE, "SELECT * FROM Tab WHERE v = ?")) {
      assertThat(
              call(
                  "ExecuteStatement",
                  "{'Statement':'" + statement + "','Parameters':[" + value + "]}"))
          .endsWith("supported limits'}");
    }
  }

  @Test
  void listThatIsCutShortEndsWithABracket() {
    String statements =
        String.join(",", Collections.nCopies(26, "{'Statement':'" + "x".repeat(4_000) + "'}"));
    assertThat(call("BatchExecuteStatement", "{'Statements':[" + statements + "]}")).contains("…]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Scan | 'ScanFilter':{'flags':{'ComparisonOperator':'CONTAINS','AttributeValueList':[{'BOOL':true}]}} | 'Count':1
          Scan | 'ScanFilter':{'flags':{'ComparisonOperator':'NOT_CONTAINS','AttributeValueList':[{'NULL':true}]}} | 'Count':0
          ExecuteStatement | {'Statement':'SELECT s FROM Tab WHERE attribute_type(attribute_exists(none), `BOOL`)'} | [{'s':{'S':'1'}}]
          ExecuteStatement | {'Statement':'SELECT s FROM Tab WHERE attribute_type(attribute_exists(n), `N`)'} | 'Items':[]
          ExecuteStatement | {'Statement':'UPDATE Tab SET n = 6 WHERE p = `a` AND s = `1` RETURNING MODIFIED NEW *','NextToken':'any'} | [{'n':{'N':'6'}}]
          ExecuteStatement | {'Statement':'SELECT count(*) FROM Tab'} | Unexpected path component at 1:8:5
          ExecuteStatement | {'Statement':'SELECT `a` FROM Tab'} | Unexpected path component at 1:8:3
          ExecuteStatement | {'Statement':'SELECT count(*) FROM Tab.other'} | does not have the specified index
          ExecuteStatement | {'Statement':'UPDATE Tab.a.b SET n = 1'} | at most 2 components
          ExecuteStatement | {'Statement':'INSERT INTO Tab.zLocal VALUE {}'} | only contain a single table name in data manipulation statements at 1:13:3
          BatchExecuteStatement | {'Statements':[{'Statement':'SELECT * FROM Tab WHERE p = `a` OR p = `a` AND s = `1`'}]} | Overlapping conditions
          Scan | {'TableName':'arn:aws:dynamodb:local::table/Tab'} | Invalid subscriber ID
          GetItem | {'TableName':'arn:aws:dynamodb:local:000000000000:table/T',KEY} | Table name of ARN must have length
          Scan | 'IndexName':'global','ExclusiveStartKey':{'p':{'S':'a'},'s':{'S':'1'},'g':{'S':''}} | IndexName: global, IndexKey: g
          Scan | 'ExclusiveStartKey':{'p':{'S':'a'},'s':{'S':''}} | IndexName: global, IndexKey: s
          Scan | 'Select':'COUNT','ProjectionExpression':'n' | 1 validation error detected: Cannot specify
          PutItem | 'Item':{'p':{'S':'a'},'s':{'S':'1'},'l':{'N':'1'},'g':{'S':''}} | IndexName: global
          PutItem | 'Item':{'p':{'N':'1e-99999999999999999999'}} | cannot be converted to a numeric value
          PutItem | 'Item':{'p':{'N':'1e-9999999999'}} | Number underflow
          UpdateItem | KEY,'ReturnConsumedCapacity':'ALL' | 'message':'Value
          UpdateTable | 'TableClass':'COLD' | Invalid table-class parameter
          TransactWriteItems | {'TransactItems':[{}],'ReturnItemCollectionMetrics':'ALL'} | 2 validation errors detected
          """)
  void responseFollowsTheRule(String operation, String request, String expected) {
    assertThat(call(operation, request)).contains(expected);
  }
}
