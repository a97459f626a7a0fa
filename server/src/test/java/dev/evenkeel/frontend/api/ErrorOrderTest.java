package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests which error is reported when a request has several. Each step fixes the reported error and
/// expects the next one.
final class ErrorOrderTest {
  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTable() {
    database.create("Tab", "h:S");
  }

  @Test
  void checksJsonThenShapeThenSemanticsThenTableThenKeyThenCondition() {
    String request =
        "{'TableName':'Nope','Item':{'x':{'S':'a'}},'ReturnValues':'X','ConditionExpression':'attribute_exists(','ReturnConsumedCapacity':1}";
    assertThat(database.rejection("PutItem", request))
        .isEqualTo("SerializationException: NUMBER_VALUE cannot be converted to String");
    request = request.replace(":1}", ":'NONE'}");
    assertThat(database.rejection("PutItem", request)).contains("enum value set: [ALL_OLD,");
    request = request.replace("'X'", "'NONE'");
    assertThat(database.rejection("PutItem", request))
        .startsWith(
            "ValidationException: 1 validation error detected: Invalid ConditionExpression: Syntax error;");
    request = request.replace("attribute_exists(", "attribute_exists(h)");
    assertThat(database.rejection("PutItem", request))
        .isEqualTo("ResourceNotFoundException: Requested resource not found");
    request = request.replace("Nope", "Tab");
    assertThat(database.rejection("PutItem", request)).endsWith("Missing the key h in the item");
    request = request.replace("'x':", "'h':");
    assertThat(database.rejection("PutItem", request))
        .startsWith("ConditionalCheckFailedException");
  }

  /// The JSON types of a whole item are checked before any of its values is validated.
  @Test
  void jsonTypeErrorsPrecedeValueErrors() {
    String number = "SerializationException: NUMBER_VALUE cannot be converted to String";
    for (String item :
        new String[] {
          "{'a':{},'b':{'S':1}}",
          "{'a':{'SS':[]},'b':{'L':[{'M':{'c':{'S':1}}}]}}",
          "{'a':{'N':'x','S':1}}",
          "{'a':{'S':'x','L':[{},{'N':1}]}}",
          "{'a':{'NULL':false},'b':{'NS':['1','1',2]}}",
          "{'a':{'SS':['x','x',1]}}",
          "{'a':null,'b':{'S':1}}",
          "{'':{'S':'x'},'b':{'S':1}}"
        }) {
      assertThat(database.rejection("PutItem", "'Item':" + item)).as(item).isEqualTo(number);
      assertThat(database.rejection("Scan", "'ExclusiveStartKey':" + item))
          .as(item)
          .isEqualTo(number);
    }
    String deep = "{'M':{'k':".repeat(40) + "{'S':1}" + "}}".repeat(40);
    assertThat(database.rejection("PutItem", "'Item':{'a':" + deep + "}")).isEqualTo(number);
    assertThat(
            database.rejection(
                "Scan",
                "'FilterExpression':'a','ExpressionAttributeValues':{'a':{'S':'x'},':b':{},':c':{'S':1}}"))
        .isEqualTo(number);
    assertThat(database.rejection("PutItem", "'Item':{'a':{'N':'x','S':'y','L':[{},{}]}}"))
        .isEqualTo("ValidationException: The parameter cannot be converted to a numeric value: x");
  }

  /// Walks through the write checks that need no table, in AWS's order.
  @Test
  void putChecksCombinationThenItemThenReturnValuesThenCondition() {
    String large = "'" + "x".repeat(400 * 1024) + "'";
    String rest =
        ",'ReturnValues':'ALL_NEW','Expected':{'a':{}},'ExpressionAttributeNames':{},"
            + "'ConditionExpression':''}";
    String request = "{'TableName':'Nope','Item':{'a':{},'b':{'S':" + large + "}}" + rest;
    assertThat(database.rejection("PutItem", request))
        .startsWith("ValidationException: Can not use both expression and non-expression");
    request = request.replace(",'ConditionExpression':''", "");
    assertThat(database.rejection("PutItem", request))
        .endsWith("ExpressionAttributeNames can only be specified when using expressions");
    request = request.replace(",'ExpressionAttributeNames':{}", "");
    assertThat(database.rejection("PutItem", request)).contains("Supplied AttributeValue is empty");
    request = request.replace("'a':{},'b'", "'b'");
    assertThat(database.rejection("PutItem", request))
        .endsWith("ReturnValues can only be ALL_OLD or NONE");
    request = request.replace("ALL_NEW", "NONE");
    assertThat(database.rejection("PutItem", request))
        .endsWith("Value must be provided when Exists is null for Attribute: a");
  }

