package dev.evenkeel.frontend.api.item;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PutItemTest {
  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTable() {
    database.create("Tab", "h:S r:N");
  }

  private String put(String attributes, String more) {
    return database.ok("PutItem", item(attributes) + more);
  }

  private static String item(String attributes) {
    return "'Item':{'h':{'S':'a'},'r':{'N':'1'}" + attributes + "}";
  }

  private String get() {
    return database.ok("GetItem", "'ConsistentRead':true,'Key':{'h':{'S':'a'},'r':{'N':'1'}}");
  }

  @Test
  void aPutReplacesTheWholeItem() {
    put(",'x':{'S':'old'},'y':{'N':'1'}", "");
    assertThat(put(",'x':{'S':'new'}", "")).isEqualTo("{}");
    assertThat(get()).isEqualTo("{'Item':{'h':{'S':'a'},'r':{'N':'1'},'x':{'S':'new'}}}");
  }

  @Test
  void allOldReturnsPreviousItem() {
    String allOld = ",'ReturnValues':'ALL_OLD'";
    assertThat(put(",'x':{'S':'1'}", allOld)).isEqualTo("{}");
    assertThat(put(",'x':{'S':'2'}", allOld))
        .isEqualTo("{'Attributes':{'h':{'S':'a'},'r':{'N':'1'},'x':{'S':'1'}}}");
    assertThat(put("", ",'ReturnValues':'NONE'")).isEqualTo("{}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ALL_NEW", "UPDATED_OLD", "UPDATED_NEW"})
  void rejectsUpdateOnlyReturnValues(String returnValues) {
    assertThat(database.rejection("PutItem", item("") + ",'ReturnValues':'" + returnValues + "'"))
        .isEqualTo(
            "ValidationException: 1 validation error detected: ReturnValues can only be ALL_OLD or NONE");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'ReturnValues':'X'                        | Failed to satisfy constraint: Member must satisfy enum value set: [ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATED_NEW, NONE]
          'ReturnConsumedCapacity':'X'              | Value 'X' at 'returnConsumedCapacity' failed to satisfy constraint: Member must satisfy enum value set: [INDEXES, TOTAL, NONE]
          'ReturnItemCollectionMetrics':'X'         | Value 'X' at 'returnItemCollectionMetrics' failed to satisfy constraint: Member must satisfy enum value set: [SIZE, NONE]
          'ReturnValuesOnConditionCheckFailure':'X' | Value 'X' at 'returnValuesOnConditionCheckFailure' failed to satisfy constraint: Member must satisfy enum value set: [ALL_OLD, NONE]
          """)
  void rejectsUnknownEnumValues(String member, String message) {
    assertThat(database.rejection("PutItem", item("") + "," + member))
        .isEqualTo("ValidationException: 1 validation error detected: " + message);
  }

  @Test
  void failedConditionChangesNothingAndReturnsItemIfRequested() {
    put(",'x':{'S':'1'}", "");
    String conditional =
        item("")
            + ",'ConditionExpression':'#x = :x','ExpressionAttributeNames':{'#x':'x'},'ExpressionAttributeValues':{':x':{'S':'2'}}";
    String failed =
        "{'__type':'com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException','message':'The conditional request failed'";
    assertThat(database.rejectionBody("PutItem", conditional)).isEqualTo(failed + "}");
    String onFailure = conditional + ",'ReturnValuesOnConditionCheckFailure':";
    assertThat(database.rejectionBody("PutItem", onFailure + "'NONE'")).isEqualTo(failed + "}");
    assertThat(database.rejectionBody("PutItem", onFailure + "'ALL_OLD'"))
        .isEqualTo(failed + ",'Item':{'h':{'S':'a'},'r':{'N':'1'},'x':{'S':'1'}}}");
    assertThat(get()).contains("'x':{'S':'1'}");
  }

  @Test
  void failedConditionOnMissingItemReturnsNoItem() {
    assertThat(
            database.rejectionBody(
                "PutItem",
                item("")
                    + ",'ConditionExpression':'attribute_exists(h)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'"))
        .endsWith("'message':'The conditional request failed'}");
  }

  @Test
  void expectedIsTheLegacyCondition() {
    put(",'x':{'S':'1'}", "");
    String failed = "ConditionalCheckFailedException: The conditional request failed";
    assertThat(database.rejection("PutItem", item("") + ",'Expected':{'h':{'Exists':false}}"))
        .isEqualTo(failed);
    assertThat(database.rejection("PutItem", item("") + ",'Expected':{'x':{'Value':{'S':'2'}}}"))
        .isEqualTo(failed);
    String either =
        ",'Expected':{'x':{'Value':{'S':'2'}},'r':{'ComparisonOperator':'GE','AttributeValueList':[{'N':'1'}]}},'ConditionalOperator':";
    assertThat(database.rejection("PutItem", item("") + either + "'AND'")).isEqualTo(failed);
    assertThat(put(",'x':{'S':'3'}", either + "'OR'")).isEqualTo("{}");
  }

  @Test
  void legacyParametersAndExpressionsDoNotMix() {
    assertThat(
            database.rejection(
                "PutItem",
                item("")
                    + ",'Expected':{'h':{'Exists':false}},'ConditionExpression':'attribute_exists(h)'"))
        .isEqualTo(
            "ValidationException: 1 validation error detected: Can not use both expression and non-expression parameters in the same request: Non-expression parameters: {Expected} Expression parameters: {ConditionExpression}");
  }

  @Test
  void namesAndValuesNeedAnExpressionAndMustBeUsed() {
    String names = ",'ExpressionAttributeNames':{'#x':'x'}";
    String values = ",'ExpressionAttributeValues':{':x':{'S':'1'}}";
    assertThat(database.rejection("PutItem", item("") + names))
        .isEqualTo(
            "ValidationException: 1 validation error detected: ExpressionAttributeNames can only be specified when using expressions");
    assertThat(database.rejection("PutItem", item("") + values))
        .isEqualTo(
            "ValidationException: 1 validation error detected: ExpressionAttributeValues can only be specified when using expressions");
    String condition = ",'ConditionExpression':'attribute_exists(h)'";
    assertThat(database.rejection("PutItem", item("") + condition + names))
        .isEqualTo(
            "ValidationException: 1 validation error detected: Value provided in ExpressionAttributeNames unused in expressions: keys: {#x}");
    assertThat(database.rejection("PutItem", item("") + condition + values))
        .isEqualTo(
            "ValidationException: 1 validation error detected: Value provided in ExpressionAttributeValues unused in expressions: keys: {:x}");
  }

  @Test
  void everyTypeRoundTrips() {
    put(
        ",'b':{'B':'AAH/'},'bs':{'BS':['AQ==','Ag==']},'f':{'BOOL':false},'l':{'L':[{'S':'1'},{'L':[]}]},'m':{'M':{'k':{'M':{}}}},'n':{'N':'-0.0012'},'ns':{'NS':['2.5','-1']},'s':{'S':'ü𝄞'},'ss':{'SS':['a','']},'z':{'NULL':true}",
        "");
    assertThat(get())
        .isEqualTo(
            "{'Item':{'b':{'B':'AAH/'},'bs':{'BS':['AQ==','Ag==']},'f':{'BOOL':false},'h':{'S':'a'},'l':{'L':[{'S':'1'},{'L':[]}]},'m':{'M':{'k':{'M':{}}}},'n':{'N':'-0.0012'},'ns':{'NS':['-1','2.5']},'r':{'N':'1'},'s':{'S':'ü𝄞'},'ss':{'SS':['','a']},'z':{'NULL':true}}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'A'       | Base64 encoded length is expected a multiple of 4 bytes but found: 1
          'AQ='     | Base64 encoded length is expected a multiple of 4 bytes but found: 3
          'A!=='    | Invalid Base64 character: '!'
          'AQ-_'    | Invalid Base64 character: '-'
          'AéAA' | Invalid Base64 character: 'é'
          '===='    | Invalid Base64 character: '='
          'A==='    | Invalid Base64 character: '='
          'A=AA'    | Invalid Base64 character: '='
          'AQ==AQ==' | Invalid Base64 character: '='
          'AR=='    | Invalid last non-pad Base64 character dectected
          'AAF='    | Invalid last non-pad Base64 character dectected
          true      | TRUE_VALUE cannot be converted to ByteBuffer
          {}        | Start of structure or map found where not expected
          []        |
          """)
  void rejectsInvalidBase64(String text, @Nullable String message) {
    assertThat(database.rejection("PutItem", item(",'x':{'B':" + text + "}")))
        .isEqualTo(serialization(message));
    assertThat(database.rejection("PutItem", item(",'x':{'BS':['AQ=='," + text + "]}")))
        .isEqualTo(serialization(message));
  }

  @Test
  void binariesOfEveryLengthRoundTrip() {
    for (String text : new String[] {"", "AQ==", "AQI=", "AQID", "+/+/", "/w=="}) {
      put(",'x':{'B':'" + text + "'}", "");
      assertThat(get()).contains("'x':{'B':'" + text + "'}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'Item':[]                 |
          'Item':'x'                | Unexpected field type
          'Item':{'h':[]}           |
          'Item':{'h':'x'}          | Unexpected value type in payload
          'Item':{'h':{'S':1}}      | NUMBER_VALUE cannot be converted to String
          'Item':{'h':{'N':1}}      | NUMBER_VALUE cannot be converted to String
          'Item':{'h':{'N':1.5}}    | DECIMAL_VALUE cannot be converted to String
          'Item':{'h':{'BOOL':'yes'}} | Unexpected token received from parser
          'Item':{'h':{'NULL':'yes'}} | Unexpected token received from parser
          'Item':{'h':{'BOOL':1}}   | NUMBER_VALUE cannot be converted to Boolean
          'Item':{'h':{'SS':'x'}}   | Unexpected field type
          'Item':{'h':{'SS':{}}}    | Start of structure or map found where not expected
          'Item':{'h':{'SS':[[]]}}  |
          'Item':{'h':{'L':['x']}}  | Unexpected value type in payload
          'Item':{'h':{'L':[[]]}}   |
          'Item':{'h':{'M':[]}}     |
          'Item':{},'Expected':{'a':{'Value':'x'}} | Unexpected field type
          'Item':{},'Expected':{'a':{'AttributeValueList':['x']}} | Unexpected value type in payload
          """)
  void rejectsWrongJsonTypesWithAwsMessages(String members, @Nullable String message) {
    assertThat(database.rejection("PutItem", members)).isEqualTo(serialization(message));
  }

  @Test
  void allowsEmptyValuesInNonKeyAttributes() {
    put(",'b':{'B':''},'s':{'S':''}", "");
    assertThat(get()).isEqualTo("{'Item':{'b':{'B':''},'h':{'S':'a'},'r':{'N':'1'},'s':{'S':''}}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'SS':[]}            | 1 validation error detected: One or more parameter values were invalid: An string set  may not be empty
          {'NS':[]}            | 1 validation error detected: One or more parameter values were invalid: An number set  may not be empty
          {'BS':[]}            | 1 validation error detected: One or more parameter values were invalid: Binary sets should not be empty
          {'SS':['a','a']}     | 1 validation error detected: One or more parameter values were invalid: Input collection [\\'a\\', \\'a\\'] contains duplicates.
          {'NS':['1','1.0']}   | 1 validation error detected: One or more parameter values were invalid: Input collection contains duplicates.
          {'BS':['AQ==','AQ==']} | 1 validation error detected: One or more parameter values were invalid: Input collection [\\'AQ==\\',\\'AQ==\\']of type BS contains duplicates.
          {'NULL':false}       | 1 validation error detected: One or more parameter values were invalid: Null attribute value types must have the value of true
          {}                   | Supplied AttributeValue is empty, must contain exactly one of the supported datatypes
          {'S':'a','N':'1'}    | Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes
          """)
  void rejectsMalformedValues(String value, String message) {
    assertThat(database.rejection("PutItem", item(",'x':" + value)))
        .isEqualTo("ValidationException: " + message);
  }

  private static String serialization(@Nullable String message) {
    return "SerializationException" + (message == null ? "" : ": " + message);
  }
}
