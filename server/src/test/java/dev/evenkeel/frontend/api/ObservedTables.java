package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.ObservedExpectation.ActualResponse;
import dev.evenkeel.kit.Await;
import java.util.List;
import java.util.Map;

/// Creates and deletes the tables for the cases in `answers.json`.
final class ObservedTables {

  private ObservedTables() {}

  static void create(TestDatabase database, Map<?, ?> table) {
    ActualResponse response = call(database, "CreateTable", table);
    if (response.status() != 200) {
      throw new AssertionError(table + " met " + response);
    }
    settle(database, String.valueOf(table.get("TableName")));
  }

  /// Waits until a table and its indexes are active and its TTL setting is applied, or the table is
  /// deleted. A request waits for its own change for only a second.
  static void settle(TestDatabase database, String name) {
    Await.value(
        () -> call(database, "DescribeTable", Map.of("TableName", name)),
        response ->
            response.status() != 200
                || (response.body().get("Table") instanceof Map<?, ?> table
                    && isReady(table)
                    && !isTtlChanging(database, name)));
  }

  /// Deletes a table if it exists, disabling deletion protection first.
  static void drop(TestDatabase database, String name) {
    settle(database, name);
    call(database, "UpdateTable", Map.of("TableName", name, "DeletionProtectionEnabled", false));
    settle(database, name);
    call(database, "DeleteTable", Map.of("TableName", name));
    settle(database, name);
  }

  private static boolean isReady(Map<?, ?> table) {
    boolean indexes =
        !(table.get("GlobalSecondaryIndexes") instanceof List<?> list)
            || list.stream()
                .allMatch(index -> "ACTIVE".equals(((Map<?, ?>) index).get("IndexStatus")));
    return indexes && "ACTIVE".equals(table.get("TableStatus"));
  }

  private static boolean isTtlChanging(TestDatabase database, String name) {
    ActualResponse response = call(database, "DescribeTimeToLive", Map.of("TableName", name));
    return response.body().get("TimeToLiveDescription") instanceof Map<?, ?> ttl
        && List.of("ENABLING", "DISABLING").contains(ttl.get("TimeToLiveStatus"));
  }

  private static ActualResponse call(TestDatabase database, String operation, Map<?, ?> request) {
    return ActualResponse.of(database.send(operation, JsonTree.write(request).getBytes(UTF_8)));
  }
}
