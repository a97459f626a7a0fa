package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests partial network partitions among three nodes and a router, each in its own network
/// namespace. Skipped if this process is not allowed to create namespaces.
@Tag("chaos")
@Tag("timed")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PartialCutTest {
  private static final int ROUTER = RegionProcesses.NODES;
  private static final Duration SETTLES = Duration.ofSeconds(10);
  private static final Duration MEASURED = Duration.ofSeconds(20);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final String CREATION = NewTable.of(SteadyWrites.TABLE, "p:S").json();

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private SplitNetwork network;
  private RegionProcesses region;
  private List<ServerProcess> processes;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    network = SplitNetwork.open(ROUTER + 1);
    open.push(network);
    region =
        new RegionProcesses(
            directory,
            RegionSetup.plain().in(network.networks().subList(0, ROUTER)).withEach(partitions()));
    open.push(region);
    region.start();
    ServerProcess router = region.launchRouter(network.networks().get(ROUTER));
    open.push(router);
    router.awaitReady();
    processes = List.of(region.node(0), region.node(1), region.node(2), router);
    try (Connection connection = region.node(0).connect()) {
      assertThat(connection.call("CreateTable", CREATION).isSuccess()).isTrue();
    }
  }

  private static List<String> partitions() {
    return List.of("--partitions", "9");
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @BeforeEach
  void heal() throws Exception {
    network.heal();
    Await.until(
        LIMIT,
        "direct connections, and leaders on every node",
        () -> isConnectedDirectly() && region.leads(0) && region.leads(1) && region.leads(2));
  }

  private boolean isConnectedDirectly() throws IOException {
    for (ServerProcess process : processes) {
      if (!process.get("/metrics", LIMIT).body().matches("(?s).*rpc_peers_away\\S* 0\\.0.*")) {
        return false;
      }
    }
    return true;
  }

  private int status(int process, String path) throws IOException {
    return processes.get(process).get(path, LIMIT).status();
  }

  private void assertWritesSucceed(String fault, List<ServerProcess> through) throws Exception {
    SteadyWrites.run(through, SETTLES);
    List<Double> percentages = SteadyWrites.run(through, MEASURED);
    System.out.println(fault + ": percentage of writes that succeeded, by process " + percentages);
    assertThat(percentages).as(fault).allMatch(percentage -> percentage >= 99);
    for (ServerProcess process : through) {
      assertThat(process.get("/health/ready", LIMIT).status()).isEqualTo(200);
    }
  }

  @Test
  void aRouterIsCutOffFromOneNode() throws Exception {
    network.cut(ROUTER, 0);
    network.cut(0, ROUTER);
    assertWritesSucceed("router cut off from node 1", processes);
  }

  @Test
  void twoNodesAreCutInOneDirection() throws Exception {
    network.cut(0, 1);
    assertWritesSucceed("node 1 to node 2 cut", processes);
  }

  @Test
  void twoNodesAreCutInBothDirections() throws Exception {
    network.cut(1, 2);
    network.cut(2, 1);
    assertWritesSucceed("nodes 2 and 3 cut", processes);
  }

  @Test
  void aNodeThatLosesPacketsLeadsNothing() throws Exception {
    network.losePackets(0, 10);
    assertWritesSucceed("node 1 loses 10 % of its packets", processes);
    Map<?, ?> status = Objects.requireNonNull(region.status(0));
    assertThat((List<?>) status.get("leading")).isEmpty();
  }

  @Test
  void anIsolatedNodeIsLiveAndNotReady() throws Exception {
    for (int other = 1; other <= ROUTER; other++) {
      network.cut(0, other);
      network.cut(other, 0);
    }
    assertWritesSucceed("node 1 isolated", processes.subList(1, processes.size()));
    assertThat(status(0, "/health/ready")).isEqualTo(503);
    assertThat(status(0, "/health/live")).isEqualTo(200);
    assertThat(status(0, "/health")).isEqualTo(200);
  }
}
