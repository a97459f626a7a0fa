package dev.evenkeel.frontend.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CreateTableTest {
  private static final String INVALID =
      "ValidationException: One or more parameter values were invalid: ";

  private final TestTables tables = new TestTables();

  @AfterEach
  void end() {
    tables.environment.close();
  }

  /// Builds a request from shorthand, such as `a:S b:N` for the definitions and `a:HASH b:RANGE`
  /// for the keys.
  private static String request(String definitions, String keys, String rest) {
    return "{\"TableName\":\"abc\",\"AttributeDefinitions\":"
        + list(definitions, "AttributeType")
        + ",\"KeySchema\":"
        + list(keys, "KeyType")
        + (rest.isEmpty() ? "" : "," + rest)
        + "}";
  }

  private static String list(String parts, String second) {
    StringBuilder json = new StringBuilder("[");
    for (String part : parts.isEmpty() ? new String[0] : parts.split(" ", -1)) {
      String[] pair = part.split(":", -1);
      json.append(json.length() == 1 ? "" : ",")
          .append("{\"AttributeName\":\"")
          .append(pair[0])
          .append("\",\"")
          .append(second)
          .append("\":\"")
          .append(pair[1])
          .append("\"}");
    }
    return json.append(']').toString();
  }

  private static String index(String name, String keys, String projection) {
    return "{\"IndexName\":\""
        + name
        + "\",\"KeySchema\":"
        + list(keys, "KeyType")
        + ",\"Projection\":"
        + projection
        + "}";
  }

  private static final String ON_DEMAND = "\"BillingMode\":\"PAY_PER_REQUEST\"";
  private static final String ALL = "{\"ProjectionType\":\"ALL\"}";

  private String rejection(String definitions, String keys, String rest) {
    return tables.rejection("CreateTable", request(definitions, keys, rest));
  }

  private String indexRejection(String... indexes) {
    return rejection(
        "a:S b:S",
        "a:HASH b:RANGE",
        ON_DEMAND + ",\"LocalSecondaryIndexes\":[" + String.join(",", indexes) + "]");
  }

  @Test
  void provisionedTableIsDescribed() {
    String response =
        tables.call(
            "CreateTable",
            request(
                "a:S b:N c:B",
                "a:HASH b:RANGE",
                """
                "ProvisionedThroughput":{"ReadCapacityUnits":5,"WriteCapacityUnits":6},
                "LocalSecondaryIndexes":[%s],
                "StreamSpecification":{"StreamEnabled":false},"SSESpecification":{"Enabled":false},
                "TableClass":"STANDARD","DeletionProtectionEnabled":true,
                "Tags":[{"Key":"k","Value":"v"}]\
                """
                    .replace(
                        "%s",
                        index(
                            "byC",
                            "a:HASH c:RANGE",
                            "{\"ProjectionType\":\"INCLUDE\",\"NonKeyAttributes\":[\"x\"]}"))));
    assertThat(response.replaceFirst("\"TableId\":\"[0-9a-f-]{36}\"", "\"TableId\":\"?\""))
        .isEqualTo(
            "{\"TableDescription\":{\"AttributeDefinitions\":[{\"AttributeName\":\"a\","
                + "\"AttributeType\":\"S\"},{\"AttributeName\":\"b\",\"AttributeType\":\"N\"},"
                + "{\"AttributeName\":\"c\",\"AttributeType\":\"B\"}],\"TableName\":\"abc\","
                + "\"KeySchema\":[{\"AttributeName\":\"a\",\"KeyType\":\"HASH\"},"
                + "{\"AttributeName\":\"b\",\"KeyType\":\"RANGE\"}],\"TableStatus\":\"CREATING\","
                + "\"CreationDateTime\":1700000000.000,\"ProvisionedThroughput\":"
                + "{\"NumberOfDecreasesToday\":0,\"ReadCapacityUnits\":5,\"WriteCapacityUnits\":6},"
                + "\"TableSizeBytes\":4000,\"ItemCount\":3,"
                + "\"TableArn\":\"arn:aws:dynamodb:local:000000000000:table/abc\","
                + "\"TableId\":\"?\",\"LocalSecondaryIndexes\":[{\"IndexName\":\"byC\","
                + "\"KeySchema\":[{\"AttributeName\":\"a\",\"KeyType\":\"HASH\"},"
                + "{\"AttributeName\":\"c\",\"KeyType\":\"RANGE\"}],\"Projection\":"
                + "{\"ProjectionType\":\"INCLUDE\",\"NonKeyAttributes\":[\"x\"]},"
                + "\"IndexSizeBytes\":10,\"ItemCount\":1,\"IndexArn\":"
                + "\"arn:aws:dynamodb:local:000000000000:table/abc/index/byC\"}],"
                + "\"TableClassSummary\":{\"TableClass\":\"STANDARD\"},"
                + "\"DeletionProtectionEnabled\":true}}");
    assertThat(tables.catalogue.named("abc").tags()).containsEntry("k", "v");
  }

  @Test
  void onDemandTableIsDescribed() {
    String response =
        tables.call(
            "CreateTable",
            request(
                "a:S",
                "a:HASH",
                ON_DEMAND
                    + ",\"OnDemandThroughput\":{\"MaxReadRequestUnits\":7},"
                    + "\"WarmThroughput\":{\"WriteUnitsPerSecond\":5000}"));
    assertThat(response)
        .contains("\"BillingModeSummary\":{\"BillingMode\":\"PAY_PER_REQUEST\"}")
        .contains("\"OnDemandThroughput\":{\"MaxReadRequestUnits\":7}")
        .contains(
            "\"ReadUnitsPerSecond\":12000,\"WriteUnitsPerSecond\":5000,\"Status\":\"UPDATING\"")
        .contains("\"ReadCapacityUnits\":0,\"WriteCapacityUnits\":0");
  }

  @Test
  void reportsAwsManagedKey() {
    for (String wanted :
        new String[] {
          "{\"Enabled\":true}",
          "{\"SSEType\":\"KMS\"}",
          "{\"Enabled\":true,\"SSEType\":\"KMS\",\"KMSMasterKeyId\":\"alias/aws/dynamodb\"}"
        }) {
      String name = "abc" + tables.catalogue.tables().size();
      String body = request("a:S", "a:HASH", ON_DEMAND + ",\"SSESpecification\":" + wanted);
      assertThat(tables.call("CreateTable", body.replace("\"abc\"", '"' + name + '"')))
          .containsPattern(
              "\"SSEDescription\":\\{\"Status\":\"ENABLED\",\"SSEType\":\"KMS\","
                  + "\"KMSMasterKeyArn\":\"arn:aws:kms:local:000000000000:key/[0-9a-f-]{36}\"}");
    }
  }

  @Test
  void sortsDefinitionsAndProjectedAttributesByName() {
    String response =
        tables.call(
            "CreateTable",
            request(
                "z:S a:N",
                "z:HASH a:RANGE",
                ON_DEMAND
                    + ",\"LocalSecondaryIndexes\":["
                    + index(
                        "abc",
                        "z:HASH a:RANGE",
                        "{\"ProjectionType\":\"INCLUDE\",\"NonKeyAttributes\":[\"y\",\"x\"]}")
                    + "]"));
    assertThat(response)
        .contains("\"AttributeDefinitions\":[{\"AttributeName\":\"a\"")
        .contains("\"KeySchema\":[{\"AttributeName\":\"z\"")
        .contains("\"NonKeyAttributes\":[\"x\",\"y\"]");
  }

  @Test
  void nameMayBeGivenAsAnArnOfThisRegion() {
    String body = request("a:S", "a:HASH", ON_DEMAND);
    assertThat(
            tables.call(
                "CreateTable",
                body.replace("\"abc\"", "\"arn:aws:dynamodb:local:000000000000:table/abc\"")))
        .contains("\"TableName\":\"abc\"");
    assertThat(
            tables.rejection(
                "CreateTable",
                body.replace("\"abc\"", "\"arn:aws:dynamodb:eu-west-1:1:table/abd\"")))
        .isEqualTo(
            "ValidationException: Invalid TableArn: Invalid ResourceArn provided as input"
                + " arn:aws:dynamodb:eu-west-1:1:table/abd");
    for (String name : new String[] {"ab", "a b c"}) {
      String arn = "arn:aws:dynamodb:local:000000000000:table/" + name;
      assertThat(tables.rejection("CreateTable", body.replace("\"abc\"", '"' + arn + '"')))
          .isEqualTo(
              "ValidationException: Invalid TableArn: Invalid ResourceArn provided as input "
                  + arn);
    }
  }

  @Test
  void rejectsViewTypeForDisabledStream() {
    assertThat(
            rejection(
                "a:S",
                "a:HASH",
                ON_DEMAND
                    + ",\"StreamSpecification\":{\"StreamEnabled\":false,\"StreamViewType\":\"KEYS_ONLY\"}"))
        .isEqualTo(
            INVALID
                + "Table is being created with a stream disabled, UpdateViewType should not be"
                + " specified");
  }

  @Test
  void rejectsExistingTableName() {
    tables.create("abc");
    assertThat(rejection("a:S", "a:HASH", ON_DEMAND))
        .isEqualTo("ResourceInUseException: Table already exists: abc");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                  | ''                      | 1 validation error detected: Value '[]' at 'keySchema' failed to satisfy constraint: Member must have length greater than or equal to 1
          ''                  | a:HASH a:HASH           | Invalid KeySchema: Some index key attribute have no definition
          a:S                 | a:HASH a:RANGE          | Invalid KeySchema: Some index key attribute have no definition
          b:S                 | a:HASH                  | One or more parameter values were invalid: Some index key attributes are not defined in AttributeDefinitions. Keys: [a], AttributeDefinitions: [b]
          a:S b:S             | a:HASH a:HASH           | The KeySchema contains multiple key attributes with the same name
          a:S b:S             | a:HASH b:HASH           | Invalid KeySchema: The second KeySchemaElement is not a RANGE key type
          a:S b:S             | a:RANGE b:HASH          | Invalid KeySchema: The first KeySchemaElement is not a HASH key type
          a:S b:S             | a:HASH                  | One or more parameter values were invalid: Number of attributes in KeySchema does not exactly match number of attributes defined in AttributeDefinitions
          a:S a:N             | a:HASH                  | Attribute Name is duplicated: a
          a:SS                | a:HASH                  | 1 validation error detected: Value 'SS' at 'attributeDefinitions.1.member.attributeType' failed to satisfy constraint: Member must satisfy enum value set: [B, N, S]
          a:S b:S c:S         | a:HASH b:RANGE c:RANGE  | 1 validation error detected: Value '[KeySchemaElement(attributeName=a, keyType=HASH), KeySchemaElement(attributeName=b, keyType=RANGE), KeySchemaElement(attributeName=c, keyType=RANGE)]' at 'keySchema' failed to satisfy constraint: Member must have length less than or equal to 2
          """)
  void keysAreCheckedAgainstTheirDefinitions(String definitions, String keys, String message) {
    assertThat(rejection(definitions, keys, ON_DEMAND))
        .isEqualTo("ValidationException: " + message);
  }

  @Test
  void keysAndDefinitionsMustBeGiven() {
    assertThat(tables.rejection("CreateTable", "{\"TableName\":\"abc\"}"))
        .isEqualTo(
            "ValidationException: 1 validation error detected: Value null at"
                + " 'attributeDefinitions' failed to satisfy constraint: Member must not be null");
  }

  @Test
  void globalIndexErrorsAreReportedBeforeLocalOnes() {
    String both =
        "\"LocalSecondaryIndexes\":["
            + index("l1", "a:HASH b:RANGE", ALL)
            + "],\"GlobalSecondaryIndexes\":["
            + index("g1", "b:HASH", ALL)
            + "]";
    assertThat(rejection("a:S b:S", "a:HASH b:RANGE", both))
        .startsWith("ValidationException: 2 validation errors detected: Value 'g1' at 'globalS");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "BillingMode":"PAY_PER_REQUEST","ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":1} | One or more parameter values were invalid: Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST
          "BillingMode":"PROVISIONED" | One or more parameter values were invalid: ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode is PROVISIONED
          "TableClass":"STANDARD" | One or more parameter values were invalid: ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode is PROVISIONED
          "ProvisionedThroughput":{"ReadCapacityUnits":1000000000001,"WriteCapacityUnits":1} | Given value 1000000000001 for ReadCapacityUnits is out of bounds
          "ProvisionedThroughput":{"ReadCapacityUnits":1000000000000,"WriteCapacityUnits":1000000000001} | Given value 1000000000001 for WriteCapacityUnits is out of bounds
          "ProvisionedThroughput":{"ReadCapacityUnits":0,"WriteCapacityUnits":1} | 1 validation error detected: Value '0' at 'provisionedThroughput.readCapacityUnits' failed to satisfy constraint: Member must have value greater than or equal to 1
          "BillingMode":"X" | 1 validation error detected: Value 'X' at 'billingMode' failed to satisfy constraint: Member must satisfy enum value set: [PROVISIONED, PAY_PER_REQUEST]
          "ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":1},"OnDemandThroughput":{"MaxReadRequestUnits":1} | One or more parameter values were invalid: MaxReadRequestUnits for OnDemandThroughput cannot be specified when table BillingMode is PROVISIONED.
          "BillingMode":"PAY_PER_REQUEST","OnDemandThroughput":{"MaxReadRequestUnits":-1} | One or more parameter values were invalid: Requested MaxReadRequestUnits for OnDemandThroughput for table is outside of valid range
          "BillingMode":"PAY_PER_REQUEST","WarmThroughput":{"ReadUnitsPerSecond":11999} | One or more parameter values were invalid: Requested ReadUnitsPerSecond for WarmThroughput for table is lower than initial throughput for OnDemand. See: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/on-demand-capacity-mode.html#on-demand-capacity-mode-initial
          "ProvisionedThroughput":{"ReadCapacityUnits":10,"WriteCapacityUnits":10},"WarmThroughput":{"WriteUnitsPerSecond":9} | One or more parameter values were invalid: Requested WriteUnitsPerSecond for WarmThroughput for table is lower than WriteCapacityUnits of ProvisionedThroughput
          """)
  void capacityIsChecked(String rest, String message) {
    assertThat(rejection("a:S", "a:HASH", rest)).isEqualTo("ValidationException: " + message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "SSESpecification":{"KMSMasterKeyId":"alias/mine"} | KMSMasterKeyId in SSESpecification
          "GlobalTableSourceArn":"arn:x" | GlobalTableSourceArn
          "GlobalTableSettingsReplicationMode":"ENABLED" | GlobalTableSettingsReplicationMode
          """)
  void rejectsUnsupportedFeaturesByName(String rest, String feature) {
    assertThat(rejection("a:S", "a:HASH", ON_DEMAND + "," + rest))
        .isEqualTo(
            "ValidationException: " + feature + " is not supported by this version of Evenkeel");
    assertThat(tables.catalogue.tables()).isEmpty();
  }

  @Test
  void localIndexesAreChecked() {
    String list = ON_DEMAND + ",\"LocalSecondaryIndexes\":";
    assertThat(rejection("a:S b:S", "a:HASH", list + "[]"))
        .isEqualTo(INVALID + "List of LocalSecondaryIndexes is empty");
    assertThat(rejection("a:S b:S", "a:HASH", list + "[" + index("abc", "c:RANGE", "{}") + "]"))
        .isEqualTo(
            INVALID
                + "Table KeySchema does not have a range key, which is required when specifying a"
                + " LocalSecondaryIndex");
    assertThat(indexRejection(index("abc", "c:RANGE d:RANGE", "{}")))
        .isEqualTo(
            INVALID
                + "Some index key attributes are not defined in AttributeDefinitions. Keys: [d, c],"
                + " AttributeDefinitions: [a, b]");
    assertThat(indexRejection(index("abc", "a:RANGE", "{}")))
        .isEqualTo(
            "ValidationException: Invalid KeySchema: The first KeySchemaElement is not a HASH key"
                + " type");
    assertThat(indexRejection(index("abc", "a:HASH a:RANGE", "{}")))
        .isEqualTo(
            "ValidationException: Both the Hash Key and the Range Key element in the KeySchema have"
                + " the same name");
    assertThat(indexRejection(index("abc", "b:HASH", "{}")))
        .isEqualTo(INVALID + "Index KeySchema does not have a range key for index: abc");
    assertThat(indexRejection(index("abc", "b:HASH a:RANGE", "{}")))
        .isEqualTo(
            INVALID
                + "Index KeySchema does not have the same leading hash key as table KeySchema for"
                + " index: abc. index hash key: b, table hash key: a");
  }

  @Test
  void projectionsAreChecked() {
    assertThat(indexRejection(index("abc", "a:HASH b:RANGE", "{}")))
        .isEqualTo(INVALID + "Unknown ProjectionType: null");
    for (String type : new String[] {"ALL", "KEYS_ONLY"}) {
      String projection = "{\"ProjectionType\":\"" + type + "\",\"NonKeyAttributes\":[\"a\"]}";
      assertThat(indexRejection(index("abc", "a:HASH b:RANGE", projection)))
          .isEqualTo(INVALID + "ProjectionType is " + type + ", but NonKeyAttributes is specified");
    }
    assertThat(indexRejection(index("abc", "a:HASH b:RANGE", "{\"ProjectionType\":\"INCLUDE\"}")))
        .isEqualTo(INVALID + "ProjectionType is INCLUDE, but NonKeyAttributes is not specified");
    String twice = "{\"ProjectionType\":\"INCLUDE\",\"NonKeyAttributes\":[\"c\",\"c\"]}";
    assertThat(indexRejection(index("abc", "a:HASH b:RANGE", twice)))
        .isEqualTo(INVALID + "Duplicate element in NonKeyAttributes: c");
  }

  @Test
  void rejectsDuplicateOrTooManyIndexes() {
    String one = index("abc", "a:HASH b:RANGE", ALL);
    assertThat(indexRejection(one, one)).isEqualTo(INVALID + "Duplicate index name: abc");
    String[] six = new String[6];
    for (int i = 0; i < six.length; i++) {
      six[i] = index("ab" + i, "a:HASH b:RANGE", ALL);
    }
    assertThat(indexRejection(six))
        .isEqualTo(INVALID + "Number of LocalSecondaryIndexes exceeds per-table limit of 5");
  }

  @Test
  void rejectsUnusedDefinitionsInTableWithIndexes() {
    assertThat(
            rejection(
                "a:S b:S c:S",
                "a:HASH b:RANGE",
                ON_DEMAND
                    + ",\"LocalSecondaryIndexes\":["
                    + index("abc", "a:HASH b:RANGE", ALL)
                    + "]"))
        .isEqualTo(
            INVALID
                + "Some AttributeDefinitions are not used. AttributeDefinitions: [a, b, c], keys"
                + " used: [a, b]");
  }
}
