package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.time.Duration;

/// A fourth node joins a three-node cluster under load and takes over the replicas of the third,
/// which is then decommissioned. No other fault of [RegionFaults] can follow.
final class NodeReplacement {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private NodeReplacement() {}

  static void run(RegionFaults faults) throws Exception {
    RegionProcesses region = faults.region();
    faults.awaitFullyReplicated();
    try (ServerProcess fourth = region.join(4, 'c')) {
      fourth.awaitReady();
      try (Connection connection = region.connect(1)) {
        replace(region, connection, faults);
      }
      // After a restart, node 2 knows about the fourth node only through its peers.
      region.stopGracefully(1);
      region.restart(1);
      Await.until(TIMEOUT, "node 2 is back", () -> region.peers(1).size() == 2);
      faults.awaitWrites();
    }
    assertZoneCannotChange(region);
    region.join(4, 'c').awaitReady();
  }

  /// Checks that the fourth node, which joined in zone c, cannot restart in another zone.
  private static void assertZoneCannotChange(RegionProcesses region) throws Exception {
    try (ServerProcess fourth = region.join(4, 'b')) {
      assertThat(fourth.exitsWithin(TIMEOUT)).as("the node is rejected").isTrue();
      assertThat(fourth.errors()).contains("node 4 is registered in zone c");
    }
  }

  private static void replace(RegionProcesses region, Connection connection, RegionFaults faults)
      throws Exception {
    Await.until(TIMEOUT, "four nodes", () -> Fleet.of(connection, 4, "state").equals("here"));
    Await.until(
        TIMEOUT,
        "replicas that come by themselves",
        () -> !Fleet.of(connection, 4, "replicas").equals("0"));
    assertThat(connection.call("DecommissionNode", "{\"Node\":3}").isSuccess()).isFalse();
    long failed = failed(faults);
    faults.counts().report("before the drain: %s", faults.counts());
    assertThat(connection.call("DrainNode", "{\"Node\":3}").isSuccess()).isTrue();
    // A drained node may still hold split parents, of which other nodes have made copies.
    Await.until(TIMEOUT, "the end of the drain", () -> Fleet.isDrained(connection));
    faults.awaitWrites();
    assertThat(failed(faults))
        .as("failed requests after the drain: %s", faults.counts())
        .isEqualTo(failed);
    region.stopGracefully(2);
    assertThat(connection.call("DecommissionNode", "{\"Node\":3}").isSuccess()).isTrue();
    assertThat(Fleet.of(connection, 3, "state")).isEmpty();
    assertThat(Fleet.of(connection, 4, "replicas")).isNotEqualTo("0");
  }

  private static long failed(RegionFaults faults) {
    return faults.counts().errors.get() + faults.counts().broken.get();
  }
}