  @Test
  void updateChecksNamesThenValuesThenExpressionsThenUnusedPlaceholders() {
    String request =
        "{'TableName':'Nope','Key':{'h':{'S':'a'}},'UpdateExpression':'SET','ConditionExpression':'a =',"
            + "'ExpressionAttributeNames':{'n':'x'},'ExpressionAttributeValues':{':v':{},'w':{'S':'a'}}}";
    assertThat(database.rejection("UpdateItem", request))
        .contains("ExpressionAttributeNames contains invalid key");
    request = request.replace("'n':", "'#n':");
    assertThat(database.rejection("UpdateItem", request))
        .contains("Supplied AttributeValue is empty");
    request = request.replace("':v':{}", "':v':{'S':'a'}");
    assertThat(database.rejection("UpdateItem", request))
        .contains("ExpressionAttributeValues contains invalid key");
    assertThat(database.rejection("UpdateItem", request.replace("'w':{'S':'a'}", "'w':{}")))
        .contains("ExpressionAttributeValues contains invalid key: Syntax error; key: \\'w\\'");
    request = request.replace("'w':", "':w':");
    assertThat(database.rejection("UpdateItem", request)).contains("Invalid UpdateExpression: Syn");
    request = request.replace("'SET'", "'SET b = :v'");
    assertThat(database.rejection("UpdateItem", request))
        .contains("Invalid ConditionExpression: Syn");
    request = request.replace("'a ='", "'a = :v'");
    assertThat(database.rejection("UpdateItem", request)).contains("Names unused in expressions");
    request = request.replace("'a = :v'", "'#n = :v'");
    assertThat(database.rejection("UpdateItem", request)).contains("Values unused in expressions");
    request = request.replace("'#n = :v'", "'#n = :w'");
    assertThat(database.rejection("UpdateItem", request)).startsWith("ResourceNotFoundException");
  }

  @Test
  void deleteChecksKeyThenReturnValuesThenCondition() {
    String request =
        "{'TableName':'Nope','Key':{'h':{}},'ReturnValues':'UPDATED_OLD','Expected':{'a':{}}}";
    assertThat(database.rejection("DeleteItem", request))
        .contains("Supplied AttributeValue is empty");
    request = request.replace("'h':{}", "'h':{'S':'a'}");
    assertThat(database.rejection("DeleteItem", request)).contains("ReturnValues can only");
    request = request.replace("UPDATED_OLD", "ALL_OLD");
    assertThat(database.rejection("DeleteItem", request)).contains("Value must be provided");
  }

  /// Uses legacy Query parameters.
  @Test
  void queryChecksFilterThenStartKeyThenAttributesThenKeys() {
    String equal = "{'ComparisonOperator':'EQ','AttributeValueList':[]}";
    String request =
        "{'TableName':'Nope','KeyConditions':{'h':%s},'QueryFilter':{'a':%s},'AttributesToGet':['a','a'],'ExclusiveStartKey':{'h':{}}}"
            .formatted(equal, equal.replace("[]", "[{'S':'a'},{'S':'b'}]"));
    String count = "Invalid number of argument(s) for the EQ ComparisonOperator";
    assertThat(database.rejection("Query", request.replace("EQ", "NE")))
        .endsWith(count.replace("EQ", "NE"));
    request = request.replace(",{'S':'b'}", "");
    assertThat(database.rejection("Query", request))
        .contains("The provided starting key is invalid: Supplied AttributeValue is empty");
    request = request.replace("'h':{}}", "'h':{'S':'a'}}");
    assertThat(database.rejection("Query", request))
        .contains("Duplicate value in attribute name: a");
    request = request.replace("'a','a'", "'a'");
    assertThat(database.rejection("Query", request)).endsWith(count);
    request = request.replace("[]", "[{'S':'a'}]");
    assertThat(database.rejection("Query", request)).startsWith("ResourceNotFoundException");
  }

