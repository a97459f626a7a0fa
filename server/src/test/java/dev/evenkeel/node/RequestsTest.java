package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.RequestList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The recorded requests, the strikes of faults, and short pages.
class RequestsTest extends TestServerFixture {
  private static List<RequestList.Request> requests(AccessClient caller) throws SyntaxException {
    return JsonRecords.read(
            RequestList.class, caller.call("EvenkeelAdmin_1.ListRequests", "{}").ok().body())
        .requests();
  }

  private static RequestList.Request recorded(String operation, String json)
      throws SyntaxException {
    client.call(operation, json);
    return requests(client).getLast();
  }

  private static void putThree() {
    List.of("1", "2", "3").forEach(each -> client.call("PutItem", put(each)).ok());
  }

  @Test
  void eachKindOfReadReportsItsItemsAndCapacity() throws SyntaxException {
    putThree();
    String gets = "{'Get':{'TableName':'things','Key':%s}}";
    Map<String, String> expected = new LinkedHashMap<>();
    expected.put("GetItem {'TableName':'things','Key':" + key("1") + "}", "1 1 0.5");
    expected.put(
        "GetItem {'TableName':'things','ConsistentRead':true,'Key':" + key("9") + "}", "0 0 1");
    expected.put("Query " + query("p", "a", ",'FilterExpression':'v = :v'"), "3 0 0.5");
    expected.put("Scan {'TableName':'things','Limit':2}", "2 2 1.5");
    expected.put(
        "BatchGetItem {'RequestItems':{'things':{'Keys':[%s,%s,%s]}}}"
            .formatted(key("1"), key("2"), key("9")),
        "2 2 1.5");
    expected.put(
        "TransactGetItems {'TransactItems':[%s,%s]}"
            .formatted(gets.formatted(key("9")), gets.formatted(key("1"))),
        "1 1 4");
    expected.put("ExecuteStatement {'Statement':'SELECT * FROM things WHERE p = `a`'}", "3 3 0.5");
    for (Map.Entry<String, String> each : expected.entrySet()) {
      String[] call = each.getKey().split(" ", 2);
      RequestList.Request request = recorded(call[0], call[1]);
      assertThat(request.itemsRead() + " " + request.itemsReturned() + " " + request.readUnits())
          .as(request.text())
          .isEqualTo(each.getValue());
      assertThat(request.tables()).containsExactly("things");
    }
    assertThat(recorded("Query", query("v", "x", ",'IndexName':'values'")).index())
        .isEqualTo("values");
    assertThat(recorded("PutItem", put("4")).writeUnits())
        .as("with the index")
        .isEqualByComparingTo("2");
  }

  @Test
  void rejectedRequestsAreRecordedAsText() throws SyntaxException {
    RequestList.Request update =
        recorded(
            "UpdateItem",
            "{'TableName':'things','UpdateExpression':'SET \\u001b[2J','Key':" + key("1") + "}");
    assertThat(update.error()).isEqualTo("ValidationException");
    assertThat(update.message()).contains("Invalid UpdateExpression", "\\u001b");
    RequestList.Request broken = recorded("PutItem", "{'TableName':'things',\033[2J\n\u202e");
    assertThat(broken.error()).isEqualTo("SerializationException");
    assertThat(broken.tables()).containsExactly("things");
    assertThat(run("requests"))
        .contains("UpdateItem things: ValidationException")
        .doesNotContain("\033", "\u202e");
    assertThat(run("requests --json").lines()).hasSameSizeAs(requests(client));
  }

  @Test
  void requestsNeedTheRightToScanTheirTables() throws SyntaxException {
    client.createTable("other", "").ok();
    client.awaitActive("other");
    client.call("PutItem", put("secret")).ok();
    client.call("PutItem", "{'Item':'secret'");
    client.read("other");
    String list = AccessClient.allow("evenkeel:*", "*");
    String scan = AccessClient.allow("dynamodb:Scan", "*");
    String deny =
        AccessClient.allow("dynamodb:Scan", AccessClient.TABLE + "things").replace("Allow", "Deny");

    assertThat(requests(client.newUser("none", list))).isEmpty();
    assertThat(client.newUser("reader", scan).call("EvenkeelAdmin_1.ListRequests", "{}").code())
        .isEqualTo("AccessDeniedException");
    AccessClient some = client.newUser("some", list, scan, deny);
    assertThat(requests(some).toString()).contains("GetItem other").doesNotContain("secret");
    assertThat(some.call("EvenkeelAdmin_1.ReportOutcome", "{'Failed':true}").ok().body())
        .contains("GetItem other")
        .doesNotContain("secret");
  }

  @Test
  void logDropsItsOldestRequestsAndSaysSo() {
    admin("Reset", "{}");
    String large = "{'Padding':'" + "x".repeat(3_000) + "'}";
    int sent = 4_000;
    IntStream.range(0, sent).parallel().forEach(_ -> client.call("ListTables", large).ok());
    Map<String, AttributeValue> list = admin("ListRequests", "{}");
    long dropped = Responses.number(list.get("dropped"));
    assertThat(dropped).isPositive();
    assertThat(dropped + Responses.elements(list.get("requests")).size()).isEqualTo(sent);
  }

  @Test
  void resetHidesEarlierRequestsExceptFromAFollower() throws SyntaxException {
    long last = recorded("PutItem", put("1")).number();
    run("reset");
    assertThat(requests(client)).isEmpty();
    assertThat(admin("ListRequests", "{'After':" + (last - 1) + "}").toString())
        .contains("PutItem things");
  }

  @Test
  void faultThatNeverStruckGetsOneWarning() throws SyntaxException {
    assertThat(node.run(client, "fault", "error", "--table", "thinks").text())
        .contains("Table 'thinks' not found");
    run("fault error --table things --operation Scan");
    run("fault error --table things --count 1");
    assertThat(recorded("PutItem", put("1")).faults()).containsExactly("error");
    assertThat(run("fault --ended").lines().toList().getLast()).contains("things").endsWith(" 1");
    assertThat(run("reset"))
        .containsOnlyOnce("warning: the fault")
        .contains("error for Scan on table things never struck");
    assertThat(run("reset")).doesNotContain("warning");
  }

  @Test
  void shortPagesStillLeadToEveryItem() {
    putThree();
    run("fault short-page");
    assertThat(client.call("Query", query("p", "a", ",'FilterExpression':'v = :v'")).body())
        .contains("\"Items\":[]", "LastEvaluatedKey");
    assertThat(pages("Query", query("p", "a", "%s"), "LastEvaluatedKey", "ExclusiveStartKey"))
        .isEqualTo("[1][2][3][]");
    assertThat(pages("Scan", "{'TableName':'things'%s}", "LastEvaluatedKey", "ExclusiveStartKey"))
        .isEqualTo("[1][2][3][]");
    assertThat(
            pages(
                "ExecuteStatement",
                "{'Statement':'SELECT * FROM things'%s}",
                "NextToken",
                "NextToken"))
        .isEqualTo("[1][2][3][]");
  }

  private static String pages(String operation, String request, String last, String start) {
    StringBuilder pages = new StringBuilder();
    for (String more = ""; ; ) {
      AccessClient.Result page = client.call(operation, request.formatted(more));
      pages.append(sortKeys(page));
      AttributeValue key = members(page).get(last);
      if (key == null) {
        return pages.toString();
      }
      more = ",'" + start + "':" + JsonText.text(key);
    }
  }
}
