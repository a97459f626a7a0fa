package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.kit.NewTable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the errors and metrics for requests that exceed a table's throughput.
final class ThrottlingTest {
  private static final String TABLE = "arn:aws:dynamodb:local:000000000000:table/Tab";
  private static final String FULL =
      "The level of configured provisioned throughput for the table was exceeded. Consider"
          + " increasing your provisioning level with the UpdateTable API.";
  private static final String INDEX_FULL =
      "The level of configured provisioned throughput for one or more global secondary indexes of"
          + " the table was exceeded. Consider increasing your provisioning level for the"
          + " under-provisioned global secondary indexes with the UpdateTable API.";
  private static final String ITEM = "{'h':{'S':'a'},'x':{'S':'b'}}";

  /// Large enough to put a low-capacity table's token bucket in debt for minutes.
  private static final String LARGE = "{'h':{'S':'a'},'v':{'S':'" + "v".repeat(400_000) + "'}}";

  @RegisterExtension final TestDatabase database = TestDatabase.enforcing();

  private static NewTable table() {
    return NewTable.of("Tab", "h:S");
  }

  private void create(NewTable table) {
    database.ok("CreateTable", table.json());
    database.awaitActive("Tab");
  }

  private void createProvisioned() {
    create(table().provisioned(1, 1));
  }

  private void exhaustCapacity() {
    database.ok("PutItem", "'Item':" + LARGE);
  }

  private void exhaustReadCapacity() {
    database.ok(
        "TransactGetItems",
        "{'TransactItems':[{'Get':{'TableName':'Tab','Key':{'h':{'S':'a'}}}}]}");
  }

  private static String reason(String reason, String resource) {
    return "'ThrottlingReasons':[{'reason':'" + reason + "','resource':'" + resource + "'}]";
  }

  @Test
  void newTableHasBurstCapacity() {
    create(table().provisioned(5, 5));
    for (int i = 0; i < 100; i++) {
      database.ok("PutItem", "'Item':" + ITEM);
    }
  }

  @Test
  void provisionedTableReportsThrottlingReason() {
    createProvisioned();
    exhaustCapacity();

    assertThat(database.rejection("PutItem", "'Item':" + ITEM))
        .startsWith("ProvisionedThroughputExceededException: " + FULL);
    assertThat(database.rejectionBody("DeleteItem", "'Key':{'h':{'S':'a'}}"))
        .contains(reason("TableWriteProvisionedThroughputExceeded", TABLE));
  }

  @Test
  void failedConditionConsumesCapacityForTheItemSize() {
    create(table().provisioned(5, 400));
    database.ok("PutItem", "'Item':" + LARGE);
    String delete = "'Key':{'h':{'S':'a'}},'ConditionExpression':'attribute_not_exists(h)'";

    // At 293 WCU each, these requests cost more than five minutes of burst capacity.
    assertThat(Stream.generate(() -> database.rejection("DeleteItem", delete)).limit(500).toList())
        .anyMatch(error -> error.startsWith("ProvisionedThroughputExceededException"));
  }

  @Test
  void readsAndWritesAreThrottledIndependently() {
    createProvisioned();
    exhaustCapacity();

    exhaustReadCapacity();

    assertThat(database.rejectionBody("GetItem", "'Key':{'h':{'S':'a'}}"))
        .contains(reason("TableReadProvisionedThroughputExceeded", TABLE));
    assertThat(
            database.rejectionBody(
                "Query",
                "'KeyConditionExpression':'h=:h',"
                    + "'ExpressionAttributeValues':{':h':{'S':'a'}}"))
        .contains(reason("TableReadProvisionedThroughputExceeded", TABLE));
    assertThat(database.rejection("Scan", "")).startsWith("ProvisionedThroughputExceeded");
  }

  @Test
  void onDemandMaximumIsReportedAsReason() {
    create(table().with("'OnDemandThroughput':{'MaxWriteRequestUnits':5}"));
    exhaustCapacity();

    assertThat(database.rejectionBody("PutItem", "'Item':" + ITEM))
        .contains("#ThrottlingException")
        .contains(
            "'message':'Throughput exceeds the maximum OnDemandThroughput configured on table or"
                + " index'")
        .contains(
            "'throttlingReasons':[{'reason':'TableWriteMaxOnDemandThroughputExceeded','resource':'"
                + TABLE
                + "'}]");
  }

  @Test
  void exhaustedIndexThrottlesTableWrites() {
    create(table().provisioned(500, 500).global("byX", "x:S", "ALL", NewTable.throughput(1, 1)));
    database.ok("PutItem", "'Item':" + LARGE.replace("'v'", "'x':{'S':'b'},'v'"));

    assertThat(database.rejectionBody("PutItem", "'Item':" + ITEM))
        .contains(INDEX_FULL)
        .contains(reason("IndexWriteProvisionedThroughputExceeded", TABLE + "/index/byX"));
  }

