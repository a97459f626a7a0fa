package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sweeps an application that has one of four usual bugs, and then its fixed version.
@Tag("extended")
class SweepTest extends TestServerFixture {
  private static final String INCREMENT =
      "{'TableName':'things','UpdateExpression':'ADD n :one','ExpressionAttributeValues':{':one':{'N':'1'}},'Key':"
          + key("counter")
          + "}";

  /// Retries as an SDK does, and also after a cancelled transaction.
  private static AccessClient.Result call(String operation, String json) {
    AccessClient.Result first = client.call(operation, json);
    return first.status() == 200 ? first : client.call(operation, json).ok();
  }

  private static String sweep(String options, Runnable action, Runnable check) {
    String id = "{'SweepId':" + Responses.number(admin("StartSweep", options).get("id"));
    while (true) {
      String error = "";
      try {
        action.run();
        admin("CheckSweep", id + "}");
        check.run();
      } catch (AssertionError _) {
        error = ",'Error':'wrong \\u001b[31mresult\\u0007'";
      }
      Map<String, AttributeValue> step = admin("ContinueSweep", id + error + "}");
      if (Responses.isTrue(step.get("done"))) {
        String report = Responses.text(step.get("report"));
        assertThat(Responses.isTrue(step.get("passed")))
            .as(report)
            .isEqualTo(report.startsWith("Fault sweep passed"));
        return report;
      }
    }
  }

  private static void assertFinds(
      String run, String cause, Runnable buggy, Runnable fixed, Runnable check) {
    assertThat(sweep("{}", buggy, check))
        .contains("failed in 1 of", cause, "'only' to " + run, "FAULT ", "wrong result\\u0007");
    assertThat(sweep("{'Only':'" + run + "'}", buggy, check)).contains("failed in 1 of 1 run.");
    assertThat(sweep("{}", fixed, check)).startsWith("Fault sweep passed").doesNotContain("Note");
  }

  private static List<String> stored() {
    return sortKeys(client.call("Scan", "{'TableName':'things'}"));
  }

  @Test
  void findsCounterThatARetryIncrementsTwice() {
    assertFinds(
        "UpdateItem:things:1:error-after-write",
        "the SDK sent it again",
        () -> call("UpdateItem", INCREMENT),
        () ->
            call(
                "TransactWriteItems",
                "{'ClientRequestToken':'once','TransactItems':[{'Update':" + INCREMENT + "}]}"),
        () ->
            assertThat(client.call("Scan", "{'TableName':'things'}").all("N"))
                .containsExactly("1"));
  }

  @Test
  void findsIgnoredUnprocessedItems() {
    String items =
        "{'things':[{'PutRequest':{'Item':%s}},{'PutRequest':{'Item':%s}}]}"
            .formatted(item("1"), item("2"));
    assertFinds(
        "BatchWriteItem:things:1:unprocessed",
        "Send UnprocessedItems",
        () -> call("BatchWriteItem", "{'RequestItems':" + items + "}"),
        () -> {
          for (String rest = items; !rest.equals("{}"); ) {
            rest =
                JsonText.text(
                    Objects.requireNonNull(
                        members(call("BatchWriteItem", "{'RequestItems':" + rest + "}"))
                            .get("UnprocessedItems")));
          }
        },
        () -> assertThat(stored()).containsExactly("1", "2"));
  }

  @Test
  void findsQueryThatReadsOnlyItsFirstPage() {
    List.of("1", "2").forEach(each -> call("PutItem", put(each)));
    String consistent = ",'ConsistentRead':true";
    assertFinds(
        "Query:things:1:short-page",
        "LastEvaluatedKey",
        () -> assertThat(sortKeys(call("Query", query("p", "a", consistent)))).hasSize(2),
        () -> {
          AccessClient.Result page = call("Query", query("p", "a", consistent));
          List<String> found = new ArrayList<>(sortKeys(page));
          while (members(page).get("LastEvaluatedKey") instanceof AttributeValue.M last) {
            page =
                call(
                    "Query",
                    query("p", "a", consistent + ",'ExclusiveStartKey':" + JsonText.text(last)));
            found.addAll(sortKeys(page));
          }
          assertThat(found).hasSize(2);
        },
        () -> {});
    assertThat(stored()).as("the state before the sweep").containsExactly("1", "2");
    run("reset");
    assertThat(client.call("ListTables", "{}").body())
        .as("a sweep saves nothing")
        .doesNotContain("things");
  }

  private static Runnable writeAndRead(String query) {
    return () -> {
      call("PutItem", put("1"));
      assertThat(sortKeys(call("Query", query))).containsExactly("1");
    };
  }

  @Test
  void findsReadStraightAfterAWrite() {
    Runnable fixed = writeAndRead(query("p", "a", ",'ConsistentRead':true"));
    assertFinds(
        "Query:things:1:index-lag",
        "global secondary index",
        writeAndRead(query("v", "x", ",'IndexName':'values'")),
        fixed,
        () -> {});
    assertFinds(
        "Query:things:1:stale-read",
        "eventually consistent",
        writeAndRead(query("p", "a", "")),
        fixed,
        () -> {});
  }

  @Test
  void reportNamesWhatTheLimitLeftOut() {
    Runnable action = () -> List.of("1", "2").forEach(each -> call("PutItem", put(each)));
    assertThat(sweep("{'MaxRuns':3,'Skip':['throttle']}", action, () -> {}))
        .contains("failed: it is incomplete after 3 runs", "left out 1: PutItem:things:2:error");
  }

