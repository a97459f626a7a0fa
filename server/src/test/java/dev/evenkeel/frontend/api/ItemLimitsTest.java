package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Limits;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the limits on item size, nesting, attribute names and numbers.
final class ItemLimitsTest {
  /// The bytes available for the value of attribute `v` in an item with key `h` = `a`.
  private static final int FREE = Limits.ITEM_BYTES_MAX - "ha".length() - "v".length();

  private static final String TOO_DEEP =
      "ValidationException: 1 validation error detected: Nesting Levels have exceeded supported limits: Attributes in the item"
          + " have nested levels beyond supported limit";

  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTable() {
    database.create("Tab", "h:S");
  }

  private static String item(String value) {
    return "'Item':{'h':{'S':'a'},'v':" + value + "}";
  }

  @Test
  void limitsItemsTo400Kb() {
    database.ok("PutItem", item("{'S':'" + "x".repeat(FREE) + "'}"));
    assertThat(database.rejection("PutItem", item("{'S':'" + "x".repeat(FREE + 1) + "'}")))
        .isEqualTo("ValidationException: Item size has exceeded the maximum allowed size");
    assertThat(database.rejection("PutItem", item("{'S':'" + "é".repeat(FREE / 2 + 1) + "'}")))
        .isEqualTo("ValidationException: Item size has exceeded the maximum allowed size");
  }

  @Test
  void rejectsUpdateThatMakesItemTooLarge() {
    database.ok("PutItem", item("{'S':'" + "x".repeat(FREE - "w".length() - 10) + "'}"));
    String set =
        "'Key':{'h':{'S':'a'}},'UpdateExpression':'SET w = :w','ExpressionAttributeValues':{':w':{'S':'";
    database.ok("UpdateItem", set + "x".repeat(10) + "'}}");
    assertThat(database.rejection("UpdateItem", set + "x".repeat(11) + "'}}"))
        .isEqualTo(
            "ValidationException: Item size to update has exceeded the maximum allowed size");
  }

  /// Each number counts as three bytes, and takes 128.
  private static String zeros(int count) {
    return "{'L':[" + String.join(",", Collections.nCopies(count, "{'N':'1E+125'}")) + "]}";
  }

  @Test
  void limitsTheStoredSizeOfNumbers() {
    assertThat(database.rejection("PutItem", item(zeros(60_000)))).contains("written out in full");
    database.ok("PutItem", item(zeros(9_500)));
    assertThat(
            database.rejection(
                "UpdateItem",
                "'Key':{'h':{'S':'a'}},'UpdateExpression':'SET w = v, x = v, y = v, z = v'"))
        .contains("written out in full");

    database.create("Indexed", "h:S r:S", "one x:S ALL", "two y:S ALL", "three z:S ALL");
    String keys = "'h':{'S':'a'},'r':{'S':'a'},'x':{'S':'a'},'y':{'S':'a'},'z':{'S':'a'}";
    assertThat(
            database.rejection(
                "PutItem",
                "{'TableName':'Indexed','Item':{" + keys + ",'v':" + zeros(9_500) + "}}"))
        .contains("Item size has exceeded");
  }

  @Test
  void pagesAndTransactionsCountTheStoredSizeOfNumbers() {
    List<String> keys = IntStream.range(0, 12).mapToObj(i -> "{'h':{'S':'" + i + "'}").toList();
    keys.forEach(key -> database.ok("PutItem", "'Item':" + key + ",'v':" + zeros(9_500) + "}"));

    assertThat(database.ok("Scan", "'Select':'COUNT'").toString()).contains("LastEvaluatedKey");
    String gets =
        keys.stream()
            .map(key -> "{'Get':{'TableName':'Tab','Key':" + key + "}}}")
            .collect(Collectors.joining(","));
    assertThat(database.rejection("TransactGetItems", "{'TransactItems':[" + gets + "]}"))
        .contains("Payload in response is too large");
    String updates = gets.replace("{'Get':{", "{'Update':{'UpdateExpression':'REMOVE v[0]',");
    assertThat(database.rejection("TransactWriteItems", "{'TransactItems':[" + updates + "]}"))
        .contains("cannot exceed 4MB");
  }