  @Test
  void batchWriteReturnsThrottledItemsAsUnprocessed() {
    createProvisioned();
    database.create("Other", "h:S");
    exhaustCapacity();
    String put = "[{'PutRequest':{'Item':" + ITEM + "}}]";

    assertThat(
            database.ok(
                "BatchWriteItem", "{'RequestItems':{'Tab':" + put + ",'Other':" + put + "}}"))
        .isEqualTo("{'UnprocessedItems':{'Tab':" + put + "}}");
    assertThat(database.rejection("BatchWriteItem", "{'RequestItems':{'Tab':" + put + "}}"))
        .startsWith("ProvisionedThroughputExceededException: " + FULL);
  }

  @Test
  void batchGetReturnsThrottledKeysAsUnprocessed() {
    createProvisioned();
    database.create("Other", "h:S");
    exhaustCapacity();
    exhaustReadCapacity();
    String keys = "{'Keys':[{'h':{'S':'a'}}]}";

    assertThat(
            database.ok(
                "BatchGetItem", "{'RequestItems':{'Tab':" + keys + ",'Other':" + keys + "}}"))
        .contains("'UnprocessedKeys':{'Tab':" + keys + "}");
    assertThat(database.rejection("BatchGetItem", "{'RequestItems':{'Tab':" + keys + "}}"))
        .startsWith("ProvisionedThroughputExceededException: " + FULL);
  }

