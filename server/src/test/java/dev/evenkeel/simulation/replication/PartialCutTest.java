package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.QuorumHealth;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.invariant.OneLeaseHolder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that three nodes and a router stay available during partial network partitions. The
/// protocol runs with its production timeouts.
@ExtendWith(Silence.class)
@Tag("extended")
class PartialCutTest {
  private static final int ROUTER = 4;
  private static final int KEYS = 24;
  private static final long SETTLES = 10 * SECOND;
  private static final long MEASURED = 20 * SECOND;

  private static final String INDEXED =
      """
      {"TableName":"indexed","BillingMode":"PAY_PER_REQUEST",
       "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"S"},
                               {"AttributeName":"g","AttributeType":"S"}],
       "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}],
       "GlobalSecondaryIndexes":[{"IndexName":"byG","Projection":{"ProjectionType":"ALL"},
                                  "KeySchema":[{"AttributeName":"g","KeyType":"HASH"}]}]}\
      """;

  private final Calls calls =
      Calls.start(
          1,
          3,
          6,
          region -> {
            region.storage(new StorageOptions(Duration.ofSeconds(1), 3));
            region.addRouter();
          });
  private final ZonedRegion region = calls.region;
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());

  /// The increments sent and acknowledged. The arrays count the same per node, starting at
  /// [#measuredFrom].
  private int sent;

  private int acknowledged;
  private final int[] measured = new int[ROUTER + 1];
  private final int[] succeeded = new int[ROUTER + 1];
  private long measuredFrom = Long.MAX_VALUE;
  private boolean writes = true;

  PartialCutTest() {
    calls.create("counters");
    // Leadership is balanced only among nodes that have been up for a while.
    calls.sleep(6 * Options.DEFAULT.lease().toNanos());
    calls.simulator.afterEachStep(new OneLeaseHolder(region)::check);
    nodes.forEach(this::write);
  }

  /// Increments a counter through the node ten times per second, regardless of the responses.
  private void write(ZonedNode node) {
    if (!writes) {
      return;
    }
    int counts = calls.simulator.nowNanos() >= measuredFrom ? 1 : 0;
    measured[node.number()] += counts;
    String update =
        """
        {"TableName":"counters","Key":{"p":{"S":"%d"}},"UpdateExpression":"ADD n :one",
         "ExpressionAttributeValues":{":one":{"N":"1"}}}\
        """
            .formatted(sent++ / nodes.size() % KEYS);
    region.call(
        node,
        "UpdateItem",
        update,
        response -> {
          acknowledged += response.isOk() ? 1 : 0;
          succeeded[node.number()] += response.isOk() ? counts : 0;
        });
    calls.simulator.after(SECOND / 10, "increment", () -> write(node));
  }

  private void cut(int from, int to) {
    region.network().wire(from, to).cut(true);
  }

  private long led(int number) {
    return Objects.requireNonNull(nodes.get(number - 1).storage()).replicas().stream()
        .filter(StorageReplica::serves)
        .count();
  }

  private void assertWritesSucceed() {
    assertWritesSucceed(99);
  }

  /// @param firstNodePercent the share of writes through node 1 that must succeed
  private void assertWritesSucceed(int firstNodePercent) {
    measuredFrom = calls.simulator.nowNanos() + SETTLES;
    calls.sleep(SETTLES + MEASURED);
    writes = false;
    calls.sleep(6 * SECOND);
    for (int node = 1; node <= ROUTER; node++) {
      assertThat(100.0 * succeeded[node] / measured[node])
          .as("percentage of writes that succeeded through node %d", node)
          .isGreaterThanOrEqualTo(node == 1 ? firstNodePercent : 99);
    }
    Matcher counter = Pattern.compile("\"N\":\"(\\d+)\"").matcher(calls.items("counters"));
    int applied = counter.results().mapToInt(each -> Integer.parseInt(each.group(1))).sum();
    assertThat(applied).as("increments applied").isBetween(acknowledged, sent);
  }

  /// Sends each kind of request once through every process, without retries.
  private void assertAllKindsOfRequestsSucceed() {
    assertThat(calls.once(nodes.getLast(), "CreateTable", INDEXED)).matches(ClientResponse::isOk);
    calls.awaitActive("indexed");
    for (ZonedNode node : nodes) {
      String steps =
          """
          BatchWriteItem {"RequestItems":{"indexed":[{"PutRequest":{"Item":{"p":{"S":"a#"},"g":{"S":"a#"}}}},{"PutRequest":{"Item":{"p":{"S":"b#"},"g":{"S":"b#"}}}}]}}
          TransactWriteItems {"TransactItems":[{"Put":{"TableName":"indexed","Item":{"p":{"S":"c#"},"g":{"S":"c#"}}}},{"Put":{"TableName":"indexed","Item":{"p":{"S":"d#"},"g":{"S":"d#"}}}}]}
          TransactGetItems {"TransactItems":[{"Get":{"TableName":"indexed","Key":{"p":{"S":"a#"}}}},{"Get":{"TableName":"indexed","Key":{"p":{"S":"d#"}}}}]}
          Scan {"TableName":"indexed","ConsistentRead":true}\
          """;
      for (String step : steps.replace("#", "" + node.number()).lines().toList()) {
        String[] parts = step.split(" ", 2);
        assertThat(calls.once(node, parts[0], parts[1])).as(step).matches(ClientResponse::isOk);
      }
    }
    calls.sleep(2 * SECOND);
    for (ZonedNode node : nodes) {
      ClientResponse index =
          calls.once(node, "Scan", "{\"TableName\":\"indexed\",\"IndexName\":\"byG\"}");
      assertThat(index.body()).contains("\"Count\":16");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aRouterIsCutOffFromOneNode(int node) {
    assertThat(led(node)).isPositive();
    cut(ROUTER, node);
    cut(node, ROUTER);
    assertWritesSucceed();
    assertAllKindsOfRequestsSucceed();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void twoNodesAreCutInOneDirection(int node) {
    cut(node, node % 3 + 1);
    assertWritesSucceed();
    assertAllKindsOfRequestsSucceed();
  }

  @Test
  void twoNodesAreCutInBothDirections() {
    cut(1, 2);
    cut(2, 1);
    assertWritesSucceed();
    QuorumHealth quorumHealth =
        Objects.requireNonNull(nodes.getFirst().storage()).quorumHealth(region.zones());
    assertThat(quorumHealth.unavailable()).isEmpty();
    assertThat(quorumHealth.atRisk()).as("zones that must not be lost").containsOnlyKeys("a", "c");
    assertAllKindsOfRequestsSucceed();
  }

  @Test
  void aNodeReachesOnlyTheRouter() {
    for (int other = 2; other <= 3; other++) {
      cut(1, other);
      cut(other, 1);
    }
    assertWritesSucceed();
    assertAllKindsOfRequestsSucceed();
  }

  @Test
  void aNodeRestartsDuringACut() {
    cut(1, 2);
    cut(2, 1);
    calls.sleep(SETTLES);
    nodes.getFirst().machine().kill();
    assertWritesSucceed();
  }

  /// From 800 ms in each direction, the node's leases expire before they are renewed. From about 2
  /// s, its peers seem to have failed before it knows that its links are slow.
  @ParameterizedTest
  @CsvSource({"300,300", "850,850", "1100,1100", "2000,2000", "1000,2500"})
  void aNodeWithSlowLinksLeadsNothingUntilTheyRecover(int millisMin, int millisMax) {
    assertThat(led(1)).isPositive();
    long min = millisMin * Calls.MILLI;
    long max = millisMax * Calls.MILLI + 1;
    for (int other = 2; other <= ROUTER; other++) {
      region.network().wire(1, other).delay(min, max);
      region.network().wire(other, 1).delay(min, max);
    }
    // Detecting this takes the failure timeout, and then the resignation is slow too.
    calls.sleep(millisMax < 2_000 ? 0 : SETTLES);
    assertWritesSucceed(0);
    assertThat(led(1)).isZero();
    region.network().heal();
    calls.await(() -> led(1) > 0);
  }

  /// The burst keeps each link between nodes busy for over a second.
  @Test
  void aBurstOfLargeItemsDoesNotClogNarrowLinks() {
    calls.create("large");
    for (int from = 1; from < ROUTER; from++) {
      for (int to = 1; to < ROUTER; to++) {
        region.network().wire(from, to).bandwidth(100_000);
      }
    }
    for (int i = 0; i < 16; i++) {
      String put =
          """
          {"TableName":"large","Item":{"p":{"S":"%d"},"text":{"S":"%s"}}}\
          """
              .formatted(i, "x".repeat(30_000));
      region.call(nodes.getLast(), "PutItem", put, _ -> {});
    }
    assertWritesSucceed();
  }

  @Test
  void aNodeThatLosesPacketsLeadsNothingUntilTheLossEnds() {
    assertThat(led(1)).isPositive();
    for (int other = 2; other <= ROUTER; other++) {
      region.network().wire(1, other).packetLoss(0.1);
      region.network().wire(other, 1).packetLoss(0.1);
    }
    long from = calls.simulator.nowNanos() + SETTLES;
    long[] maxLed = new long[1];
    calls.simulator.afterEachStep(
        () -> maxLed[0] = calls.simulator.nowNanos() < from ? 0 : Math.max(maxLed[0], led(1)));
    // If one packet is lost several times in a row, TCP stalls the node's own requests for seconds.
    assertWritesSucceed(75);
    assertThat(maxLed[0]).as("groups that the node led during the cut").isZero();
    region.network().heal();
    calls.await(() -> led(1) > 0);
  }
}
