package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.workload.Session;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A fixture for scripted tests: a simulated cluster, usually of three nodes, with a
/// single-partition table.
final class OneGroup {
  static final long SECOND = 1_000_000_000;
  static final long GROUP = 2;

  final Simulator simulator;
  final ZonedRegion region;
  final ReplicasAgree agreement;
  private final long limitNanos;

  /// @param limitNanos the virtual time limit for each wait
  OneGroup(long limitNanos) {
    this(1, limitNanos);
  }

  OneGroup(long seed, long limitNanos) {
    this(seed, 3, limitNanos);
  }

  OneGroup(long seed, int nodes, long limitNanos) {
    this.simulator = new Simulator(seed);
    this.region = new ZonedRegion(simulator, nodes);
    this.agreement = new ReplicasAgree(region);
    this.limitNanos = limitNanos;
  }

  /// Starts the cluster with an empty table.
  void start() {
    region.start();
    await(region::serves);
    region.call("CreateTable", Session.creation(Session.TABLE), _ -> {});
    await(() -> leader() != null && agreement.isQuiescent());
  }

  /// Starts the cluster and writes an item with the given sort key.
  void start(int sort) {
    start();
    advance(SECOND);
    region.nodes().forEach(node -> assertOk(put(node, sort)));
  }

  void await(BooleanSupplier condition) {
    simulator.runUntil(condition, limitNanos);
  }

  void advance(long nanos) {
    long end = simulator.nowNanos() + nanos;
    await(() -> simulator.nowNanos() >= end);
  }

  @Nullable ZonedNode leader() {
    return region.leader(GROUP);
  }

  ClientResponse put(ZonedNode node, int sort) {
    return call(node, "PutItem", putRequest(sort));
  }

  /// Returns the body of a PutItem request for the given sort key.
  static String putRequest(int sort) {
    return """
    {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"%d"}}}\
    """
        .formatted(Session.TABLE, sort);
  }

  /// Reads an item consistently through the given node.
  ClientResponse get(ZonedNode node, int sort) {
    return call(node, "GetItem", getRequest(sort));
  }

  /// Returns the body of a consistent GetItem request.
  static String getRequest(int sort) {
    return """
    {"TableName":"%s","ConsistentRead":true,"Key":{"pk":{"S":"a"},"sk":{"S":"%d"}}}\
    """
        .formatted(Session.TABLE, sort);
  }

  ClientResponse call(ZonedNode node, String operation, String body) {
    return awaitResponse(reply -> region.call(node, operation, body, reply));
  }

  /// Calls an operation on a random node.
  ClientResponse call(String operation, String body) {
    return awaitResponse(reply -> region.call(operation, body, reply));
  }

  private ClientResponse awaitResponse(Consumer<Consumer<ClientResponse>> request) {
    ClientResponse[] responses = new ClientResponse[1];
    request.accept(response -> responses[0] = response);
    await(() -> responses[0] != null);
    return responses[0];
  }

  static void assertOk(ClientResponse response) {
    assertThat(response.kind()).as(response.toString()).isEqualTo(ClientResponse.Kind.OK);
  }
}