  @Test
  void transactionGetsTheErrorThatSdksRetry() {
    createProvisioned();
    database.create("Other", "h:S");
    exhaustCapacity();

    assertThat(
            database.rejectionBody(
                "TransactWriteItems",
                "{'TransactItems':[{'Put':{'TableName':'Other','Item':"
                    + ITEM
                    + "}},{'Put':{'TableName':'Tab','Item':"
                    + ITEM
                    + "}}]}"))
        .contains("#ProvisionedThroughputExceededException", FULL)
        .contains(reason("TableWriteProvisionedThroughputExceeded", TABLE))
        .doesNotContain("CancellationReasons");
    assertThat(database.ok("Scan", "{'TableName':'Other'}")).contains("'Count':0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          TransactWriteItems | Write | {'TransactItems':[{'Delete':{'TableName':'Tab','Key':{'h':{'S':'a'}}}}]}
          TransactGetItems | Read | {'TransactItems':[{'Get':{'TableName':'Tab','Key':{'h':{'S':'a'}}}}]}
          ExecuteTransaction | Write | {'TransactStatements':[{'Statement':'DELETE FROM Tab WHERE h=?','Parameters':[{'S':'a'}]}]}
          ExecuteTransaction | Read | {'TransactStatements':[{'Statement':'SELECT * FROM Tab WHERE h=?','Parameters':[{'S':'a'}]}]}
          """)
  void transactionAtTheOnDemandMaximumGetsAThrottlingException(
      String operation, String side, String request) {
    create(table().with("'OnDemandThroughput':{'MaxReadRequestUnits':1,'MaxWriteRequestUnits':1}"));
    exhaustCapacity();
    exhaustReadCapacity();

    assertThat(database.rejectionBody(operation, request))
        .contains("#ThrottlingException", "Table" + side + "MaxOnDemandThroughputExceeded")
        .doesNotContain("CancellationReasons");
  }

  @Test
  void transactionLargerThanTheBucketPassesOnCredit() {
    createProvisioned();
    String both =
        "{'TransactItems':[{'Put':{'TableName':'Tab','Item':%s}},{'Put':{'TableName':'Tab','Item':%s}}]}"
            .formatted(LARGE, LARGE.replace("'a'", "'b'"));

    database.ok("TransactWriteItems", both);

    assertThat(database.rejectionBody("TransactWriteItems", both))
        .contains("#ProvisionedThroughputExceededException");
  }

  @Test
  void statementEndsPageWhenCapacityRunsOut() {
    createProvisioned();
    exhaustCapacity();

    String page =
        database.ok(
            "ExecuteStatement",
            "{'Statement':'SELECT h FROM Tab WHERE h IN [?, ?] ORDER BY h','Parameters':[{'S':'a'},{'S':'b'}]}");

    assertThat(page).contains("{'h':{'S':'a'}}", "NextToken");
  }

  @Test
  void queryTooLargeForFastPathIsAdmittedOnce() {
    create(table().with("'Tags':[{'Key':'evenkeel:throttle','Value':'0.5'}]"));
    exhaustCapacity();
    String query =
        "'Select':'COUNT','KeyConditionExpression':'h=:h','ExpressionAttributeValues':{':h':{'S':'a'}}";

    assertThat(Stream.generate(() -> database.responseBody("Query", query)).limit(10))
        .filteredOn(response -> response.contains("Throttling"))
        .hasSize(5);
  }

  @Test
  void batchStatementsReportThrottlingCode() {
    createProvisioned();
    exhaustCapacity();

    assertThat(
            database.ok(
                "BatchExecuteStatement",
                "{'Statements':[{'Statement':'INSERT INTO Tab VALUE {`h`:`c`}'}]}"
                    .replace("`", "\\u0027")))
        .contains("'Code':'ProvisionedThroughputExceeded'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          BatchGetItem | Read | {'RequestItems':{'Tab':{'Keys':[{'h':{'S':'a'}},{'h':{'S':'b'}}]}}}
          BatchWriteItem | Write | {'RequestItems':{'Tab':[{'PutRequest':{'Item':{'h':{'S':'a'}}}},{'PutRequest':{'Item':{'h':{'S':'b'}}}}]}}
          BatchExecuteStatement | Read | {'Statements':[{'Statement':'SELECT * FROM Tab WHERE h=?','Parameters':[{'S':'a'}]},{'Statement':'SELECT * FROM Tab WHERE h=?','Parameters':[{'S':'b'}]}]}
          BatchExecuteStatement | Write | {'Statements':[{'Statement':'DELETE FROM Tab WHERE h=?','Parameters':[{'S':'a'}]},{'Statement':'DELETE FROM Tab WHERE h=?','Parameters':[{'S':'b'}]}]}
          """)
  void batchCountsAsOneRequestWithAnEventForEachItem(
      String operation, String side, String request) {
    create(table().provisioned(5, 5).with("'Tags':[{'Key':'evenkeel:throttle','Value':'1'}]"));

    database.responseBody(operation, request);

    assertThat(database.throttles("ThrottledRequests")).isEqualTo(1);
    assertThat(database.throttles(side + "ThrottleEvents")).isEqualTo(2);
  }

  @Test
  void laggingIndexThrottlesWritesAndTransactions() {
    create(table().provisioned(500, 500));
    database.create("Other", "h:S");
    database.overload(
        ApiException.of(ApiException.Kind.PROVISIONED_THROUGHPUT_EXCEEDED, INDEX_FULL));
    String both =
        "{'TransactItems':[{'Put':{'TableName':'Other','Item':%s}},{'Put':{'TableName':'Tab','Item':%s}}]}"
            .formatted(ITEM, ITEM);

    assertThat(database.rejection("PutItem", "'Item':" + ITEM)).endsWith(INDEX_FULL);
    assertThat(database.rejectionBody("TransactWriteItems", both))
        .contains("#ProvisionedThroughputExceededException", INDEX_FULL);
    assertThat(database.throttles("ThrottledRequests")).isEqualTo(2);
    assertThat(database.throttles("WriteProvisionedThroughputThrottleEvents")).isEqualTo(2);
  }

  @Test
  void reportsHotKeys() {
    createProvisioned();
    exhaustCapacity();
    for (int i = 0; i < 10; i++) {
      database.rejection("PutItem", "'Item':{'h':{'S':'hot'}}");
    }
    database.rejection("PutItem", "'Item':" + ITEM);

    assertThat(database.ok("ListHotKeys", ""))
        .isEqualTo(
            "{'Keys':[{'key':'hot','requests':10,'throttled':10},"
                + "{'key':'a','requests':1,'throttled':1}]}");
  }

  @Test
  void queriesStatementsAndTransactionsCountForTheirKeys() {
    create(table().with("'Tags':[{'Key':'evenkeel:throttle','Value':'1'}]"));

    database.rejection(
        "Query", "'KeyConditionExpression':'h = :h','ExpressionAttributeValues':{':h':{'S':'a'}}");
    database.rejection(
        "ExecuteStatement",
        "{'Statement':'SELECT * FROM Tab WHERE h IN [?, ?]','Parameters':[{'S':'b'},{'S':'z'}]}");
    database.rejection(
        "TransactGetItems",
        "{'TransactItems':[{'Get':{'TableName':'Tab','Key':{'h':{'S':'c'}}}}]}");
    database.rejection(
        "TransactWriteItems",
        "{'TransactItems':[{'Put':{'TableName':'Tab','Item':{'h':{'S':'d'}}}}]}");
    database.rejection("Scan", "");

    assertThat(database.ok("ListHotKeys", "").replace(",'requests':1,'throttled':1", ""))
        .isEqualTo("{'Keys':[{'key':'a'},{'key':'b'},{'key':'c'},{'key':'d'}]}");
  }

  @Test
  void tagThrottlesRegardlessOfLoad() {
    create(table().with("'Tags':[{'Key':'evenkeel:throttle','Value':'0.5'}]"));
    int rejected = 0;
    for (int i = 0; i < 100; i++) {
      rejected += database.responseBody("PutItem", "'Item':" + ITEM).contains("Throttling") ? 1 : 0;
    }

    assertThat(rejected).isEqualTo(50);
  }

  @Test
  void rejectsFifthDailyDecreaseButAllowsIncrease() {
    create(table().provisioned(20, 20));
    // Loop on the reported count, because it resets if the day ends during the test.
    for (int reads = 19;
        !database.ok("DescribeTable", "").contains("'NumberOfDecreasesToday':4");
        reads--) {
      database.ok("UpdateTable", NewTable.throughput(reads, 20));
      database.awaitActive("Tab");
    }

    assertThat(database.rejection("UpdateTable", NewTable.throughput(1, 30)))
        .startsWith("LimitExceededException: Subscriber limit exceeded")
        .contains("Number of decreases today: 4. Last decrease at ");
    assertThat(database.ok("UpdateTable", NewTable.throughput(30, 30))).contains("UPDATING");
  }
}
