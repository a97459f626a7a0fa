package dev.evenkeel.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the load on the catalogue when clients request tables that do not exist. A node may fetch
/// the recent changes, but never the whole catalogue.
@ExtendWith(Silence.class)
@Tag("extended")
class UnknownTablesTest {
  private static final int TABLES = 40;
  private static final int REQUESTS = 200;
  private static final long SYSTEM = 1;
  private static final int CLIENTS = 20;
  private static final int REFRESHES_PER_SECOND = 100;

  /// Background tasks send the system partition about ten other requests per second, and twice as
  /// many when several tasks are due at once.
  private static final int BACKGROUND_REQUESTS_MAX = 30;

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);
  private final List<Request> requests = new ArrayList<>();

  private NodeMessage note(NodeMessage message) {
    if (message instanceof ReplicaMessage.ReplicaRequest(var request)
        && request.group() == SYSTEM) {
      requests.add(request);
    }
    return message;
  }

  /// Returns a node whose catalogue refreshes cross the network, where the test can count them.
  private ZonedNode settledFollower() {
    group.calls.sleep(10 * OneGroup.SECOND);
    return group.region.nodes().stream()
        .filter(each -> each != group.region.leader(SYSTEM))
        .findFirst()
        .orElseThrow();
  }

  private static String described(String table) {
    return "{\"TableName\":\"" + table + "\"}";
  }

  @Test
  void burstOfUnknownTablesCausesFewCatalogueReads() {
    group.start();
    for (int i = 0; i < TABLES; i++) {
      OneGroup.assertOk(group.calls.once("CreateTable", Session.creation("tab" + i)));
    }
    ZonedNode node = settledFollower();
    group.region.whenReceived(this::note);
    List<ClientResponse> responses = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      group.region.call(node, "DescribeTable", described("none" + i), responses::add);
    }
    group.calls.await(() -> responses.size() == REQUESTS);
    assertThat(responses)
        .allMatch(response -> response.error().equals("ResourceNotFoundException"));
    assertThat(requests).noneMatch(Request.ReadPage.class::isInstance);
    assertRefreshesBetween(1, 9);

    // A table just created through another node must still be found.
    OneGroup.assertOk(group.calls.once("CreateTable", Session.creation("last")));
    OneGroup.assertOk(group.calls.once(node, "DescribeTable", described("last")));
  }

  /// A sustained flood causes only a bounded number of catalogue refreshes per second.
  @Test
  void sustainedFloodIsRateLimited() {
    group.start();
    ZonedNode node = settledFollower();
    group.region.whenReceived(this::note);
    int[] responses = new int[1];
    for (int client = 0; client < CLIENTS; client++) {
      flood(node, responses);
    }
    group.calls.sleep(OneGroup.SECOND);
    assertThat(responses[0]).isGreaterThan(3 * REFRESHES_PER_SECOND);
    assertRefreshesBetween(REFRESHES_PER_SECOND - 10, REFRESHES_PER_SECOND + 10);
  }

  private void assertRefreshesBetween(int min, int max) {
    assertThat(requests).filteredOn(Request.ReadUpdates.class::isInstance).hasSizeBetween(min, max);
    assertThat(requests)
        .filteredOn(request -> !(request instanceof Request.ReadUpdates))
        .hasSizeLessThanOrEqualTo(BACKGROUND_REQUESTS_MAX);
  }

  private void flood(ZonedNode node, int[] responses) {
    group.region.call(
        node,
        "DescribeTable",
        described("none"),
        _ -> {
          responses[0]++;
          flood(node, responses);
        });
  }
}
