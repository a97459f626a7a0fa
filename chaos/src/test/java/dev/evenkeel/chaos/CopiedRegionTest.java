package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts a copy of a region with a global table, first as a clone and then in the region's place.
@Tag("chaos")
@Tag("deep")
class CopiedRegionTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  void aCloneChangesNothingAndACopyThatIsPutBackRejoins(@TempDir Path directory) throws Exception {
    try (SecureCluster east = new SecureCluster(directory, "east");
        SecureCluster west = new SecureCluster(directory, "west")) {
      east.startPairedWith(west, east.port(0), west.port(0));
      east.run("create", "orders", "id:S");
      put(east.client(0), "kept");
      put(east.client(0), "deleted");
      east.run("replicas", "add", "orders", "west");
      east.stop();
      SecureCluster copy = east.cloneTo(directory.resolve("copy"));

      try (SecureCluster clone = east.cloneTo(directory.resolve("clone"))) {
        assertThat(fork(clone, "--clone")).contains("become regional: orders");
        call(clone.client(0), "DeleteItem", "'Key':{'id':{'S':'kept'}}");
        clone.call(0, "DeleteTable", "'TableName':'orders'");
      }
      assertThat(keys(west)).containsOnly("kept", "deleted");

      start(east);
      call(west.client(0), "DeleteItem", "'Key':{'id':{'S':'deleted'}}");
      Set<String> expected = new HashSet<>(Set.of("kept"));
      List<DynamoClient> clients = List.of(east.client(1), west.client(1));
      for (int i = 0; i < 200; i++) {
        put(clients.get(i % 2), "k" + i);
        expected.add("k" + i);
      }
      awaitKeys(east, west, expected);
      east.stop();
      east.putBack(copy);
      assertThat(fork(east)).contains("replicas rejoin");
      assertThat(
              east.run("replicas", "rejoin", "orders", "--output", directory.toString(), "--yes"))
          .contains("0 unsent items");
      put(east.client(0), "after");
      expected.add("after");

      awaitKeys(east, west, expected);
      Await.until(
          LIMIT,
          "a clean verification",
          () -> east.attempt("replicas", "verify", "orders").status() == 0);
      assertThat(east.run("replicas", "repair", "orders", "--from", "west", "--yes"))
          .contains("rewrote 0 items");
    }
  }

  private static void start(SecureCluster cluster) throws Exception {
    cluster.launch();
    cluster.run("status", "--wait");
  }

  /// Starts a copy, and returns the output of the command that lets it continue.
  private static String fork(SecureCluster cluster, String... options) throws Exception {
    cluster.launch();
    String data = cluster.home(0).resolve("data").toString();
    Await.until(
        LIMIT, "the notice", () -> cluster.attempt("fork", "--data-dir", data).status() == 0);
    String output =
        cluster.run(
            Stream.concat(Stream.of("fork", "--data-dir", data, "--yes"), Stream.of(options))
                .toArray(String[]::new));
    cluster.run("status", "--wait");
    return output;
  }

  private static void awaitKeys(SecureCluster east, SecureCluster west, Set<String> expected)
      throws Exception {
    Await.until(
        LIMIT,
        "all items in both regions",
        () -> keys(east).equals(expected) && keys(west).equals(expected));
  }

  private static Set<String> keys(SecureCluster cluster) throws Exception {
    return Responses.objects(call(cluster.client(1), "Scan", "'ConsistentRead':true").get("Items"))
        .stream()
        .map(item -> Responses.text(Responses.members(item.get("id")).get("S")))
        .collect(Collectors.toSet());
  }

  private static void put(DynamoClient client, String key) throws Exception {
    call(client, "PutItem", "'Item':{'id':{'S':'%s'}}".formatted(key));
  }

  private static Map<String, AttributeValue> call(
      DynamoClient client, String operation, String members) throws Exception {
    return client.call(operation, Json.bytes("{'TableName':'orders'," + members + "}"));
  }
}
