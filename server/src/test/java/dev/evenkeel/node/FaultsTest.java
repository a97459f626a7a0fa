package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.AccessClient.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks each fault on request by what a client sees.
@Tag("extended")
class FaultsTest {
  private static final String ERROR = "InternalServerError";
  private static final String THROTTLED = "ThrottlingException";

  private static KeyedNode node;
  private static AccessClient client;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new KeyedNode(directory, "in-memory=true", "partitions=2", "index-wait=5000");
    client = node.root();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void createTables() {
    run("reset");
    client.createTable("other", "").ok();
    client
        .call("CreateTable", NewTable.of("things", "p:S").global("values", "v:S", "ALL").json())
        .ok();
    List.of("things", "other").forEach(client::awaitActive);
  }

  private static String run(String command) {
    KeyedNode.Printed printed = node.run(client, command.split(" "));
    assertThat(printed.status()).as(printed.text()).isZero();
    return printed.text();
  }

  private static String item(String key, String value) {
    return "{'p':{'S':'%s'},'v':{'S':'%s'}}".formatted(key, value);
  }

  private static String put(String key, String value) {
    return client.call("PutItem", "{'TableName':'things','Item':" + item(key, value) + "}").code();
  }

  private static List<String> values(String operation, String members) {
    return client.call(operation, "{" + members + "}").ok().all("v\":\\{\"S");
  }

  private static List<String> stored() {
    return values("Scan", "'TableName':'things','ConsistentRead':true");
  }

  private static List<String> repeat(int times, Supplier<String> request) {
    return IntStream.range(0, times).mapToObj(_ -> request.get()).toList();
  }

  @Test
  void closesTheShardsOfATable() {
    assertThat(node.run(client, "close-shards", "things").text()).contains("has no enabled stream");
    client.call("CreateTable", NewTable.of("followed", "p:S").stream("KEYS_ONLY").json()).ok();
    client.awaitActive("followed");
    String arn =
        client
            .call("DescribeTable", "{'TableName':'followed'}")
            .ok()
            .all("LatestStreamArn")
            .getFirst();
    for (int closed : List.of(2, 4)) {
      assertThat(run("close-shards followed")).isEqualTo("closed 2 shards\n");
      var stream =
          client
              .call("DynamoDBStreams_20120810.DescribeStream", "{'StreamArn':'" + arn + "'}")
              .ok();
      assertThat(stream.all("ShardId")).hasSize(closed + 2);
      assertThat(stream.all("ParentShardId")).hasSize(closed).doesNotHaveDuplicates();
      assertThat(stream.all("EndingSequenceNumber")).hasSize(closed);
    }
  }

  @Test
  void errorStrikesOnlyTheNextMatchingRequestsAndChangesNothing() {
    run("fault error --table things --operation PutItem --count 2");
    assertThat(client.read("things")).isEqualTo("OK");
    client.call("PutItem", "{'TableName':'other','Item':" + item("a", "x") + "}").ok();
    assertThat(put("a", "lost")).isEqualTo(ERROR);
    assertThat(run("fault")).containsPattern("error +things +PutItem +2 +1 +- +1");
    assertThat(put("a", "lost")).isEqualTo(ERROR);
    assertThat(stored()).isEmpty();
    assertThat(put("a", "kept")).isEqualTo("OK");
    assertThat(run("slow")).doesNotContain(ERROR);
    assertThat(run("fault list")).isEqualTo("no faults\n");
  }

  @Test
  void errorAfterWriteAppliesTheWriteAndSparesReads() {
    run("fault error-after-write --count 2");
    assertThat(client.read("things")).isEqualTo("OK");
    client.call("ExecuteStatement", "{'Statement':'SELECT * FROM things'}").ok();
    assertThat(put("a", "one")).isEqualTo(ERROR);
    String transaction =
        "{'TransactItems':[{'Put':{'TableName':'things','Item':" + item("b", "two") + "}}]}";
    assertThat(client.call("TransactWriteItems", transaction).code()).isEqualTo(ERROR);
    assertThat(stored()).containsExactlyInAnyOrder("one", "two");
  }

