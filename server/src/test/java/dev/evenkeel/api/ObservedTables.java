package dev.evenkeel.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.api.ObservedExpectation.Answer;
import dev.evenkeel.api.wire.JsonTree;
import java.util.List;
import java.util.Map;

/// Creates and deletes the tables for the cases in `answers.json`.
final class ObservedTables {
  private static final int LOOKS_MAX = 100_000;

  private ObservedTables() {}

  static void create(TestDatabase database, Map<?, ?> table) {
    Answer answer = call(database, "CreateTable", table);
    if (answer.status() != 200) {
      throw new AssertionError(table + " met " + answer);
    }
    settle(database, String.valueOf(table.get("TableName")));
  }

  /// Waits until a table and its indexes are active, or the table is deleted.
  static void settle(TestDatabase database, String name) {
    for (int i = 0; i < LOOKS_MAX; i++) {
      Answer answer = call(database, "DescribeTable", Map.of("TableName", name));
      if (answer.status() != 200
          || (answer.body().get("Table") instanceof Map<?, ?> table && isReady(table))) {
        return;
      }
      Thread.onSpinWait();
    }
    throw new AssertionError(name + " does not become ready");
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

  private static Answer call(TestDatabase database, String operation, Map<?, ?> request) {
    return Answer.of(database.send(operation, JsonTree.write(request).getBytes(UTF_8)));
  }
}
