package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the manual to rotate the cluster secret and to replace the CA of a paired region.
@Tag("chaos")
class RotationTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /// The time in which a running process loads changed certificates.
  private static final Duration RELOAD = Duration.ofSeconds(11);

  private int items;

  @Test
  void writesReplicateAfterEveryStep(@TempDir Path directory) throws Exception {
    try (SecureCluster east = new SecureCluster(directory, "east");
        SecureCluster west = new SecureCluster(directory, "west", 1)) {
      east.startPairedWith(west, east.port(SecureCluster.ROUTER), west.port(0));
      east.run("create", "orders", "id:S");
      east.run("replicas", "add", "orders", "west");

      east.run("keys", "rotate-iam", "--data-dir", east.home(0).resolve("data").toString());
      awaitRotationStatus(east, "pair with west again");
      assertReplicates(east, west);
      pair(east, west);
      east.run("keys", "safe-to-revoke");
      east.run(
          "keys",
          "revoke-iam",
          "--old",
          "--yes",
          "--data-dir",
          east.home(1).resolve("data").toString());
      awaitRotationStatus(east, "no rotation is in progress");
      assertReplicates(east, west);

      for (String step : List.of("trust", "issue", "finish")) {
        east.run("init", "replace-ca", step, "--dir", directory.resolve("east").toString());
        Await.sleep(RELOAD);
        if (!step.equals("issue")) {
          pair(east, west);
        }
        assertReplicates(east, west);
      }
      // Only new connections use the new certificates.
      east.killAndRestart(2);
      east.run("status", "--wait", "--endpoint", "https://localhost:" + east.port(2));
    }
  }

  private static void awaitRotationStatus(SecureCluster cluster, String text) throws Exception {
    Await.until(
        LIMIT, text, () -> cluster.attempt("keys", "safe-to-revoke").output().contains(text));
  }

  private static void pair(SecureCluster east, SecureCluster west) throws Exception {
    west.run("peers", "add", east.run("peers", "invite").lines().toList().getLast());
  }

  /// Uses a new client each time, which reads the current CA file.
  private void assertReplicates(SecureCluster east, SecureCluster west) throws Exception {
    List<DynamoClient> clients = List.of(east.client(0), west.client(0));
    for (DynamoClient client : clients) {
      client.call(
          "PutItem",
          JsonText.object(
                  "TableName",
                  "orders",
                  "Item",
                  JsonText.object("id", JsonText.object("S", "k" + ++items)))
              .values());
    }
    for (DynamoClient client : clients) {
      Await.until(
          LIMIT,
          items + " items",
          () ->
              Responses.number(
                      client
                          .call("Scan", JsonText.object("TableName", "orders").values())
                          .get("Count"))
                  == items);
    }
  }
}
