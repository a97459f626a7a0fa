package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests how reads behave when little memory is available for responses.
final class LargeResponseTest {
  private static final int ITEMS = 40;
  private static final String BUSY =
      "ServiceUnavailable: Not enough memory for this response. Try again later, request less data, or raise --memory.";
  private static final Pattern LAST = Pattern.compile("'LastEvaluatedKey':(\\{.*?}})");
  private static final Pattern TOKEN = Pattern.compile("'NextToken':'([^']*)'");
  private static final Pattern COUNT = Pattern.compile("'Count':(\\d+)");

  /// A budget that allows only the smallest responses.
  private static final ResponseBudget NONE = bytes -> bytes <= ResponseBudget.FREE_BYTES;

  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void fill() {
    database.create("Tab", "h:S r:S");
    for (int i = 0; i < ITEMS; i++) {
      put("%02d".formatted(i), 10_000);
    }
  }

  private void put(String sort, int bytes) {
    String value = "x".repeat(bytes);
    database.ok(
        "PutItem", "'Item':{'h':{'S':'a'},'r':{'S':'%s'},'v':{'S':'%s'}}".formatted(sort, value));
  }

  private static String key(int i) {
    return "{'h':{'S':'a'},'r':{'S':'%02d'}}".formatted(i);
  }

  private static int number(Pattern pattern, String response) {
    Matcher matcher = pattern.matcher(response);
    assertThat(matcher.find()).as(response).isTrue();
    return Integer.parseInt(matcher.group(1));
  }

  /// Counts the items on all pages and asserts that there are several pages.
  private int inPages(String operation, String request) {
    int found = 0;
    int pages = 0;
    String start = "";
    while (true) {
      String response = database.ok(operation, request + start);
      pages++;
      found += number(COUNT, response);
      Matcher last = LAST.matcher(response);
      if (!last.find()) {
        assertThat(pages).isGreaterThan(2);
        return found;
      }
      start = ",'ExclusiveStartKey':" + last.group(1);
    }
  }

  @Test
  void shortensPagesWithoutLosingItems() {
    String query = "'KeyConditionExpression':'h = :h','ExpressionAttributeValues':{':h':{'S':'a'}}";
    assertThat(number(COUNT, database.ok("Query", query))).isEqualTo(ITEMS);
    database.setBudget(NONE);
    assertThat(inPages("Query", query)).isEqualTo(ITEMS);
    assertThat(inPages("Scan", "'ConsistentRead':true")).isEqualTo(ITEMS);
  }

  @Test
  void shortensStatementPagesWithoutLosingItems() {
    database.setBudget(NONE);
    int found = 0;
    String token = "";
    while (!token.isEmpty() || found == 0) {
      String response =
          database.ok("ExecuteStatement", "{'Statement':'SELECT * FROM Tab'" + token + "}");
      found += response.split("'v':", -1).length - 1;
      Matcher next = TOKEN.matcher(response);
      token = next.find() ? ",'NextToken':'" + next.group(1) + "'" : "";
    }
    assertThat(found).isEqualTo(ITEMS);
  }

  @Test
  void batchReturnsKeysOverBudgetAsUnprocessed() {
    String keys =
        IntStream.range(0, ITEMS).mapToObj(LargeResponseTest::key).collect(Collectors.joining(","));
    String batch = "{'RequestItems':{'Tab':{'Keys':[" + keys + "]}}}";
    assertThat(database.ok("BatchGetItem", batch)).endsWith("'UnprocessedKeys':{}}");
    database.setBudget(NONE);
    String response = database.ok("BatchGetItem", batch);
    int read = response.split("'v':", -1).length - 1;
    assertThat(read).isBetween(3, 12);
    String unprocessed = response.substring(response.indexOf("'UnprocessedKeys'"));
    assertThat(unprocessed.split("'r':", -1).length - 1).isEqualTo(ITEMS - read);
  }

  @Test
  void responseThatCannotShrinkFailsWithRetryableError() {
    put("00", 390_000);
    database.setBudget(NONE);
    assertThat(database.rejection("GetItem", "'Key':" + key(0))).isEqualTo(BUSY);
    assertThat(
            database.rejection(
                "BatchGetItem", "{'RequestItems':{'Tab':{'Keys':[" + key(0) + "]}}}"))
        .isEqualTo(BUSY);
    assertThat(
            database.rejection(
                "TransactGetItems",
                "{'TransactItems':[{'Get':{'TableName':'Tab','Key':" + key(0) + "}}]}"))
        .isEqualTo(BUSY);
    assertThat(database.rejection("Scan", "'Limit':1")).isEqualTo(BUSY);
    assertThat(database.ok("GetItem", "'Key':" + key(1))).contains("'v'");
  }

  @Test
  void writeSucceedsEvenIfItReturnsLargeItem() {
    put("00", 390_000);
    database.setBudget(NONE);
    assertThat(database.ok("DeleteItem", "'ReturnValues':'ALL_OLD','Key':" + key(0)))
        .hasSizeGreaterThan(390_000);
    assertThat(database.ok("GetItem", "'Key':" + key(0))).isEqualTo("{}");
  }

  /// Uses values whose JSON is many times larger than their stored form.
  @Test
  void jsonSizeLimitEndsBatchEarly() {
    String nulls = "{'NULL':true},".repeat(190_000);
    String list = "{'L':[" + nulls.substring(0, nulls.length() - 1) + "]}";
    for (int i = 0; i < 16; i++) {
      database.ok("PutItem", "'Item':{'h':{'S':'a'},'r':{'S':'%02d'},'v':%s}".formatted(i, list));
    }
    String keys =
        IntStream.range(0, 16).mapToObj(LargeResponseTest::key).collect(Collectors.joining(","));
    String response =
        database.ok("BatchGetItem", "{'RequestItems':{'Tab':{'Keys':[" + keys + "]}}}");
    assertThat(response.length()).isBetween(32 << 20, 38 << 20);
    assertThat(response).endsWith(key(15) + "]}}}");
  }
}
