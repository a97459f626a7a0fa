package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks that concurrent clients do not see the transitional states caused by each other's table
/// changes.
class ConcurrentTableChangesTest {
  private static final int ROUNDS = 20;
  private static final String TABLE = NewTable.of("Tab", "h:S").json();

  @RegisterExtension private final TestDatabase database = new TestDatabase();

  private CompletableFuture<String> callAsync(String operation, String request) {
    return CompletableFuture.supplyAsync(() -> database.responseBody(operation, request));
  }

  @Test
  void concurrentCreatorsAllSeeActiveTable() {
    for (int round = 0; round < ROUNDS; round++) {
      List<CompletableFuture<String>> clients =
          Stream.of(1, 2, 3)
              .map(_ ->
                  callAsync("CreateTable", TABLE)
                      .thenApply(_ -> database.ok("DescribeTable", ""))
                      .thenApply(table -> table + database.ok("PutItem", "'Item':{'h':{'S':'a'}}")))
              .toList();
      for (CompletableFuture<String> client : clients) {
        assertThat(client.join()).contains("'TableStatus':'ACTIVE'");
      }
      database.ok("DeleteTable", "");
    }
  }

  @Test
  void concurrentUpdatesAreSerialized() {
    database.ok("CreateTable", TABLE);
    for (int round = 0; round < ROUNDS; round++) {
      List<CompletableFuture<String>> updates =
          Stream.of(1, 2)
              .map(_ -> callAsync("UpdateTable", "'DeletionProtectionEnabled':false"))
              .toList();
      updates.forEach(update -> assertThat(update.join()).doesNotContain("__type"));
    }
  }
}
