package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.workload.Session;
import org.jspecify.annotations.Nullable;

/// A fixture for scripted tests: a simulated cluster, usually of three nodes, with a
/// single-partition table.
final class OneGroup {
  static final long SECOND = 1_000_000_000;
  static final long GROUP = 2;

  final Simulator simulator;
  final ZonedRegion region;
  final ReplicasAgree agreement;
  final Calls calls;

  /// @param limitNanos the virtual time limit for each wait
  OneGroup(long limitNanos) {
    this(1, limitNanos);
  }

  OneGroup(long seed, long limitNanos) {
    this(seed, 3, limitNanos);
  }

  OneGroup(long seed, int nodes, long limitNanos) {
    this.simulator = new Simulator(seed).limitWaits(limitNanos);
    this.region = new ZonedRegion(simulator, nodes);
    this.agreement = new ReplicasAgree(region);
    this.calls = new Calls(region);
  }

  /// Starts the cluster with an empty table.
  void start() {
    region.start();
    simulator.await(region::serves);
    region.call("CreateTable", Session.creation(Session.TABLE), _ -> {});
    simulator.await(() -> leader() != null && agreement.isQuiescent());
  }

  /// Starts the cluster and writes an item with the given sort key.
  void start(int sort) {
    start();
    simulator.sleep(SECOND);
    region.nodes().forEach(node -> assertOk(put(node, sort)));
  }

  @Nullable ZonedNode leader() {
    return region.leader(GROUP);
  }

  ClientResponse put(ZonedNode node, int sort) {
    return calls.once(node, "PutItem", putRequest(sort));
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
    return calls.once(node, "GetItem", getRequest(sort));
  }

  /// Returns the body of a consistent GetItem request.
  static String getRequest(int sort) {
    return """
    {"TableName":"%s","ConsistentRead":true,"Key":{"pk":{"S":"a"},"sk":{"S":"%d"}}}\
    """
        .formatted(Session.TABLE, sort);
  }

  static void assertOk(ClientResponse response) {
    assertThat(response.kind()).as(response.toString()).isEqualTo(ClientResponse.Kind.OK);
  }
}
