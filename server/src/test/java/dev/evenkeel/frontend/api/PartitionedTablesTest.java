package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks that a table's partition count is invisible to clients, except through streams. Two
/// databases with different partition counts must return the same responses to the same requests.
class PartitionedTablesTest {
  private static final int REQUESTS = 1_500;
  private static final Pattern LAST = Pattern.compile("'LastEvaluatedKey':(\\{.*?}})");
  private static final Pattern TOKEN = Pattern.compile("'NextToken':'([^']*)'");

  @RegisterExtension final TestDatabase whole = TestDatabase.withPartitions(1);
  @RegisterExtension final TestDatabase divided = TestDatabase.withPartitions(7);

  @BeforeEach
  void create() {
    both(
        "CreateTable",
        NewTable.of("Tab", "h:S r:N")
            .local("local", "o:N", "KEYS_ONLY")
            .global("global", "g:S o:N", "ALL")
            .json());
  }

  private void both(String operation, String request) {
    whole.ok(operation, request);
    divided.ok(operation, request);
  }

  /// Sends a request to both databases and asserts that the responses are equal.
  private String same(String operation, String request) {
    String one = whole.responseBody(operation, request);
    String other = divided.responseBody(operation, request);
    assertThat(other).as(operation + " " + request).isEqualTo(one);
    return one;
  }

  private static String key(RandomGenerator random) {
    return "'h':{'S':'k" + random.nextInt(40) + "'},'r':{'N':'" + random.nextInt(3) + "'}";
  }

  private static String item(RandomGenerator random) {
    return "{"
        + key(random)
        + (random.nextInt(4) == 0 ? "" : ",'o':{'N':'" + random.nextInt(9) + "'}")
        + (random.nextInt(4) == 0 ? "" : ",'g':{'S':'g" + random.nextInt(5) + "'}")
        + ",'v':{'S':'"
        + "x".repeat(random.nextInt(300))
        + "'}}";
  }

  /// Returns distinct random keys for a batch.
  private static Set<String> keys(RandomGenerator random) {
    Set<String> keys = new TreeSet<>();
    IntStream.range(0, 1 + random.nextInt(12)).forEach(_ -> keys.add("{" + key(random) + "}"));
    return keys;
  }

  @Test
  void responsesMatchSinglePartitionTable() {
    assertThat(whole.partitions()).as("table and index").hasSize(2);
    assertThat(divided.partitions()).hasSize(14);
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(7);
    for (int i = 0; i < REQUESTS; i++) {
      String capacity = random.nextInt(3) == 0 ? ",'ReturnConsumedCapacity':'INDEXES'" : "";
      switch (random.nextInt(16)) {
        case 0, 1, 2, 3 -> same("PutItem", "'Item':" + item(random) + capacity);
        case 4 ->
            same("DeleteItem", "'Key':{" + key(random) + "},'ReturnValues':'ALL_OLD'" + capacity);
        case 5 ->
            same(
                "UpdateItem",
                "'Key':{"
                    + key(random)
                    + "},'UpdateExpression':'SET o ="
                    + " :o','ConditionExpression':'attribute_exists(v)',"
                    + "'ExpressionAttributeValues':{':o':{'N':'"
                    + random.nextInt(9)
                    + "'}}"
                    + capacity);
        case 6 -> same("GetItem", "'Key':{" + key(random) + "},'ConsistentRead':true" + capacity);
        case 7 ->
            same(
                "BatchWriteItem",
                "{'RequestItems':{'Tab':["
                    + keys(random).stream()
                        .map(key ->
                            random.nextBoolean()
                                ? "{'DeleteRequest':{'Key':" + key + "}}"
                                : "{'PutRequest':{'Item':" + key + "}}")
                        .collect(Collectors.joining(","))
                    + "]}"
                    + capacity
                    + "}");
        case 8 ->
            same(
                "BatchGetItem",
                "{'RequestItems':{'Tab':{'Keys':[" + String.join(",", keys(random)) + "]}}}");
        case 9 ->
            same(
                "TransactWriteItems",
                "{'TransactItems':["
                    + keys(random).stream()
                        .map(key ->
                            "{'Update':{'TableName':'Tab','Key':"
                                + key
                                + ",'UpdateExpression':'SET o = :o',"
                                + (random.nextInt(9) == 0
                                    ? "'ConditionExpression':'attribute_not_exists(o)',"
                                    : "")
                                + "'ExpressionAttributeValues':{':o':{'N':'3'}}}}")
                        .collect(Collectors.joining(","))
                    + "]"
                    + capacity
                    + "}");
        case 10 ->
            same(
                "TransactGetItems",
                "{'TransactItems':["
                    + keys(random).stream()
                        .map(key -> "{'Get':{'TableName':'Tab','Key':" + key + "}}")
                        .collect(Collectors.joining(","))
                    + "]}");
        case 11 -> query(random, capacity);
        case 12, 13 -> scan(random, capacity);
        case 14 -> statement(random);
        default ->
            same(
                "Query",
                "'IndexName':'global','KeyConditionExpression':'g = :g','ScanIndexForward':"
                    + random.nextBoolean()
                    + ",'ExpressionAttributeValues':{':g':{'S':'g"
                    + random.nextInt(5)
                    + "'}}"
                    + capacity);
      }
    }
    assertThat(sizes(divided)).isEqualTo(sizes(whole));
  }

