package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.workload.ClientThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Measures the errors that an application sees on four secure nodes from `evenkeel init`, and
/// prints the table in `docs/reference/performance.md`. One [SdkLoad] connects through the
/// generated HAProxy configuration, and another directly to node 1.
@Tag("chaos")
@Tag("timed")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SdkAvailabilityTest {
  private static final int NODES = 4;
  private static final Duration PERIOD = Duration.ofMillis(100);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /// How long the applications run before and after the faults of a scenario, and between stalls.
  private static final Duration CALM = Duration.ofSeconds(4);

  private static final Duration WARM_UP_STEP = Duration.ofSeconds(7);
  private static final int KILLS = 3;

  /// Longer than an election, so that the other nodes take over.
  private static final Duration ABSENCE = Duration.ofSeconds(5);

  private static final Duration STALL = Duration.ofMillis(3_500);
  private static final int LOOPS_PER_CORE = 8;
  private static final Duration BUSY = Duration.ofSeconds(30);

  private final Lifecycle lifecycle = new Lifecycle();
  private final List<String> rows = new ArrayList<>();
  private SecureCluster cluster;
  private LoadBalancer balancer;

  /// What the two applications saw in one scenario.
  private record Results(SdkLoad.Result balanced, SdkLoad.Result direct) {}

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    int port = ServerProcess.freePort();
    cluster = lifecycle.add(SecureCluster.withLoadBalancer(directory, NODES, port));
    balancer = lifecycle.add(LoadBalancer.start(cluster.directory(), ProcessNetwork.LOCAL, port));
    cluster.install(Executable.SHIPPED);
    cluster.configure("memory=1GB");
    cluster.start();
    cluster.client(0).call("CreateTable", Table.named(SdkLoad.TABLE).json().getBytes(UTF_8));
    cluster.awaitActive(SdkLoad.TABLE);
    warmUp();
  }

  /// The first calls of a new JVM are slow, so at the full rate each would open another TLS
  /// connection. An application that has been running does not begin a fault with that backlog.
  private void warmUp() throws Exception {
    awaitHealthy();
    for (int slower : List.of(10, 3, 1)) {
      try (SdkLoad load =
          SdkLoad.start(cluster.sdk(balancer.port()), PERIOD.multipliedBy(slower))) {
        Await.sleep(WARM_UP_STEP);
        System.out.println("warm-up: " + load.stop());
      }
    }
  }

  @AfterAll
  void printTable() {
    try (lifecycle) {
      System.out.println(
          "chaos: | Scenario | Failed calls through HAProxy | Retries | Slowest call | Failed calls to node 1 | Retries | Slowest call |");
      rows.forEach(row -> System.out.println("chaos: " + row));
    }
  }

  /// Follows "Restart a cluster" in `docs/operate/clusters.md`.
  @Test
  @Order(1)
  void aRollingRestartFailsNoCall() throws Exception {
    Results results =
        measure(
            "Rolling restart",
            () -> {
              for (int node = 0; node < NODES; node++) {
                String number = Integer.toString(node + 1);
                Await.until(
                    LIMIT,
                    "node " + number + " is safe to stop",
                    () -> cluster.attempt("safe-to-stop", number).status() == 0);
                cluster.stop(node);
                restart(node);
              }
            });
    assertThat(results.balanced().errors()).isEmpty();
  }

  @Test
  @Order(2)
  void aKilledLeaderFailsNoCall() throws Exception {
    Results results =
        measure(
            "A leader is killed, " + KILLS + " times",
            () -> {
              for (int i = 0; i < KILLS; i++) {
                int leader = leader(i);
                System.out.println("killing node " + (leader + 1));
                cluster.kill(leader);
                Await.sleep(ABSENCE);
                restart(leader);
              }
            });
    assertThat(results.balanced().errors()).isEmpty();
  }

  /// Nodes 2 and 3 are alone in their zones, so without them no partition has a quorum. Nodes 1 and
  /// 4 share a zone, so the other two stalls each stop some of the partitions.
  @Test
  @Order(3)
  void twoStalledNodesFailNoCall() throws Exception {
    Results results =
        measure(
            "Two nodes stall for 3.5 s, 3 times",
            () -> {
              stall(1, 2);
              Await.sleep(CALM);
              stall(0, 1);
              Await.sleep(CALM);
              stall(2, 3);
            });
    assertThat(results.balanced().errors()).isEmpty();
  }

  @Test
  @Order(4)
  void busyLoopsFailNoMoreCallsThanWithoutTheLoadBalancer() throws Exception {
    Results results = measure("Eight busy loops per core for 30 s", SdkAvailabilityTest::spin);
    assertThat(results.balanced().errors())
        .hasSizeLessThanOrEqualTo(results.direct().errors().size());
  }

  /// Each scenario has new clients, because earlier errors use up the SDK's retry quota.
  private Results measure(String scenario, ClientThreads.Step faults) throws Exception {
    awaitHealthy();
    Phases phases = new Phases(scenario);
    int logged = balancer.log().length();
    try (SdkLoad balanced = SdkLoad.start(cluster.sdk(balancer.port()), PERIOD);
        SdkLoad direct = SdkLoad.start(cluster.sdk(cluster.port(0)), PERIOD)) {
      Await.sleep(CALM);
      faults.run();
      Await.sleep(CALM);
      Results results = new Results(balanced.stop(), direct.stop());
      rows.add(
          "| %s | %s | %s |"
              .formatted(scenario, cells(results.balanced()), cells(results.direct())));
      System.out.print(balancer.log().substring(logged));
      phases.end("faults");
      return results;
    }
  }

  private static String cells(SdkLoad.Result result) {
    return String.format(
        Locale.ROOT,
        "%,d of %,d | %,d | %.1f s",
        result.errors().size(),
        result.calls(),
        result.retries(),
        result.slowest().toMillis() / 1000.0);
  }

  private void restart(int node) throws Exception {
    cluster.launch(node);
    cluster.awaitReady();
    awaitHealthy();
  }

  private void awaitHealthy() throws Exception {
    cluster.run("status", "--wait", "--timeout", Long.toString(LIMIT.toSeconds()));
  }

  /// Returns the node that leads the table's partition with this index.
  private int leader(int partition) throws Exception {
    String listed = cluster.run("partitions", SdkLoad.TABLE, "--json");
    List<?> partitions =
        (List<?>) Objects.requireNonNull(Json.strings("{\"all\":" + listed + "}").get("all"));
    return Integer.parseInt(String.valueOf(Json.at(partitions.get(partition), "leader"))) - 1;
  }

  private void stall(int first, int second) throws Exception {
    try {
      cluster.pause(first, true);
      cluster.pause(second, true);
      Await.sleep(STALL);
    } finally {
      cluster.pause(first, false);
      cluster.pause(second, false);
    }
  }

  /// `timeout` ends each loop, even if the test's process is killed.
  private static void spin() throws Exception {
    List<Process> loops = new ArrayList<>();
    for (int i = 0; i < LOOPS_PER_CORE * Runtime.getRuntime().availableProcessors(); i++) {
      loops.add(
          new ProcessBuilder(
                  "timeout", Long.toString(BUSY.toSeconds()), "sh", "-c", "while :; do :; done")
              .start());
    }
    for (Process loop : loops) {
      assertThat(loop.waitFor()).as("the exit status of a loop that timed out").isEqualTo(124);
    }
  }
}