  /// All checks that need no table run before any table is looked up.
  @Test
  void batchesAreValidatedBeforeTableLookup() {
    String get = "{'RequestItems':{'Nope':{'Keys':[{'x':{'S':'a'}}]},'Tab':{'Keys':[%s]%s}}}";
    assertThat(
            database.rejection(
                "BatchGetItem", get.formatted("{'h':{}}", ",'ProjectionExpression':''")))
        .contains("Supplied AttributeValue is empty");
    assertThat(
            database.rejection(
                "BatchGetItem", get.formatted("{'h':{'S':'a'}}", ",'ProjectionExpression':''")))
        .contains("Invalid ProjectionExpression: The expression can not be empty;");
    assertThat(database.rejection("BatchGetItem", get.formatted("{'h':{'S':'a'}}", "")))
        .startsWith("ResourceNotFoundException");
    String write = "{'RequestItems':{'Nope':[{'PutRequest':{'Item':{}}}],'Tab':[%s]}}";
    assertThat(database.rejection("BatchWriteItem", write.formatted("{}")))
        .contains("must contain exactly one");
    assertThat(
            database.rejection(
                "BatchWriteItem", write.formatted("{'DeleteRequest':{'Key':{'h':{'SS':[]}}}}")))
        .contains("An string set  may not be empty");
    assertThat(
            database.rejection(
                "TransactGetItems",
                "{'TransactItems':[{'Get':{'TableName':'Nope','Key':{}}},{'Get':{'TableName':'Tab','Key':{'h':{}}}}]}"))
        .contains("Supplied AttributeValue is empty");
  }

  @Test
  void reportsMissingTable() {
    String key = "{'TableName':'Nope','Key':{'h':{'S':'a'}}}";
    String notFound = "ResourceNotFoundException: Requested resource not found";
    assertThat(database.rejection("GetItem", key)).isEqualTo(notFound);
    assertThat(database.rejection("UpdateItem", key)).isEqualTo(notFound);
    assertThat(database.rejection("DeleteItem", key)).isEqualTo(notFound);
    assertThat(database.rejection("Scan", "{'TableName':'Nope'}")).isEqualTo(notFound);
    assertThat(
            database.rejection(
                "Query",
                "{'TableName':'Nope','KeyConditionExpression':'h = :h','ExpressionAttributeValues':{':h':{'S':'a'}}}"))
        .isEqualTo(notFound);
  }

  @Test
  void searchParametersAreValidatedBeforeTableLookup() {
    String nope = "{'TableName':'Nope',";
    assertThat(database.rejection("Query", nope + "'Limit':1}"))
        .isEqualTo(
            "ValidationException: Either the KeyConditions or KeyConditionExpression parameter must"
                + " be specified in the request.");
    String select = "'Select':'SPECIFIC_ATTRIBUTES'}";
    assertThat(database.rejection("Scan", nope + select)).contains("detected: Must specify");
    assertThat(
            database.rejection(
                "Query",
                nope
                    + "'KeyConditionExpression':'h = :h','ExpressionAttributeValues':{':h':{'S':'a'}},"
                    + select))
        .contains("detected: Must specify");
  }

  @Test
  void onlyPutItemLooksUpTheTableBeforeItChecksTheSize() {
    String item = "{'h':{'S':'" + "x".repeat(400 * 1024) + "'}}";
    String tooLarge = "ValidationException: Item size has exceeded the maximum allowed size";
    assertThat(database.rejection("PutItem", "{'TableName':'Nope','Item':" + item + "}"))
        .startsWith("ResourceNotFoundException");
    assertThat(
            database.rejection(
                "BatchWriteItem",
                "{'RequestItems':{'Nope':[{'PutRequest':{'Item':" + item + "}}]}}"))
        .isEqualTo(tooLarge);
  }

  @Test
  void unimplementedOperationsAreUnknown() {
    assertThat(database.rejection("CreateChair", "{'TransactItems':[]}"))
        .startsWith("UnknownOperationException");
  }
}