  private void query(RandomGenerator random, String capacity) {
    same(
        "Query",
        (random.nextBoolean() ? "'IndexName':'local'," : "")
            + "'KeyConditionExpression':'h = :h','ScanIndexForward':"
            + random.nextBoolean()
            + ",'Limit':"
            + (1 + random.nextInt(3))
            + ",'ExpressionAttributeValues':{':h':{'S':'k"
            + random.nextInt(40)
            + "'}}"
            + capacity);
  }

  /// Scans the table or an index page by page, using segments that do not align with partitions.
  private void scan(RandomGenerator random, String capacity) {
    String index =
        List.of("", "'IndexName':'local',", "'IndexName':'global',").get(random.nextInt(3));
    int segments = 1 + random.nextInt(4);
    String request =
        index
            + "'Limit':"
            + (1 + random.nextInt(30))
            + ",'TotalSegments':"
            + segments
            + ",'Segment':"
            + random.nextInt(segments)
            + (random.nextInt(3) == 0
                ? ",'FilterExpression':'o > :o','ExpressionAttributeValues':{':o':{'N':'4'}}"
                : "")
            + capacity;
    Matcher last = LAST.matcher(same("Scan", request));
    for (int pages = 0; pages < 200 && last.find(); pages++) {
      last = LAST.matcher(same("Scan", request + ",'ExclusiveStartKey':" + last.group(1)));
    }
  }

  private void statement(RandomGenerator random) {
    // The test helpers turn single quotes into double quotes, so these are escaped for JSON.
    String keys = " WHERE h IN ('k1','k2','k7')".replace("'", "\\u0027");
    String where = List.of("", " WHERE o > 3", keys).get(random.nextInt(3));
    String request = "{'Limit':" + (1 + random.nextInt(20)) + ",'Statement':'SELECT * FROM Tab";

    Matcher next = TOKEN.matcher(same("ExecuteStatement", request + where + "'}"));
    for (int pages = 0; pages < 200 && next.find(); pages++) {
      next =
          TOKEN.matcher(
              same("ExecuteStatement", request + where + "','NextToken':'" + next.group(1) + "'}"));
    }
  }

  /// Returns the item counts and sizes from DescribeTable.
  private static List<String> sizes(TestDatabase database) {
    Matcher sizes =
        Pattern.compile("'(?:ItemCount|TableSizeBytes|IndexSizeBytes)':[0-9]+")
            .matcher(database.ok("DescribeTable", ""));
    List<String> all = new ArrayList<>();
    while (sizes.find()) {
      all.add(sizes.group());
    }
    return all;
  }
}
