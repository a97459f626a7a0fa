package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.workload.ClientThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `evenkeel rollout` against three nodes and a router under load.
@Tag("chaos")
@Tag("deep")
@Tag("timed")
class RolloutTest {
  private static final int ROUTER = RegionProcesses.NODES;
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Executable CURRENT = Executable.CURRENT;

  /// Fails for the nodes that the file `unfit` lists.
  private static final String CHECK = "! grep -sx \"node $EVENKEEL_ROLLOUT_NODE\" unfit";

  /// Leaves a request for the test, which owns the processes, and waits until it is carried out.
  private static final String RESTART =
      "echo $EVENKEEL_ROLLOUT_URL $EVENKEEL_ROLLOUT_VERSION >next && mv next request"
          + " && while [ -e request ]; do sleep 0.1; done";

  @TempDir private Path directory;

  private final Map<String, Executable> builds = new ConcurrentHashMap<>();

  /// The node number and the version of each restart. The router counts as node 4.
  private final List<String> restarts = new CopyOnWriteArrayList<>();

  private final List<Process> processes = new ArrayList<>();
  private RegionProcesses region;

  @BeforeEach
  void createCluster() throws IOException {
    region = new RegionProcesses(directory, RegionSetup.plain(), 1);
  }

  /// The rollout is killed during the second restart, and paused during a later stage.
  @Test
  void aGoodBuildReplacesThePreviousReleaseWithoutAFailedRequest() throws Exception {
    builds.putAll(Map.of("old", Executable.previous(), "new", CURRENT));
    run(() -> {
      try (SdkLoad application = SdkLoad.startBehindLoadBalancer(region, directory)) {
        assertEnds(start("--dry-run"), 0, "stage 3 of 3: node 3 (zone c)", "Nothing was changed");
        Path unfit = Files.writeString(directory.resolve("unfit"), "node 3\n");
        assertEnds(start(), 1, "the check command for node 3");
        Files.delete(unfit);
        assertThat(restarts).isEmpty();

        Process first = start("--bake", "20s");
        Await.until(LIMIT, "the second restart", () -> restarts.size() == 2 || !first.isAlive());
        assertThat(first.isAlive()).as(output()).isTrue();
        first.destroyForcibly().waitFor();
        assertEnds(cli("status"), 0, "No process is running it", "restarting");
        assertEnds(start(), 1, "has not ended");

        Process resumed = cli("resume");
        Await.until(
            LIMIT, "the last stage", () -> restarts.contains("3 new") || !resumed.isAlive());
        assertEnds(cli("resume"), 1, "another process is running the rollout");
        assertEnds(cli("pause"), 0);
        assertEnds(resumed, 7, "the operator paused the rollout");
        assertEnds(cli("resume"), 0, "stage 3 passed", "The rollout of new is complete");

        assertThat(restarts).containsExactly("1 new", "2 new", "2 new", "3 new");
        application.stopWithoutErrors();
        assertThat(call("DescribeUpgrade"))
            .contains("\"clusterVersion\":" + build("old").version(), "\"rollbackPossible\":true");
      }
    });
  }

  /// The failing build comes last, because its errors raise an alarm.
  @Test
  void anAbortASlowBuildAndAFailingBuildAreRolledBack() throws Exception {
    builds.putAll(Map.of("old", CURRENT, "new", CURRENT));
    run(() -> {
      Process rollout = start("--bake", "10s", "--router", region.node(ROUTER).endpoint());
      Await.until(LIMIT, "the last stage", () -> restarts.contains("4 new") || !rollout.isAlive());
      assertEnds(cli("abort"), 0, "All processes run old again");
      assertEnds(rollout, 1, "rolled back to old: the operator aborted the rollout");
      assertThat(restarts)
          .containsExactly("1 new", "2 new", "3 new", "4 new", "4 old", "3 old", "2 old", "1 old");
      assertRolledBack(BadBuild.TEN_TIMES_SLOWER, "latency of");
      assertRolledBack(BadBuild.FAILS_WRITES, "failed (");
    });
  }

  private void assertRolledBack(BadBuild build, String reason) throws Exception {
    builds.put("new", build.compile(directory));
    awaitCleanup();
    awaitEndpoints();
    restarts.clear();
    drainOutput();
    assertEnds(start("--bake", "40s"), 1, "rolled back to old: ", reason);
    assertThat(restarts).containsExactly("1 new", "1 old");
  }

  /// The nodes have different ports, which they announce again after a restart.
  private void awaitEndpoints() throws Exception {
    Await.until(
        LIMIT,
        "the endpoints are known",
        () -> call("DescribeCanaries").split("\"url\"", -1).length > 4);
  }

  private void awaitCleanup() throws Exception {
    Await.until(
        LIMIT,
        "the rollout's table is gone",
        () -> !call("ListTables").contains("evenkeel-rollout"));
  }

  private void drainOutput() throws IOException {
    output().lines().forEach(line -> System.out.println("chaos: " + line));
    Files.deleteIfExists(directory.resolve("output"));
  }

  private void run(ClientThreads.Step scenario) throws Exception {
    IntStream.range(0, RegionProcesses.NODES).forEach(node -> region.install(node, build("old")));
    region.install(ROUTER, CURRENT);
    ClientThreads operator = new ClientThreads(Duration.ofMillis(50));
    RegionRun.of(
        RolloutTest.class,
        region,
        seed -> CheckedLoad.registers(seed, Duration.ofMillis(150)),
        _ -> {
          operator.repeat("restarts", this::restartIfRequested);
          try {
            Await.until(LIMIT, "a healthy cluster", () -> region.state(ROUTER).equals("sound"));
            awaitEndpoints();
            scenario.run();
          } finally {
            processes.forEach(Process::destroyForcibly);
            operator.stop();
            drainOutput();
          }
          awaitCleanup();
        });
  }

  private void restartIfRequested() throws Exception {
    Path request = directory.resolve("request");
    if (!Files.exists(request)) {
      return;
    }
    String[] words = Files.readString(request).strip().split(" ", 2);
    int process =
        IntStream.range(0, region.processes())
            .filter(each -> region.node(each).endpoint().equals(words[0]))
            .findFirst()
            .orElseThrow();
    restarts.add((process + 1) + " " + words[1]);
    region.node(process).terminate();
    assertThat(region.node(process).exitsWithin(LIMIT)).isTrue();
    region.kill(process);
    region.install(process, build(words[1]));
    region.launch(process);
    Files.delete(request);
  }

  private Executable build(String version) {
    return Objects.requireNonNull(builds.get(version));
  }

  private String call(String operation) throws IOException {
    try (Connection connection = region.connect(ROUTER)) {
      return connection.call(operation, "{}").body();
    }
  }

  private Process start(String... more) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--from",
                "old",
                "--to",
                "new",
                "--check",
                CHECK,
                "--restart",
                RESTART,
                "--timeout",
                "2m",
                "--endpoint",
                region.node(ROUTER).endpoint()));
    arguments.addAll(List.of(more));
    return cli(arguments.toArray(String[]::new));
  }

  private Process cli(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("rollout"));
    command.addAll(List.of(arguments));
    processes.add(CURRENT.start(directory, command));
    return processes.getLast();
  }

  private String output() throws IOException {
    Path output = directory.resolve("output");
    return Files.exists(output) ? Files.readString(output) : "";
  }

  private void assertEnds(Process process, int status, String... texts) throws Exception {
    assertThat(process.waitFor(LIMIT)).as("the command ends").isTrue();
    assertThat(process.exitValue()).as(output()).isEqualTo(status);
    for (String text : texts) {
      assertThat(output()).contains(text);
    }
  }
}