  @Test
  void controlPlaneFailsOnlyIfItsOperationIsNamed() {
    run("fault error");
    client.call("DescribeTable", "{'TableName':'things'}").ok();
    run("fault error-after-write --operation CreateTable");
    assertThat(client.createTable("third", "").code()).isEqualTo(ERROR);
    run("fault clear");
    client.awaitActive("third");
  }

  @Test
  void latencyDelaysTheRequest() {
    run("fault latency --millis 200 --table things");
    long start = System.nanoTime();
    assertThat(put("a", "late")).isEqualTo("OK");
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(200_000_000);
  }

  @Test
  void eachFaultAndEachTaggedTableHasItsOwnShare() {
    run("fault throttle --table things --fraction 0.5");
    run("fault throttle --table other --fraction 0.5");
    String tag = ",'Tags':[{'Key':'evenkeel:throttle','Value':'0.5'}]";
    client.createTable("tagged1", tag).ok();
    client.createTable("tagged2", tag).ok();
    List.of("tagged1", "tagged2").forEach(client::awaitActive);
    for (String expected : List.of("OK", THROTTLED, "OK", THROTTLED)) {
      assertThat(List.of("things", "other", "tagged1", "tagged2"))
          .map(client::read)
          .containsOnly(expected);
    }
  }

  @Test
  void unprocessedItemsAreExactlyThoseThatWereNotWritten() {
    run("fault unprocessed --count 2");
    assertThat(values("BatchWriteItem", puts("alone"))).isEmpty();
    assertThat(values("BatchWriteItem", puts("a", "b", "c", "d"))).containsExactly("b", "d");
    assertThat(stored()).containsExactlyInAnyOrder("alone", "a", "c");
    String keys = "'RequestItems':{'things':{'Keys':[{'p':{'S':'a'}},{'p':{'S':'c'}}]}}";
    assertThat(client.call("BatchGetItem", "{" + keys + "}").body())
        .contains("\"UnprocessedKeys\":{\"things\":{\"Keys\":[{\"p\":{\"S\":\"c\"}}]");
    assertThat(values("BatchGetItem", keys)).containsExactlyInAnyOrder("a", "c");
  }

  private static String puts(String... keys) {
    return "'RequestItems':{'things':"
        + List.of(keys).stream()
            .map(key -> "{'PutRequest':{'Item':" + item(key, key) + "}}")
            .toList()
        + "}";
  }

  @Test
  void conflictCancelsTheActionOnItsTable() {
    run("fault conflict --table things");
    assertThat(put("a", "lost")).isEqualTo("TransactionConflictException");
    for (String action : List.of("Delete", "Get")) {
      Result result =
          client.call(
              action.equals("Get") ? "TransactGetItems" : "TransactWriteItems",
              """
              {'TransactItems':[{'$':{'TableName':'other','Key':{'p':{'S':'a'}}}},
                {'$':{'TableName':'things','Key':{'p':{'S':'a'}}}}]}\
              """
                  .replace("$", action));
      assertThat(result.all("Code")).containsExactly("None", "TransactionConflict");
    }
    assertThat(stored()).isEmpty();
  }

  @Test
  void staleReadsSeeThePastAndConsistentReadsThePresent() {
    put("a", "old");
    put("b", "deleted");
    run("fault stale-read --table things --count 5");
    put("a", "new");
    put("c", "added");
    client.call("DeleteItem", "{'TableName':'things','Key':{'p':{'S':'b'}}}").ok();
    String get = "'TableName':'things','Key':{'p':{'S':'a'}}";
    assertThat(values("GetItem", get + ",'ConsistentRead':true")).containsExactly("new");
    assertThat(stored()).containsExactlyInAnyOrder("new", "added");
    assertThat(values("GetItem", get)).containsExactly("old");
    assertThat(values("Scan", "'TableName':'things'")).containsExactlyInAnyOrder("old", "deleted");
    assertThat(values("Scan", "'TableName':'things','IndexName':'values'"))
        .containsExactlyInAnyOrder("old", "deleted");
    assertThat(values("ExecuteStatement", "'Statement':'SELECT * FROM things WHERE p = `a`'"))
        .containsExactly("old");
    assertThat(
            values(
                "BatchGetItem",
                "'RequestItems':{'things':{'Keys':[{'p':{'S':'b'}},{'p':{'S':'c'}}]}}"))
        .containsExactly("deleted");
    assertThat(values("GetItem", get)).containsExactly("new");
  }

