package dev.evenkeel.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.api.wire.AnswerRoom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests how reads behave when little memory is available for responses.
final class LargeAnswerTest {
  private static final int ITEMS = 40;
  private static final String BUSY =
      "ServiceUnavailable: Too many concurrent large responses. Try again later.";
  private static final Pattern LAST = Pattern.compile("'LastEvaluatedKey':(\\{.*?}})");
  private static final Pattern TOKEN = Pattern.compile("'NextToken':'([^']*)'");
  private static final Pattern COUNT = Pattern.compile("'Count':(\\d+)");

  /// A budget that allows only the smallest responses.
  private static final AnswerRoom NONE = bytes -> bytes <= AnswerRoom.FREE_BYTES;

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

  private static int number(Pattern pattern, String answer) {
    Matcher matcher = pattern.matcher(answer);
    assertThat(matcher.find()).as(answer).isTrue();
    return Integer.parseInt(matcher.group(1));
  }

  /// Counts the items on all pages and asserts that there are several pages.
  private int inPages(String operation, String request) {
    int found = 0;
    int pages = 0;
    String start = "";
    while (true) {
      String answer = database.ok(operation, request + start);
      pages++;
      found += number(COUNT, answer);
      Matcher last = LAST.matcher(answer);
      if (!last.find()) {
        assertThat(pages).isGreaterThan(2);
        return found;
      }
      start = ",'ExclusiveStartKey':" + last.group(1);
    }
  }

  @Test
  void pagesAreShorterAndLeadOn() {
    String query = "'KeyConditionExpression':'h = :h','ExpressionAttributeValues':{':h':{'S':'a'}}";
    assertThat(number(COUNT, database.ok("Query", query))).isEqualTo(ITEMS);
    database.limit(NONE);
    assertThat(inPages("Query", query)).isEqualTo(ITEMS);
    assertThat(inPages("Scan", "'ConsistentRead':true")).isEqualTo(ITEMS);
  }

  @Test
  void pagesOfStatementsAreShorterAndLeadOn() {
    database.limit(NONE);
    int found = 0;
    String token = "";
    while (!token.isEmpty() || found == 0) {
      String answer =
          database.ok("ExecuteStatement", "{'Statement':'SELECT * FROM Tab'" + token + "}");
      found += answer.split("'v':", -1).length - 1;
      Matcher next = TOKEN.matcher(answer);
      token = next.find() ? ",'NextToken':'" + next.group(1) + "'" : "";
    }
    assertThat(found).isEqualTo(ITEMS);
  }

  @Test
  void aBatchGivesBackWhatFindsNoRoom() {
    String keys =
        IntStream.range(0, ITEMS).mapToObj(LargeAnswerTest::key).collect(Collectors.joining(","));
    String batch = "{'RequestItems':{'Tab':{'Keys':[" + keys + "]}}}";
    assertThat(database.ok("BatchGetItem", batch)).endsWith("'UnprocessedKeys':{}}");
    database.limit(NONE);
    String answer = database.ok("BatchGetItem", batch);
    int read = answer.split("'v':", -1).length - 1;
    assertThat(read).isBetween(3, 12);
    String unprocessed = answer.substring(answer.indexOf("'UnprocessedKeys'"));
    assertThat(unprocessed.split("'r':", -1).length - 1).isEqualTo(ITEMS - read);
  }

  @Test
  void whatCannotBeShorterIsToBeTriedAgain() {
    put("00", 390_000);
    database.limit(NONE);
    assertThat(database.refusal("GetItem", "'Key':" + key(0))).isEqualTo(BUSY);
    assertThat(
            database.refusal("BatchGetItem", "{'RequestItems':{'Tab':{'Keys':[" + key(0) + "]}}}"))
        .isEqualTo(BUSY);
    assertThat(
            database.refusal(
                "TransactGetItems",
                "{'TransactItems':[{'Get':{'TableName':'Tab','Key':" + key(0) + "}}]}"))
        .isEqualTo(BUSY);
    assertThat(database.refusal("Scan", "'Limit':1")).isEqualTo(BUSY);
    assertThat(database.ok("GetItem", "'Key':" + key(1))).contains("'v'");
  }

  @Test
  void aWriteIsDoneThoughItReturnsALargeItem() {
    put("00", 390_000);
    database.limit(NONE);
    assertThat(database.ok("DeleteItem", "'ReturnValues':'ALL_OLD','Key':" + key(0)))
        .hasSizeGreaterThan(390_000);
    assertThat(database.ok("GetItem", "'Key':" + key(0))).isEqualTo("{}");
  }

  /// Uses values whose JSON is many times larger than their stored form.
  @Test
  void textThatGrowsEndsABatchBeforeItsItemsDo() {
    String nulls = "{'NULL':true},".repeat(190_000);
    String list = "{'L':[" + nulls.substring(0, nulls.length() - 1) + "]}";
    for (int i = 0; i < 16; i++) {
      database.ok("PutItem", "'Item':{'h':{'S':'a'},'r':{'S':'%02d'},'v':%s}".formatted(i, list));
    }
    String keys =
        IntStream.range(0, 16).mapToObj(LargeAnswerTest::key).collect(Collectors.joining(","));
    String answer = database.ok("BatchGetItem", "{'RequestItems':{'Tab':{'Keys':[" + keys + "]}}}");
    assertThat(answer.length()).isBetween(32 << 20, 38 << 20);
    assertThat(answer).endsWith(key(15) + "]}}}");
  }
}
