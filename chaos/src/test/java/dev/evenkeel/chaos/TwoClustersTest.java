package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.gameday.LinkProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a global table on two clusters with TLS. The west's router receives the replicated writes,
/// and the east's router those of clients. `-Dchaos.long=true` cuts them apart for five minutes.
@Tag("chaos")
class TwoClustersTest {
  private static final Duration CUT =
      Duration.ofSeconds(Boolean.getBoolean("chaos.long") ? 300 : 30);
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int KEYS = 200;

  private final AtomicBoolean isCut = new AtomicBoolean();

  @Test
  void clustersAgreeAfterACutAndNameAnAlteredItem(@TempDir Path directory) throws Exception {
    try (SecureCluster east = new SecureCluster(directory, "east");
        SecureCluster west = new SecureCluster(directory, "west");
        LinkProxy toEast = new LinkProxy(east.port(0), isCut::get, isCut::get);
        LinkProxy toWest = new LinkProxy(west.port(SecureCluster.ROUTER), isCut::get, isCut::get)) {
      east.startPairedWith(west, toEast.start(), toWest.start());
      east.run("create", "orders", "id:S");
      east.run("put", "orders", "{\"id\":\"victim\",\"v\":\"unaltered\"}");
      east.run("replicas", "add", "orders", "west");

      isCut.set(true);
      Map<String, String> expected = writeInTurns(east, west);
      assertThat(items(east)).isNotEqualTo(items(west));
      assertThat(east.attempt("replicas").output()).contains("unreachable");
      isCut.set(false);
      long healed = System.nanoTime();
      Await.until(
          LIMIT,
          "the last write to each key in both regions",
          () -> items(east).equals(expected) && items(west).equals(expected));
      System.out.printf(
          "chaos: identical %.1f s after the cut%n", (System.nanoTime() - healed) / 1e9);
      awaitContact(east);
      assertThat(east.run("replicas", "verify", "orders")).contains("are equal");

      east.scrub();
      west.scrub();

      // With all replicas altered alike, only the other region shows the difference.
      west.stop();
      for (int node = 0; node < SecureCluster.NODES; node++) {
        Scrubs.alter(west.home(node).resolve("data/store"));
      }
      west.launch();
      west.run("status", "--wait");
      awaitContact(east);
      Executable.Result verified = east.attempt("replicas", "verify", "orders");
      assertThat(verified.output()).contains("\"victim\"}} in west differs from east");
      assertThat(verified.status()).isOne();
      east.run("replicas", "repair", "orders", "--from", "east", "--yes");
      assertThat(items(west)).isEqualTo(expected);
    }
  }

  /// Writes and deletes the same keys in both regions, and kills a node halfway. Returns the last
  /// value of each key.
  private static Map<String, String> writeInTurns(SecureCluster east, SecureCluster west)
      throws Exception {
    Map<String, String> expected = new HashMap<>(Map.of("victim", "unaltered"));
    List<DynamoClient> clients = List.of(east.client(SecureCluster.ROUTER), west.client(1));
    Random random = new Random(1);
    long start = System.nanoTime();
    boolean hasKilled = false;
    int writes = 0;
    for (; System.nanoTime() - start < CUT.toNanos(); writes++) {
      String key = "k" + random.nextInt(KEYS);
      DynamoClient client = clients.get(random.nextInt(2));
      if (random.nextInt(4) == 0) {
        call(client, "DeleteItem", "'Key':{'id':{'S':'%s'}}".formatted(key));
        expected.remove(key);
      } else {
        call(client, "PutItem", "'Item':{'id':{'S':'%s'},'v':{'S':'%d'}}".formatted(key, writes));
        expected.put(key, Integer.toString(writes));
      }
      if (!hasKilled && System.nanoTime() - start > CUT.toNanos() / 2) {
        east.killAndRestart(2);
        hasKilled = true;
      }
    }
    System.out.printf("chaos: %,d writes during a cut of %d s%n", writes, CUT.toSeconds());
    return expected;
  }

  private static Map<String, String> items(SecureCluster cluster) throws Exception {
    Map<String, String> items = new HashMap<>();
    for (Map<String, AttributeValue> item :
        Responses.objects(call(cluster.client(1), "Scan", "'ConsistentRead':true").get("Items"))) {
      items.put(string(item.get("id")), string(item.get("v")));
    }
    return items;
  }

  private static void awaitContact(SecureCluster cluster) throws Exception {
    Await.until(
        LIMIT,
        "contact between the regions",
        () -> !cluster.attempt("replicas").output().contains("unreachable"));
  }

  private static String string(@Nullable AttributeValue typed) {
    return Responses.text(Responses.members(typed).get("S"));
  }

  private static Map<String, AttributeValue> call(
      DynamoClient client, String operation, String members)
      throws ClientException, InterruptedException {
    return client.call(operation, Json.bytes("{'TableName':'orders'," + members + "}"));
  }
}
