package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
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
      east.launch();
      west.launch();
      east.run("status", "--wait");
      west.run("status", "--wait");
      String token =
          east.run("peers", "invite", "--url", "https://localhost:" + toEast.start())
              .lines()
              .max((one, other) -> one.length() - other.length())
              .orElseThrow();
      west.run("peers", "add", token, "--url", "https://localhost:" + west.port(0));
      DynamoClient inEast = east.client(0);
      DynamoClient inWest = west.client(0);
      east.run("create", "sessions", "id:S");
      call(
          inEast,
          "UpdateTimeToLive",
          ",'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}");
      east.run("replicas", "add", "sessions", "west");

      Instant expiry = Instant.now().plusSeconds(15);
      put(inEast, ITEMS + 1, expiry);
      Await.until(LIMIT, "the items in the west", () -> count(inWest) == ITEMS + 1);
      east.stop();
      Await.until(
          LIMIT,
          "a report after the expiry",
          () -> reported(inWest).isAfter(expiry.plusSeconds(2)));
      put(inWest, ITEMS, expiry.plus(Duration.ofDays(1)));

      isHeldBack.set(true);
      east.launch();
      east.run("status", "--wait");
      Await.until(LIMIT, "the sweep", () -> count(inEast) == 0 && count(inWest) <= ITEMS);
      assertThat(count(inWest)).isEqualTo(ITEMS);
      isHeldBack.set(false);
      Await.until(LIMIT, "the new items in the east", () -> count(inEast) == ITEMS);
      assertThat(count(inWest)).isEqualTo(ITEMS);
    }
  }

  private static void put(DynamoClient client, int items, Instant expiry) throws Exception {
    for (int id = 0; id < items; id++) {
      call(
          client,
          "PutItem",
          ",'Item':{'id':{'S':'%d'},'ttl':{'N':'%d'}}".formatted(id, expiry.getEpochSecond()));
    }
  }

  private static long count(DynamoClient client) throws Exception {
    return Responses.number(
        call(client, "Scan", ",'ConsistentRead':true,'Select':'COUNT'").get("Count"));
  }

  private static Instant reported(DynamoClient client) throws Exception {
    Map<String, AttributeValue> response =
        call(client, DynamoClient.ADMIN + "DescribeReplicas", "");
    return Instant.parse(
        Responses.text(Responses.objects(response.get("tables")).getFirst().get("checked")));
  }

  private static Map<String, AttributeValue> call(
      DynamoClient client, String operation, String members) throws Exception {
    return client.call(
        operation, ("{'TableName':'sessions'" + members + "}").replace('\'', '"').getBytes(UTF_8));
  }
}
