package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.gameday.LinkProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lets items expire while the coordinator of their global table is stopped, and writes them again
/// in the other region. The coordinator returns and sweeps before those writes reach it.
@Tag("chaos")
@Tag("deep")
class ExpiryAfterFailOverTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int ITEMS = 50;

  private static final int PADDING_BYTES = 200_000;

  private volatile boolean isLinkSlow;

  @Test
  void itemsThatAreWrittenAgainSurvive(@TempDir Path directory) throws Exception {
    try (SecureCluster east = new SecureCluster(directory, "east");
        SecureCluster west = new SecureCluster(directory, "west");
        LinkProxy toEast = new LinkProxy(east.port(0), this::delay, () -> false)) {
      east.unset("ttl-delay");
      east.startPairedWith(west, toEast.start(), west.port(0));
      east.run("create", "sessions", "id:S");
      call(
          east,
          "UpdateTimeToLive",
          ",'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}");
      east.run("replicas", "add", "sessions", "west");

      Instant expiry = Instant.now().plusSeconds(15);
      put(east, ITEMS + 1, expiry, 0);
      Await.until(LIMIT, "the items in the west", () -> count(west) == ITEMS + 1);
      east.stop();
      Await.until(
          LIMIT, "a report after the expiry", () -> reported(west).isAfter(expiry.plusSeconds(2)));
      put(west, ITEMS, expiry.plus(Duration.ofDays(1)), PADDING_BYTES);

      isLinkSlow = true;
      east.start();
      Await.until(LIMIT, "the sweep", () -> count(east) < ITEMS && count(west) <= ITEMS);
      assertThat(count(west)).isEqualTo(ITEMS);
      isLinkSlow = false;
      Await.until(LIMIT, "the new items in the east", () -> count(east) == ITEMS);
      assertThat(count(west)).isEqualTo(ITEMS);
    }
  }

  /// Delays each buffer, so that the large items wait while the regions' small requests get
  /// through.
  private boolean delay() {
    Await.sleep(Duration.ofMillis(isLinkSlow ? 200 : 0));
    return false;
  }

  private static void put(SecureCluster cluster, int items, Instant expiry, int paddingBytes)
      throws Exception {
    byte[] padding = new byte[paddingBytes];
    for (int id = 0; id < items; id++) {
      new Random(id).nextBytes(padding);
      call(
          cluster,
          "PutItem",
          ",'Item':{'id':{'S':'%d'},'ttl':{'N':'%d'},'padding':{'B':'%s'}}"
              .formatted(id, expiry.getEpochSecond(), Base64.getEncoder().encodeToString(padding)));
    }
  }

  private static int count(SecureCluster cluster) throws Exception {
    int count = 0;
    for (int id = 0; id <= ITEMS; id++) {
      String read =
          ",'Key':{'id':{'S':'%d'}},'ProjectionExpression':'id','ConsistentRead':true"
              .formatted(id);
      count += call(cluster, "GetItem", read).containsKey("Item") ? 1 : 0;
    }
    return count;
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
