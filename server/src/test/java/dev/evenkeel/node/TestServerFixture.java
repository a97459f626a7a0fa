package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A server with test controls and the table `things`, which has the sort key `s` and an index on
/// `v`. The tests of a class share it.
abstract class TestServerFixture {
  static KeyedNode node;
  static AccessClient client;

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
  void createTable() {
    admin("Reset", "{}");
    client
        .call("CreateTable", NewTable.of("things", "p:S s:S").global("values", "v:S", "ALL").json())
        .ok();
    client.awaitActive("things");
  }

  static Map<String, AttributeValue> admin(String operation, String json) {
    return members(client.call("EvenkeelAdmin_1." + operation, json));
  }

  static Map<String, AttributeValue> members(AccessClient.Result response) {
    try {
      return Responses.members(JsonText.parse(response.ok().body()));
    } catch (SyntaxException e) {
      throw new AssertionError(e);
    }
  }

  static String run(String command) {
    KeyedNode.Printed printed = node.run(client, command.split(" "));
    assertThat(printed.status()).as(printed.text()).isZero();
    return printed.text();
  }

  static String key(String sort) {
    return "{'p':{'S':'a'},'s':{'S':'%s'}}".formatted(sort);
  }

  static String item(String sort) {
    return "{'p':{'S':'a'},'s':{'S':'%s'},'v':{'S':'x'}}".formatted(sort);
  }

  static String put(String sort) {
    return "{'TableName':'things','Item':" + item(sort) + "}";
  }

  /// @param more JSON members, each preceded by a comma
  static String query(String attribute, String value, String more) {
    return "{'TableName':'things','KeyConditionExpression':'%s = :v','ExpressionAttributeValues':{':v':{'S':'%s'}}%s}"
        .formatted(attribute, value, more);
  }

  static List<String> sortKeys(AccessClient.Result response) {
    return Responses.objects(members(response).get("Items")).stream()
        .map(item -> Responses.text(Responses.members(item.get("s")).get("S")))
        .toList();
  }
}