  @Test
  void reportsOversizedSetBeforeFailedCondition() {
    String set =
        "'Key':{'h':{'S':'a'}},'UpdateExpression':'SET w = :w','ConditionExpression':'attribute_exists(h)','ExpressionAttributeValues':{':w':{'S':'%s'}}";
    int max = Limits.ITEM_BYTES_MAX;
    for (String text : new String[] {"x".repeat(max), "é".repeat(max / 2)}) {
      assertThat(database.rejection("UpdateItem", set.formatted(text)))
          .isEqualTo(
              "ValidationException: Item size to update has exceeded the maximum allowed size");
    }
    assertThat(database.rejection("UpdateItem", set.formatted("x".repeat(max - 1))))
        .startsWith("ConditionalCheckFailedException");
  }

  @Test
  void itemSharesSizeLimitWithLocalIndexEntry() {
    database.create("Indexed", "h:S r:S", "all x:S ALL", "keys y:S KEYS_ONLY");
    String key = "'h':{'S':'a'},'r':{'S':'a'}";
    String put = "{'TableName':'Indexed','Item':{" + key + ",'%s':{'S':'a'},'v':{'S':'%s'}}}";
    int half = Limits.ITEM_BYTES_MAX / 2 - "haraxav".length();
    database.ok("PutItem", put.formatted("x", "v".repeat(half)));
    assertThat(database.rejection("PutItem", put.formatted("x", "v".repeat(half + 1))))
        .isEqualTo("ValidationException: Item size has exceeded the maximum allowed size");
    database.ok("PutItem", put.formatted("y", "v".repeat(380_000)));
    assertThat(
            database.rejection(
                "UpdateItem",
                "{'TableName':'Indexed','Key':{" + key + "},'UpdateExpression':'SET x = y'}"))
        .isEqualTo(
            "ValidationException: Item size to update has exceeded the maximum allowed size");
  }

  @Test
  void conditionsCompareWithValuesThatNoItemCanHold() {
    database.ok("PutItem", item(around("{'S':'x'}", 31)));
    String delete =
        "'Key':{'h':{'S':'a'}},'ConditionExpression':'%s','ExpressionAttributeValues':{':v':%s}";
    String deep = around("{'S':'x'}", 32);
    for (String condition : new String[] {"v = :v", ":v = v", "v IN (:v)"}) {
      assertThat(database.rejection("DeleteItem", delete.formatted(condition, deep)))
          .startsWith("ConditionalCheckFailedException");
    }
    assertThat(database.rejection("DeleteItem", delete.formatted("v = :v", around(deep, 1))))
        .isEqualTo(TOO_DEEP);
    database.ok("DeleteItem", delete.formatted("v <> :v", deep));
  }

  @Test
  void documentsNest32LevelsDeep() {
    database.ok("PutItem", item(nested(32)));
    assertThat(database.rejection("PutItem", item(nested(33)))).isEqualTo(TOO_DEEP);
  }

  @Test
  void jsonBeyondTheParsersLimitsNamesTheCause() {
    assertThat(database.rejection("PutItem", item(nested(320)))).isEqualTo(TOO_DEEP);
    assertThat(database.rejection("Scan", "'Limit':" + "1".repeat(2_000)))
        .isEqualTo("SerializationException: A number has more than 1000 digits");
  }

  @Test
  void allowsValuesInside31NestedMaps() {
    for (String value : new String[] {"{'S':'x'}", "{'SS':['x']}", "{'NULL':true}", "{'L':[]}"}) {
      database.ok("PutItem", item(around(value, 31)));
      assertThat(database.rejection("PutItem", item(around(value, 32)))).isEqualTo(TOO_DEEP);
    }
  }

  @Test
  void limitsNestingOfExpressionValues() {
    assertThat(
            database.rejection(
                "UpdateItem",
                "'Key':{'h':{'S':'a'}},'UpdateExpression':'SET v = :v','ExpressionAttributeValues':{':v':"
                    + around("{'S':'x'}", 32)
                    + "}"))
        .isEqualTo(TOO_DEEP);
  }

