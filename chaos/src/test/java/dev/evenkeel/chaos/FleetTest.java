package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs nine processes, three per zone, with a table of 30 partitions that are split under load.
/// One node is decommissioned and another joins, processes are killed at random, and a whole zone
/// is killed and restarted. With `-Dchaos.long=true`, the test runs until 200,000 operations have
/// been acknowledged and checked, and measures a longer fault-free baseline.
@Tag("chaos")
@Tag("deep")
class FleetTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final long ACKNOWLEDGED = LONG ? 200_000 : 0;
  private static final Duration BASELINE = Duration.ofSeconds(LONG ? 60 : 5);
  private static final int NODES = 9;
  private static final int KILLS = 3;
  private static final Duration HEALTHY_TIMEOUT = Duration.ofMinutes(3);

  private static final RegionSetup SETUP = RegionSetup.of(NODES, List.of("--partitions", "30"));
  private static final String TABLE = "{\"TableName\": \"" + Table.NAME + "\"}";

  @TempDir private Path directory;

  /// Which of the nine initial nodes are still members of the cluster.
  private final List<Integer> members = new ArrayList<>(IntStream.range(0, NODES).boxed().toList());

  @Test
  void nothingIsLostWhileNodesJoinAndLeave() throws Exception {
    RegionProcesses region = new RegionProcesses(directory, SETUP);
    Random random = new Random(Seed.choose());
    RegionRun.of(
        FleetTest.class,
        region,
        seed ->
            new SplittingLoad(
                seed,
                CheckedLoad.registers(seed),
                List.of(TABLE),
                Duration.ofMillis(LONG ? 500 : 2_000),
                LONG ? 100 : 25),
        faults -> {
          Await.sleep(BASELINE);
          double baseline = faults.counts().availability();
          awaitHealthy(region, faults);
          region.join(NODES + 1, 'c').awaitReady();
          removeLast(region);
          do {
            for (int i = 0; i < KILLS; i++) {
              int node = members.get(random.nextInt(members.size()));
              region.kill(node);
              Await.sleep(Duration.ofMillis(random.nextInt(4_000)));
              region.restart(node);
            }
            killZone(region, random);
            faults.awaitWrites();
          } while (faults.counts().checked() < ACKNOWLEDGED);
          awaitHealthy(region, faults);
          faults
              .counts()
              .report(
                  "requests answered without an error: %.4f %% without faults, %.4f %% in all",
                  baseline, faults.counts().availability());
        });
  }

  private void awaitHealthy(RegionProcesses region, RegionFaults faults) throws Exception {
    long startNanos = System.nanoTime();
    Await.until(
        HEALTHY_TIMEOUT,
        "a region that is sound",
        () -> members.stream().allMatch(node -> region.state(node).equals("sound")));
    faults.counts().report("sound after %d ms", (System.nanoTime() - startNanos) / 1_000_000);
  }

  /// Drains and decommissions the ninth node.
  private void removeLast(RegionProcesses region) throws Exception {
    int last = members.removeLast();
    String node = "{\"Node\":" + (last + 1) + "}";
    try (Connection connection = region.connect(0)) {
      assertThat(connection.call("DrainNode", node).isSuccess()).isTrue();
      // A drained node may still hold split parents, of which other nodes have made copies.
      Await.until(HEALTHY_TIMEOUT, "the end of the drain", () -> Fleet.isDrained(connection));
      // Ten processes share the machine, so shutdown may take longer than usual.
      region.node(last).terminate();
      assertThat(region.node(last).exitsWithin(HEALTHY_TIMEOUT)).isTrue();
      assertThat(region.node(last).exitCode()).isZero();
      assertThat(connection.call("DecommissionNode", node).isSuccess()).isTrue();
    }
  }

  private void killZone(RegionProcesses region, Random random) throws Exception {
    int zone = random.nextInt(RegionProcesses.ZONES);
    List<Integer> victims =
        members.stream().filter(node -> node % RegionProcesses.ZONES == zone).toList();
    victims.forEach(node -> region.node(node).killAsync());
    for (int node : victims) {
      region.kill(node);
    }
    Await.sleep(Duration.ofMillis(random.nextInt(10_000)));
    for (int node : victims) {
      region.launch(node);
    }
    for (int node : victims) {
      region.node(node).awaitReady();
    }
  }
}
