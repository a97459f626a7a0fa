package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests PartiQL statements that read a global index.
final class ExecuteStatementIndexTest {
  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTable() {
    database.ok(
        "CreateTable",
        """
        'BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
        {'AttributeName':'g','AttributeType':'S'},{'AttributeName':'s','AttributeType':'N'}],
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'GlobalSecondaryIndexes':[
        {'IndexName':'by-g','KeySchema':[{'AttributeName':'g','KeyType':'HASH'},{'AttributeName':'s','KeyType':'RANGE'}],
        'Projection':{'ProjectionType':'KEYS_ONLY'}},
        {'IndexName':'by-two','KeySchema':[{'AttributeName':'g','KeyType':'HASH'},{'AttributeName':'s','KeyType':'HASH'}],
        'Projection':{'ProjectionType':'ALL'}}]
        """);
    database.awaitDescribed("'TableStatus':'ACTIVE'");
    for (int i = 1; i <= 4; i++) {
      database.ok(
          "PutItem",
          "'Item':{'p':{'S':'i"
              + i
              + "'},'g':{'S':'a'},'s':{'N':'"
              + (9 - i)
              + "'},'v':{'S':'x'}}");
    }
    for (String index : new String[] {"by-g", "by-two"}) {
      database.awaitResponse(
          "Scan", "'Select':'COUNT','IndexName':'" + index + "'", "{'Count':4,'ScannedCount':4}");
    }
  }

  private String run(String statement, String... more) {
    return database.ok("ExecuteStatement", Statements.of(statement, more));
  }

  private String rejection(String statement, String... more) {
    return database.rejection("ExecuteStatement", Statements.of(statement, more));
  }

  @Test
  void selectsByIndexKey() {
    assertThat(run("SELECT p FROM Tab.\"by-g\" WHERE g = 'a' AND s > 6 ORDER BY s DESC"))
        .isEqualTo("{'Items':[{'p':{'S':'i1'}},{'p':{'S':'i2'}}]}");
    assertThat(
            run(
                "SELECT * FROM Tab.\"by-g\" WHERE g = 'a' AND s = 5",
                "'ReturnConsumedCapacity':'INDEXES'"))
        .startsWith("{'Items':[{'g':{'S':'a'},'p':{'S':'i4'},'s':{'N':'5'}}],")
        .contains("'GlobalSecondaryIndexes':{'by-g':{'CapacityUnits':0.5}}");
    assertThat(run("SELECT p FROM Tab.\"by-g\" WHERE p = 'i3'"))
        .isEqualTo("{'Items':[{'p':{'S':'i3'}}]}");
    assertThat(run("SELECT p FROM Tab.\"by-g\" WHERE g = 'a'", "'Limit':3"))
        .contains("'LastEvaluatedKey':{'g':{'S':'a'},'p':{'S':'i2'},'s':{'N':'7'}}");
  }

  @Test
  void rejectsUnsupportedIndexReads() {
    assertThat(rejection("SELECT v, w, g FROM Tab.\"by-g\" WHERE g = 'a'"))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: Global secondary index by-g does not project [v, w]");
    assertThat(rejection("SELECT v FROM Tab.\"by-g\"")).contains("does not project [v]");
    assertThat(rejection("SELECT * FROM Tab.\"by-g\"", "'ConsistentRead':true"))
        .isEqualTo(
            "ValidationException: Strongly consistent read is not supported on Global Secondary Indexes");
    assertThat(rejection("SELECT * FROM Tab.nope", "'ConsistentRead':true"))
        .isEqualTo("ValidationException: The table does not have the specified index");
    assertThat(rejection("SELECT * FROM Tab.\"by-two\" WHERE g = 'a'"))
        .contains(
            "PartiQL statements cannot be executed on tables with multi-attribute HASH keys or multi-attribute RANGE keys.");
    assertThat(rejection("SELECT p FROM Tab.\"by-g\" WHERE g = 'a' AND (v = 1 OR w = 2)"))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: Secondary index by-g does not project one or more filter attributes: [v, w]");
    assertThat(run("SELECT p FROM Tab.\"by-g\" WHERE v = 1")).isEqualTo("{'Items':[]}");
  }

  @Test
  void queryAndScanFollowTheSameRuleForFilters() {
    String filter =
        "'IndexName':'by-g','FilterExpression':'v = :x','ExpressionAttributeValues':{':x':{'S':'x'}}";
    assertThat(database.rejection("Query", filter + ",'KeyConditionExpression':'g = :x'"))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: Secondary index by-g does not project one or more filter attributes: [v]");
    assertThat(database.ok("Scan", filter)).contains("'Count':0,'ScannedCount':4");
  }

  @Test
  void listsTheValidTypesInPartiqlsOrder() {
    assertThat(rejection("SELECT p FROM Tab WHERE attribute_type(v, 'TEXT')"))
        .endsWith("valid types: {N,BS,L,B,NULL,M,S,SS,NS,BOOL}");
  }
}