  private static String transaction(String sort) {
    return "{'TransactItems':[{'Put':" + put(sort) + "}]}";
  }

  @Test
  void conflictStrikesOnlyTheItemsOfWriteTransactions() {
    call("TransactWriteItems", transaction("earlier"));
    Runnable action =
        () -> {
          call(
              "TransactGetItems",
              "{'TransactItems':[{'Get':{'TableName':'things','Key':" + key("read") + "}}]}");
          client.call("TransactWriteItems", transaction(UUID.randomUUID().toString())).ok();
          List.of("read", "other", "earlier")
              .forEach(each -> client.call("PutItem", put(each)).ok());
        };
    assertThat(sweep("{'Skip':['error','error-after-write','throttle']}", action, () -> {}))
        .contains("failed in 1 of 1 run", "PutItem:things:3:conflict");
  }

  @Test
  void stateThatOutlivesARunIsNotBlamedOnAFault() {
    AtomicInteger calls = new AtomicInteger();
    assertThat(
            sweep(
                "{}",
                () -> call("PutItem", put("1")),
                () -> assertThat(calls.incrementAndGet()).isOne()))
        .contains("fails when it is repeated without any fault", "option 'before'")
        .doesNotContain("retry");
  }

  @Test
  void oneRunCanBeAcceptedAndSavedItemsAreNeverStale() {
    List.of("1", "2").forEach(each -> call("PutItem", put(each)));
    Runnable action = () -> assertThat(sortKeys(call("Query", query("p", "a", "")))).hasSize(2);
    String accepted = "{'Accept':['Query:things:1:short-page']}";
    assertThat(sweep(accepted, action, () -> {}))
        .contains("failed in 1 of", "Query:things:1:earlier-stale-read");
    run("save");
    assertThat(sweep(accepted, action, () -> {})).contains("passed: 2 runs", "Accepted: 1 run");
    client.call("DeleteTable", "{'TableName':'things'}").ok();
    run("save");
  }

  @Test
  void runThatChangesMoreThanItemsKeepsTheStreamAndTheUsers() {
    String stream = "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}";
    String arn =
        call("UpdateTable", "{'TableName':'things'," + stream + "}").get("LatestStreamArn");
    client.awaitActive("things");
    AccessClient user = client.newUser("consumer", AccessClient.allow("dynamodb:*", "*"));
    Runnable action =
        () -> {
          user.call("DynamoDBStreams_20120810.DescribeStream", "{'StreamArn':'" + arn + "'}").ok();
          user.createTable("created", "").ok();
          call("PutItem", put("1"));
        };
    assertThat(sweep("{'Skip':['error','throttle']}", action, () -> {}))
        .startsWith("Fault sweep passed");
  }

  @Test
  void reportSeparatesTheCheckAndShowsTheValuesOfALongRequest() {
    String large =
        "{'TableName':'things','Item':"
            + item("1").replace("}}", "},'text':{'S':'" + "x".repeat(3_000) + "'}}")
            + ",'ConditionExpression':'v <> :v','ExpressionAttributeValues':{':v':{'S':'needle'}}}";
    assertThat(sweep("{}", () -> call("PutItem", large), () -> assertThat(stored()).isEmpty()))
        .containsSubsequence(
            "Requests of the action", "PutItem", "needle", "Requests of the check", "Scan");
  }

  @Test
  void endOfATestEndsItsSweepAndRestoresTheState() {
    String id = "{'SweepId':" + Responses.number(admin("StartSweep", "{}").get("id")) + "}";
    client.createTable("created", "").ok();
    CompletableFuture<?> resetting =
        CompletableFuture.runAsync(() -> client.call("EvenkeelAdmin_1.ContinueSweep", id));
    assertThat(admin("ReportOutcome", "{}").toString()).contains("longer timeout");
    resetting.join();
    assertThat(client.call("EvenkeelAdmin_1.ContinueSweep", id).body())
        .contains("the end of its test");
    assertThat(client.call("ListTables", "{}").body()).contains("things").doesNotContain("created");
  }

  @Test
  void reportOfALongRunShowsTheStruckRequest() {
    Runnable action =
        () -> IntStream.range(0, 30).forEach(each -> client.call("PutItem", put("n" + each)));
    assertThat(
            sweep(
                "{'Only':'PutItem:things:1:error'}",
                action,
                () -> assertThat(stored()).hasSize(30)))
        .contains("FAULT error", "\"n0\"", "(9 more not shown)", "\"n29\"");
  }

  @Test
  void sweepThatShowsNothingFails() {
    assertThat(sweep("{}", () -> {}, () -> {})).contains("failed: no fault struck");
    assertThat(
            sweep("{'Only':'PutItem:things:2:error'}", () -> call("PutItem", put("1")), () -> {}))
        .contains("failed: no fault struck", "PutItem:things:2:error");
    assertThat(sweep("{}", () -> call("PutItem", "{}"), () -> {}))
        .contains("fails without any fault", "ValidationException");
    assertThat(node.run(client, "sweep", "echo oops; exit 3").text())
        .contains("exited with status 3", "oops");
  }

  @Test
  void resetEndsASweep() {
    long id = Responses.number(admin("StartSweep", "{}").get("id"));
    run("reset");
    assertThat(client.call("EvenkeelAdmin_1.ContinueSweep", "{'SweepId':" + id + "}").body())
        .contains("ended by a reset");
  }
}
