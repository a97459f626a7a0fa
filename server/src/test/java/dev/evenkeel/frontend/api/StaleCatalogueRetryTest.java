package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.memory.MemoryPool;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class StaleCatalogueRetryTest {
  private final TestTables local = new TestTables();
  private final Catalogue remote = Catalogue.open(local.items);

  private String describe(String table) {
    List<Operation> operations =
        local.all.stream()
            .<Operation>map(each ->
                new StaleCatalogueRetry(
                    each,
                    local.environment.tasks(),
                    new CatalogueRefresher(local.environment, local.catalogue)))
            .toList();
    CompletableFuture<Response> answer = new CompletableFuture<>();
    new Operations(operations, local.authorizer, (_, _) -> {}, (_, _) -> {}, MemoryPool.UNLIMITED)
        .dispatch(
            "DescribeTable",
            ("{\"TableName\":\"" + table + "\"}").getBytes(StandardCharsets.UTF_8),
            answer::complete);
    Response response = answer.join();
    return response.error().isEmpty()
        ? new String(response.body(), 0, response.length(), StandardCharsets.UTF_8)
        : response.error();
  }

  @Test
  void findsTableCreatedOnAnotherNode() {
    remote.create(Tables.rich(2, "abc", Table.Status.ACTIVE));
    assertThat(local.call("DescribeTable", "{\"TableName\":\"abc\"}")).startsWith("!Resource");
    assertThat(describe("abc")).contains("ACTIVE");
  }

  @Test
  void reportsMissingTable() {
    assertThat(describe("abc")).isEqualTo("ResourceNotFoundException");
  }
}
