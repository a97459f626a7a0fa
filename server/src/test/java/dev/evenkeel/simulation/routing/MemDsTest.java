package dev.evenkeel.simulation.routing;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.memds.MemDs;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.routing.Directory;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the MemDS servers, which hold the partition map, and a router that queries them.
@ExtendWith(Silence.class)
@Tag("extended")
class MemDsTest {
  private static final int PARTITIONS = 5;
  private static final String KEY =
      "{\"TableName\":\"tab\",\"Key\":{\"pk\":{\"S\":\"a\"},\"sk\":{\"S\":\"b\"}}";

  private final Simulator simulator = new Simulator(7);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);
  private final ZonedNode router = region.addRouter();

  @BeforeEach
  void start() {
    region.partitions(PARTITIONS);
    region.start();
    simulator.await(region::serves);
    assertThat(call("CreateTable", Session.creation("tab")).isOk()).isTrue();
    simulator.await(
        () -> call("DescribeTable", "{\"TableName\":\"tab\"}").body().contains("ACTIVE"));
    simulator.await(() ->
        servers().stream()
            .allMatch(each -> map(each).all().equals(map(servers().getFirst()).all())));
  }

  private ClientResponse call(String operation, String body) {
    ClientResponse[] response = new ClientResponse[1];
    region.call(router, operation, body, each -> response[0] = each);
    simulator.await(() -> response[0] != null);
    return response[0];
  }

  private List<ZonedNode> servers() {
    return region.nodes().stream().filter(node -> node != router).toList();
  }

  private static StorageNode storage(ZonedNode node) {
    return Objects.requireNonNull(node.storage());
  }

  private static Directory map(ZonedNode node) {
    return Objects.requireNonNull(storage(node).routes().directory());
  }

  /// Returns the route of one of the table's partitions.
  private Route anyRoute() {
    return map(servers().getFirst()).all().stream()
        .filter(route -> route.partition().table() != route.group())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void everyServerKnowsEveryPartitionAndTheRouterWhatItHasUsed() {
    Set<Long> tables = new HashSet<>();
    map(servers().getFirst()).all().forEach(route -> tables.add(route.partition().table()));
    assertThat(map(servers().getFirst()).all()).hasSizeGreaterThan(PARTITIONS);
    assertThat(tables).hasSizeGreaterThan(1);
    StorageNode requester = storage(router);
    assertThat(requester.routes().directory()).isNull();
    requester.routes().forgetAll();
    assertThat(call("GetItem", KEY + ",\"ConsistentRead\":true}").isOk()).isTrue();
    assertThat(requester.routes().all()).isNotEmpty().hasSizeLessThan(PARTITIONS);
  }

  /// Corrupts one server's map with a missing partition, and with a wrong leader at a generation
  /// higher than any real one.
  @Test
  void hashComparisonRepairsACorruptedServer() {
    Directory corrupted = map(servers().getLast());
    Route right = anyRoute();
    long other =
        right.configuration().members().stream()
            .filter(member -> member.node() != right.leader())
            .findFirst()
            .orElseThrow()
            .node();
    corrupted.learn(
        new Route(right.partition(), other, right.generation() + 1_000, right.configuration()));
    Route missing =
        corrupted.all().stream()
            .filter(route -> route.group() != right.group())
            .findFirst()
            .orElseThrow();
    corrupted.forget(missing.group());
    assertThat(corrupted.find(right.group())).isNotEqualTo(right);
    long startNanos = simulator.nowNanos();
    simulator.await(() ->
        right.equals(corrupted.find(right.group()))
            && missing.equals(corrupted.find(missing.group())));
    assertThat(simulator.nowNanos() - startNanos)
        .isLessThanOrEqualTo(2 * MemDs.COMPARE_INTERVAL.toNanos() + SECOND);
    // The error must not have spread to the other servers.
    servers().forEach(each -> assertThat(map(each).find(right.group())).isEqualTo(right));
  }

  @Test
  void cacheMissCostsTheSameAsAHit() {
    List<NodeMessage> received = new ArrayList<>();
    region.whenReceived(message -> {
      received.add(message);
      return message;
    });
    int reads = 20;

    for (int i = 0; i < reads; i++) {
      storage(router).routes().forgetAll();
      assertThat(call("GetItem", KEY + ",\"ConsistentRead\":" + (i % 2 == 0) + "}").isOk())
          .isTrue();
    }

    long group = groupOfKey();
    assertThat(
            received.stream()
                .flatMap(message ->
                    message instanceof RoutingMessage.GetRoutes(var queries)
                        ? queries.stream()
                        : Stream.empty()))
        .filteredOn(query -> query.group() == group)
        .hasSize(reads);
    assertThat(received)
        .filteredOn(message ->
            message instanceof ReplicaMessage.ReplicaRequest(var request)
                && request.group() == group
                && request.consistent())
        .as("straight to the leader")
        .hasSize(reads / 2);
  }

  @Test
  void requestsSucceedWhenRouteQueriesGetNoResponse() {
    region.whenReceived(message ->
        message instanceof RoutingMessage.GetRoutes ? new PlacementMessage.HasReplica(0) : message);
    storage(router).routes().forgetAll();
    for (int i = 0; i < 20; i++) {
      storage(router).routes().forgetAll();
      assertThat(
              call(
                      "PutItem",
                      "{\"TableName\":\"tab\",\"Item\":{\"pk\":{\"S\":\""
                          + i
                          + "\"},\"sk\":{\"S\":\"b\"}}}")
                  .isOk())
          .isTrue();
    }
  }

  /// Leaders republish their routes periodically, which makes up for a lost update.
  @Test
  void periodicPublishingReplacesALostUpdate() {
    Route right = anyRoute();
    servers().forEach(each -> map(each).forget(right.group()));
    servers().forEach(each -> storage(each).routes().forgetAll());
    simulator.await(
        () -> servers().stream().allMatch(each -> right.equals(map(each).find(right.group()))));
  }

  /// Returns the group that holds [#KEY], which is the table's only group in the router's cache.
  private long groupOfKey() {
    return storage(router).routes().all().stream()
        .filter(route -> route.partition().table() != route.group())
        .filter(route -> route.group() < 1L << 62)
        .findFirst()
        .orElseThrow()
        .group();
  }

  /// The nearest replica is tried first. Without a hedged read, the router would wait until that
  /// node's lease expires.
  @Test
  void anEventualReadDoesNotWaitForANodeThatHangs() {
    for (int i = 0; i < 100; i++) {
      assertThat(call("GetItem", KEY + "}").isOk()).isTrue();
    }
    long first =
        new RegionReplicas(new LocalNodes(List.of(storage(router))))
            .nodes(groupOfKey(), false)
            .getFirst();
    region.network().isolate(NodeIdentity.node(first));
    long startNanos = simulator.nowNanos();
    assertThat(call("GetItem", KEY + "}").isOk()).isTrue();
    assertThat(simulator.nowNanos() - startNanos).isLessThan(ZonedRegion.leaseNanos() / 4);
  }
}
