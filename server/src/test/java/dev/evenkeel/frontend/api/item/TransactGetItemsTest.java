package dev.evenkeel.frontend.api.item;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests TransactGetItems through the API.
class TransactGetItemsTest {
  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void tables() {
    database.create("Tab", "h:S");
    database.create("Two", "h:S r:N");
    database.ok("PutItem", "'Item':{'h':{'S':'a'},'v':{'S':'1'},'w':{'S':'2'}}");
    database.ok("PutItem", "{'TableName':'Two','Item':{'h':{'S':'a'},'r':{'N':'1'}}}");
  }

  private static String get(String members) {
    return "{'Get':{'TableName':'Tab'," + members + "}}";
  }

  private static String items(String... gets) {
    return "{'ReturnConsumedCapacity':'TOTAL','TransactItems':[" + String.join(",", gets) + "]}";
  }

  @Test
  void returnsProjectedItemsInOrder() {
    assertThat(
            database.ok(
                "TransactGetItems",
                items(
                    get("'Key':{'h':{'S':'none'}}"),
                    get(
                        "'Key':{'h':{'S':'a'}},'ProjectionExpression':'#w',"
                            + "'ExpressionAttributeNames':{'#w':'w'}"),
                    "{'Get':{'TableName':'Two','Key':{'h':{'S':'a'},'r':{'N':'1'}}}}")))
        .isEqualTo(
            "{'Responses':[{},{'Item':{'w':{'S':'2'}}},{'Item':{'h':{'S':'a'},'r':{'N':'1'}}}],"
                + "'ConsumedCapacity':["
                + "{'TableName':'Tab','CapacityUnits':4.0,'ReadCapacityUnits':4.0},"
                + "{'TableName':'Two','CapacityUnits':2.0,'ReadCapacityUnits':2.0}]}");
  }

  @Test
  void reportsErrorsLikeAws() {
    assertThat(database.rejectionBody("TransactGetItems", items(get("'Key':{}"))))
        .contains("TransactionCanceledException", "[ValidationError]")
        .contains("The provided key element does not match the schema");
    String twice = get("'Key':{'h':{'S':'a'}}");
    assertThat(database.rejection("TransactGetItems", items(twice, twice)))
        .isEqualTo(
            "ValidationException: Transaction request cannot include multiple operations on one"
                + " item");
    assertThat(
            database.rejection(
                "TransactGetItems", items("{'Get':{'TableName':'None','Key':{'h':{'S':'a'}}}}")))
        .isEqualTo("ResourceNotFoundException: Requested resource not found");
    assertThat(
            database.rejection(
                "TransactGetItems",
                items(get("'Key':{'h':{'S':'a'}},'ProjectionExpression':'!!!'"))))
        .isEqualTo(
            "ValidationException: Invalid ProjectionExpression: Syntax error; token: \\'!\\', near:"
                + " \\'!!\\'");
    assertThat(database.rejection("TransactGetItems", items()))
        .contains("Member must have length greater than or equal to 1");
  }

  @Test
  void omitsItemIfProjectionMatchesNothing() {
    assertThat(
            database.ok(
                "TransactGetItems",
                items(get("'Key':{'h':{'S':'a'}},'ProjectionExpression':'nope'"))))
        .startsWith("{'Responses':[{}],");
  }

  @Test
  void ignoresNamesWithoutExpression() {
    assertThat(
            database.ok(
                "TransactGetItems",
                items(get("'Key':{'h':{'S':'a'}},'ExpressionAttributeNames':{'#w':'w'}"))))
        .contains("'v':{'S':'1'}");
  }
}