  @Test
  void attributeNamesHave1To65535Bytes() {
    String longest = "n".repeat(Limits.ATTRIBUTE_NAME_BYTES_MAX);
    String tooLong =
        "ValidationException: 1 validation error detected: Attribute name is too large, must be less than 65536 bytes";
    database.ok("PutItem", item("{'S':'x'},'" + longest + "':{'S':'x'}"));
    for (String name : new String[] {longest + "n", "é".repeat(32_768)}) {
      assertThat(database.rejection("PutItem", item("{'S':'x'},'" + name + "':{'S':'x'}")))
          .isEqualTo(tooLong);
      assertThat(database.rejection("PutItem", item("{'M':{'" + name + "':{'S':'x'}}}")))
          .isEqualTo(tooLong);
    }
    String empty = "ValidationException: 1 validation error detected: Empty attribute name";
    assertThat(database.rejection("PutItem", item("{'S':'x'},'':{'S':'x'}"))).isEqualTo(empty);
    assertThat(database.rejection("PutItem", item("{'M':{'':{'S':'x'}}}"))).isEqualTo(empty);
    assertThat(
            database.rejection(
                "UpdateItem",
                "'Key':{'h':{'S':'a'}},'UpdateExpression':'SET #n = :v','ExpressionAttributeNames':{'#n':''},'ExpressionAttributeValues':{':v':{'S':'x'}}"))
        .endsWith("Empty attribute name for key #n");
  }

  @Test
  void keepsPairedSurrogates() {
    database.ok("PutItem", item("{'S':'\\ud83d\\ude00'}"));
    assertThat(database.ok("GetItem", "'Key':{'h':{'S':'a'}}")).contains("\ud83d\ude00");
  }

  @Test
  void rejectsUpdateThatNestsTooDeeply() {
    database.ok("PutItem", item(nested(32)));
    assertThat(
            database.rejection(
                "UpdateItem",
                "'Key':{'h':{'S':'a'}},'UpdateExpression':'SET v"
                    + ".k".repeat(31)
                    + " = :d','ExpressionAttributeValues':{':d':{'M':{'k':{'M':{}}}}}"))
        .isEqualTo(TOO_DEEP.replace("1 validation error detected: ", ""));
  }

  private static String nested(int levels) {
    return around("{'M':{}}", levels - 1);
  }

  private static String around(String value, int maps) {
    return "{'M':{'k':".repeat(maps) + value + "}}".repeat(maps);
  }

  @ParameterizedTest
  @CsvSource({
    "+5, 5",
    "-0, 0",
    "1e2, 100",
    "00012.500, 12.5",
    "1E-5, 0.00001",
    "12345678901234567890123456789012345678, 12345678901234567890123456789012345678",
    "0.12345678901234567890123456789012345678, 0.12345678901234567890123456789012345678"
  })
  void numbersAreExactAndCanonical(String given, String kept) {
    database.ok("PutItem", item("{'N':'" + given + "'}"));
    assertThat(database.ok("GetItem", "'Key':{'h':{'S':'a'}}"))
        .isEqualTo("{'Item':{'h':{'S':'a'},'v':{'N':'" + kept + "'}}}");
  }

  @Test
  void acceptsNumbersAtRangeLimits() {
    for (String edge :
        new String[] {
          "9.9999999999999999999999999999999999999E+125", "-9.9E125", "1E-130", "-1E-130"
        }) {
      database.ok("PutItem", item("{'N':'" + edge + "'}"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1E126   | 1 validation error detected: Number overflow. Attempting to store a number with magnitude larger than supported range
          -1E126  | 1 validation error detected: Number overflow. Attempting to store a number with magnitude larger than supported range
          1e99999999999 | 1 validation error detected: Number overflow. Attempting to store a number with magnitude larger than supported range
          1e-99999999999 | 1 validation error detected: Number underflow. Attempting to store a number with magnitude smaller than supported range
          9.9E-131 | 1 validation error detected: Number underflow. Attempting to store a number with magnitude smaller than supported range
          123456789012345678901234567890123456789E100 | 1 validation error detected: Attempting to store more than 38 significant digits in a Number
          123456789012345678901234567890123456789 | 1 validation error detected: Attempting to store more than 38 significant digits in a Number
          1x      | 1 validation error detected: The parameter cannot be converted to a numeric value: 1x
          0x10    | 1 validation error detected: The parameter cannot be converted to a numeric value: 0x10
          NaN     | 1 validation error detected: The parameter cannot be converted to a numeric value: NaN
          1 2     | 1 validation error detected: The parameter cannot be converted to a numeric value: 1 2
          """)
  void rejectsInvalidNumbers(String number, String message) {
    assertThat(database.rejection("PutItem", item("{'N':'" + number + "'}")))
        .isEqualTo("ValidationException: " + message);
    assertThat(database.rejection("PutItem", item("{'L':[{'NS':['" + number + "']}]}")))
        .isEqualTo("ValidationException: " + message);
  }
}
