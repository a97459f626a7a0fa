package dev.evenkeel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.workload.Session;
import org.jspecify.annotations.Nullable;

/// A fixture for scripted tests: a simulated cluster, usually of three nodes, with a
/// single-partition table.
public final class OneGroup {
  public static final long SECOND = 1_000_000_000;
  public static final long GROUP = 2;

  public final Simulator simulator;
  public final ZonedRegion region;
  public final ReplicasAgree agreement;
  public final Calls calls;

  /// @param limitNanos the virtual time limit for each wait
  public OneGroup(long limitNanos) {
    this(1, limitNanos);
  }

  public OneGroup(long seed, long limitNanos) {
    this(seed, 3, limitNanos);
  }

  public OneGroup(long seed, int nodes, long limitNanos) {
    this.simulator = new Simulator(seed).limitWaits(limitNanos);
    this.region = new ZonedRegion(simulator, nodes);
    this.agreement = new ReplicasAgree(region);
    this.calls = new Calls(region);
  }

  /// Starts the cluster with an empty table.
  public void start() {
    region.start();
    simulator.await(region::serves);
    region.call("CreateTable", Session.creation(Session.TABLE), _ -> {});
    simulator.await(() -> leader() != null && agreement.isQuiescent());
  }

  /// Starts the cluster and writes an item with the given sort key.
  public void start(int sort) {
    start();
    simulator.sleep(SECOND);
    region.nodes().forEach(node -> assertOk(put(node, sort)));
  }

  public @Nullable ZonedNode leader() {
    return region.leader(GROUP);
  }

  public ClientResponse put(ZonedNode node, int sort) {
    return calls.once(node, "PutItem", putRequest(sort));
  }

  /// Returns the body of a PutItem request for the given sort key.
  public static String putRequest(int sort) {
    return """
    {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"%d"}}}\
    """
        .formatted(Session.TABLE, sort);
  }

  /// Reads an item consistently through the given node.
  public ClientResponse get(ZonedNode node, int sort) {
    return calls.once(node, "GetItem", getRequest(sort));
  }

  /// Returns the body of a consistent GetItem request.
  public static String getRequest(int sort) {
    return """
    {"TableName":"%s","ConsistentRead":true,"Key":{"pk":{"S":"a"},"sk":{"S":"%d"}}}\
    """
        .formatted(Session.TABLE, sort);
  }

  public static void assertOk(ClientResponse response) {
    assertThat(response.kind()).as(response.toString()).isEqualTo(ClientResponse.Kind.OK);
  }
}
