package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    assertFinds(
        "Query:things:1:short-page",
        "LastEvaluatedKey",
        () -> assertThat(sortKeys(call("Query", query("p", "a", "")))).hasSize(2),
        () -> {
          AccessClient.Result page = call("Query", query("p", "a", ""));
          List<String> found = new ArrayList<>(sortKeys(page));
          while (members(page).get("LastEvaluatedKey") instanceof AttributeValue.M last) {
            page = call("Query", query("p", "a", ",'ExclusiveStartKey':" + JsonText.text(last)));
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
        .contains("passed: 3 runs", "left out 1: PutItem:things:2:error");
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
        .contains("FAULT error", "\"n0\"", "(11 more not shown)", "\"n29\"");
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
