package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.gameday.LinkProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lets items expire while the coordinator of their global table is stopped, and writes them again
/// in the other region. The coordinator returns and sweeps before those writes reach it.
@Tag("chaos")
class ExpiryAfterFailOverTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int ITEMS = 50;

  private final AtomicBoolean isHeldBack = new AtomicBoolean();

  @Test
  void itemsThatAreWrittenAgainSurvive(@TempDir Path directory) throws Exception {
    try (SecureCluster east = new SecureCluster(directory, "east");
        SecureCluster west = new SecureCluster(directory, "west");
        LinkProxy toEast = new LinkProxy(east.port(0), isHeldBack::get, isHeldBack::get)) {
      east.startPairedWith(west, toEast.start(), west.port(0));
      east.run("create", "sessions", "id:S");
      call(
          east,
          "UpdateTimeToLive",
          ",'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}");
      east.run("replicas", "add", "sessions", "west");

      Instant expiry = Instant.now().plusSeconds(15);
      put(east, ITEMS + 1, expiry);
      Await.until(LIMIT, "the items in the west", () -> west.count("sessions") == ITEMS + 1);
      east.stop();
      Await.until(
          LIMIT, "a report after the expiry", () -> reported(west).isAfter(expiry.plusSeconds(2)));
      put(west, ITEMS, expiry.plus(Duration.ofDays(1)));

      isHeldBack.set(true);
      east.start();
      Await.until(
          LIMIT, "the sweep", () -> east.count("sessions") == 0 && west.count("sessions") <= ITEMS);
      assertThat(west.count("sessions")).isEqualTo(ITEMS);
      isHeldBack.set(false);
      Await.until(LIMIT, "the new items in the east", () -> east.count("sessions") == ITEMS);
      assertThat(west.count("sessions")).isEqualTo(ITEMS);
    }
  }

  private static void put(SecureCluster cluster, int items, Instant expiry) throws Exception {
    for (int id = 0; id < items; id++) {
      call(
          cluster,
          "PutItem",
          ",'Item':{'id':{'S':'%d'},'ttl':{'N':'%d'}}".formatted(id, expiry.getEpochSecond()));
    }
  }

  private static Instant reported(SecureCluster cluster) throws Exception {
    Map<String, AttributeValue> response =
        call(cluster, DynamoClient.ADMIN + "DescribeReplicas", "");
    return Instant.parse(
        Responses.text(Responses.objects(response.get("tables")).getFirst().get("checked")));
  }

  private static Map<String, AttributeValue> call(
      SecureCluster cluster, String operation, String members) throws Exception {
    return cluster.call(0, operation, "'TableName':'sessions'" + members);
  }
}