  @Test
  void laggingIndexCatchesUpWhenTheFaultEnds() {
    put("a", "old");
    run("fault index-lag");
    put("a", "new");
    String index = "'TableName':'things','IndexName':'values'";
    assertThat(values("Scan", "'TableName':'things'")).containsExactly("new");
    assertThat(values("Scan", index)).containsExactly("old");
    run("fault clear");
    assertThat(values("Scan", index)).containsExactly("new");
  }

  @Test
  void faultEndsAfterItsTime() {
    run("fault error --millis 50");
    Await.until("the fault ends", () -> client.read("things").equals("OK"));
  }

  @Test
  void tableStaysCreatingUntilTheFaultIsCleared() {
    run("fault slow-create --count 1");
    client.createTable("slow", "").ok();
    client.createTable("quick", "").ok();
    Await.until("the second table", () -> client.read("quick").equals("OK"));
    assertThat(client.call("DescribeTable", "{'TableName':'slow'}").get("TableStatus"))
        .isEqualTo("CREATING");
    assertThat(client.read("slow")).isEqualTo("ResourceNotFoundException");
    run("fault clear");
    Await.until("the first table", () -> client.read("slow").equals("OK"));
  }

  @Test
  void restoredTableStaysCreatingUntilTheFaultIsCleared() {
    String arn =
        client.call("CreateBackup", "{'TableName':'things','BackupName':'one'}").get("BackupArn");
    String backup = "{'BackupArn':'" + arn + "'";
    Await.until(
        "the backup",
        () -> client.call("DescribeBackup", backup + "}").get("BackupStatus").equals("AVAILABLE"));
    run("fault slow-create --table held");
    for (String table : List.of("held", "later", "last")) {
      client.call("RestoreTableFromBackup", backup + ",'TargetTableName':'" + table + "'}").ok();
      Await.until(table, () -> table.equals("held") || status(table).equals("ACTIVE"));
    }
    assertThat(status("held")).isEqualTo("CREATING");
    run("fault clear");
    Await.until("the held table", () -> status("held").equals("ACTIVE"));
  }

  private String status(String table) {
    return client.call("DescribeTable", "{'TableName':'" + table + "'}").get("TableStatus");
  }

  @Test
  void expiredItemsStayUntilTheFaultIsCleared() {
    run("fault no-expiry --table things");
    long expired = System.currentTimeMillis() / 1_000 - 10;
    for (String table : List.of("things", "other")) {
      String name = "{'TableName':'" + table + "',";
      client
          .call(
              "UpdateTimeToLive",
              name + "'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}")
          .ok();
      client
          .call(
              "PutItem", name + "'Item':{'p':{'S':'a'},'v':{'S':'x'},'t':{'N':'" + expired + "'}}}")
          .ok();
    }
    Await.until("a sweep", () -> values("Scan", "'TableName':'other'").isEmpty());
    assertThat(stored()).containsExactly("x");
    run("fault clear");
    Await.until("the expiry", () -> stored().isEmpty());
  }

  @Test
  void deniedAndInvalidRequestsAreNotStruck() {
    AccessClient nobody = client.newUser("nobody");
    run("fault error --count 1");
    assertThat(nobody.read("things")).isEqualTo("AccessDeniedException");
    assertThat(client.call("GetItem", "{'TableName':'things'}").code())
        .isEqualTo("ValidationException");
    assertThat(repeat(2, () -> client.read("things"))).containsExactly(ERROR, "OK");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fault eror|unknown fault 'eror'",
        "fault latency|needs a delay",
        "fault error --fraction 50|at most 1",
        "fault error --fraction 50%|is not a number",
        "fault error --operation putItem|Unknown operation: putItem",
        "fault unprocessed --operation PutItem|cannot affect PutItem",
        "fault no-expiry --count 1|takes no count",
        "fault clear --table things|only when you add a fault"
      })
  void faultThatCannotStrikeIsRejected(String command, String message) {
    KeyedNode.Printed printed = node.run(client, command.split(" "));
    assertThat(printed.status()).isNotZero();
    assertThat(printed.text()).contains(message);
    assertThat(run("fault")).isEqualTo("no faults\n");
  }
}
