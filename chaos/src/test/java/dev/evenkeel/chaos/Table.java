package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Helpers for the main test table, which has partition key `owner`, sort key `name` and one
/// attribute `v`.
final class Table {
  static final String NAME = "chaos";

  private static final Duration CREATE_LIMIT = Duration.ofSeconds(30);

  private Table() {}

  static void create(Connection connection) throws Exception {
    create(connection, NAME, "");
  }

  /// Creates a table with the given name and the standard key schema.
  ///
  /// @param more extra JSON members of the request, each preceded by a comma
  static void create(Connection connection, String name, String more) throws Exception {
    create(connection, name, named(name).with(more));
  }

  /// Creates the table with a global index on the attribute `v`, which every item has.
  static void createIndexed(Connection connection, String index) throws Exception {
    create(connection, NAME, named(NAME).global(index, "v:S", "ALL"));
  }

  static NewTable named(String name) {
    return NewTable.of(name, "owner:S name:S");
  }

  private static void create(Connection connection, String name, NewTable table) throws Exception {
    Response created = connection.call("CreateTable", table.json());
    if (!created.isSuccess()) {
      throw new AssertionError("CreateTable: " + created);
    }
    awaitActive(connection, name);
  }

  static void awaitActive(Connection connection, String name) throws Exception {
    Await.until(CREATE_LIMIT, "the table is active", () -> isActive(connection, name));
  }

  private static boolean isActive(Connection connection, String name) throws IOException {
    Response response = connection.call("DescribeTable", "{\"TableName\": \"" + name + "\"}");
    return "ACTIVE".equals(Json.at(response.json(), "Table", "TableStatus"));
  }

  static String key(String owner, String name) {
    return "{\"owner\": {\"S\": \"" + owner + "\"}, \"name\": {\"S\": \"" + name + "\"}}";
  }

  static String item(String owner, String name, String value) {
    return "{\"owner\": {\"S\": \""
        + owner
        + "\"}, \"name\": {\"S\": \""
        + name
        + "\"}, \"v\": {\"S\": \""
        + value
        + "\"}}";
  }

  static Response put(Connection connection, String owner, String name, String value)
      throws IOException {
    return connection.call(
        "PutItem", "{\"TableName\": \"chaos\", \"Item\": " + item(owner, name, value) + "}");
  }

  /// Returns the item's value from a consistent read, or null if the item does not exist.
  static @Nullable String get(Connection connection, String owner, String name) throws IOException {
    Response response =
        connection.call(
            "GetItem",
            "{\"TableName\": \"chaos\", \"ConsistentRead\": true, \"Key\": "
                + key(owner, name)
                + "}");
    if (!response.isSuccess()) {
      throw new AssertionError("GetItem: " + response);
    }
    return (String) Json.at(response.json(), "Item", "v", "S");
  }

  /// Returns the values of all of an owner's items by name, using consistent reads.
  static Map<String, String> query(Connection connection, String owner) throws IOException {
    Map<String, String> items = new HashMap<>();
    String start = "";
    do {
      Map<?, ?> page = queryPage(connection, owner, start);
      for (Object item : list(page, "Items")) {
        items.put(string(item, "name"), string(item, "v"));
      }
      Object last = Json.at(page, "LastEvaluatedKey", "name", "S");
      start = last == null ? "" : ", \"ExclusiveStartKey\": " + key(owner, (String) last);
    } while (!start.isEmpty());
    return items;
  }

  /// Returns all items of a table, using consistent reads.
  static List<?> scan(Connection connection, String table) throws IOException {
    List<Object> items = new ArrayList<>();
    String start = "";
    do {
      Response response =
          connection.call(
              "Scan", "{\"TableName\": \"" + table + "\", \"ConsistentRead\": true" + start + "}");
      if (!response.isSuccess()) {
        throw new AssertionError("Scan: " + response);
      }
      items.addAll(list(response.json(), "Items"));
      Object last = response.json().get("LastEvaluatedKey");
      start =
          last == null
              ? ""
              : ", \"ExclusiveStartKey\": " + key(string(last, "owner"), string(last, "name"));
    } while (!start.isEmpty());
    return items;
  }

  private static List<?> list(Map<?, ?> response, String name) {
    return (List<?>) Objects.requireNonNull(response.get(name), name);
  }

  private static String string(Object item, String attribute) {
    return (String) Objects.requireNonNull(Json.at(item, attribute, "S"), attribute);
  }

  private static Map<?, ?> queryPage(Connection connection, String owner, String start)
      throws IOException {
    Response response =
        connection.call(
            "Query",
            "{\"TableName\": \"chaos\", \"ConsistentRead\": true,"
                + " \"KeyConditionExpression\": \"#o = :o\","
                + " \"ExpressionAttributeNames\": {\"#o\": \"owner\"},"
                + " \"ExpressionAttributeValues\": {\":o\": {\"S\": \""
                + owner
                + "\"}}"
                + start
                + "}");
    if (!response.isSuccess()) {
      throw new AssertionError("Query: " + response);
    }
    return response.json();
  }
}
