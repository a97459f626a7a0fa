package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// Checks `evenkeel upgrade` against a cluster whose processes run two different builds.
record Finalization(RegionProcesses region, Executable previous, Executable current) {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /// Checks that every upgraded process reports the right versions, and that it rejects a
  /// finalization if another process is older.
  void assertNotFinalized() throws Exception {
    List<String> versions =
        processes().mapToObj(each -> "" + region.executable(each).version()).toList();
    for (int process : processes().filter(this::isUpgraded).toArray()) {
      try (RetryingClient client = new RetryingClient(region, process)) {
        Await.until(
            LIMIT,
            "process " + (process + 1) + " reports the versions " + versions,
            () -> versions(client.call("DescribeUpgrade", "{}")).equals(versions));
        if (!processes().allMatch(this::isUpgraded)) {
          Response response = client.send("FinalizeUpgrade", "{}");
          assertThat(response.isError("ValidationException")).as("%s", response).isTrue();
          assertThat(response.body()).contains("supports only version " + previous.version());
        }
        assertVersion(client.call("DescribeUpgrade", "{}"), previous);
      }
    }
  }

  /// Checks that the command fails with the reason, and that a rollback remains possible.
  void assertRejected(String reason) throws Exception {
    Executable.Result result = upgrade("finalize");
    assertThat(result.status()).as(result.output()).isOne();
    assertThat(result.output()).contains(reason);
    assertVersion(describe(0), previous);
  }

  /// Finalizes the upgrade after a dry run, which must change nothing.
  void complete() throws Exception {
    assertThat(upgrade("finalize", "--dry-run").status()).isZero();
    assertVersion(describe(0), previous);
    assertThat(upgrade("finalize").status()).isZero();
    assertVersion(Json.strings(upgrade("status", "--json").output()), current);
    for (int process : processes().toArray()) {
      assertVersion(describe(process), current);
    }
  }

  /// Checks that the previous release exits on a stopped node's directory without changing it.
  void assertPreviousRejectsDirectory(int node) throws Exception {
    Path directory = region.directory(node);
    Map<String, String> before = DirectoryDigest.of(directory);
    region.install(node, previous);
    try (ServerProcess server = region.launch(node)) {
      assertThat(server.exitsWithin(LIMIT)).as("%s exits: %s", previous, server.errors()).isTrue();
      report(previous + " on a finalized directory", server.errors());
      assertThat(server.exitCode()).isNotZero();
      assertThat(server.errors()).hasLineCount(1).contains("format " + current.version());
    }
    assertThat(DirectoryDigest.of(directory)).isEqualTo(before);
  }

  /// Starts a router of the previous release, without waiting for it.
  ServerProcess launchPreviousRouter(Path directory) throws Exception {
    return ServerProcess.launch(
        previous,
        ProcessNetwork.LOCAL,
        directory,
        ServerProcess.freePort(),
        region.routerArguments(),
        Map.of());
  }

  /// Checks that a router of the previous release exits because of the cluster version.
  void assertExits(ServerProcess router) throws Exception {
    assertThat(router.exitsWithin(LIMIT)).as("the router exits: %s", router.errors()).isTrue();
    String reason = router.errors().lines().toList().getLast();
    report("a router of " + previous, reason);
    assertThat(router.exitCode()).isNotZero();
    assertThat(reason).contains("cluster version " + current.version());
  }

  private void assertVersion(Map<?, ?> status, Executable expected) {
    assertThat(status.get("clusterVersion")).as("%s", status).isEqualTo("" + expected.version());
    assertThat(status.get("rollbackPossible"))
        .as("%s", status)
        .isEqualTo("" + expected.equals(previous));
  }

  private Map<?, ?> describe(int process) {
    try (RetryingClient client = new RetryingClient(region, process)) {
      return client.call("DescribeUpgrade", "{}");
    }
  }

  /// Returns the versions of the reachable nodes and then of the routers.
  private static List<String> versions(Map<?, ?> status) {
    return ((List<?>) Objects.requireNonNull(status.get("nodes")))
        .stream()
            .filter(node -> "true".equals(Json.at(node, "reachable")))
            .map(node -> String.valueOf(Json.at(node, "version")))
            .toList();
  }

  /// Runs a subcommand of `evenkeel upgrade` against the first node.
  private Executable.Result upgrade(String... arguments) throws Exception {
    String command = "upgrade " + String.join(" ", arguments);
    Executable.Result result =
        current.run(Map.of(), (command + " --endpoint " + region.node(0).endpoint()).split(" "));
    report(command, result.output());
    return result;
  }

  private IntStream processes() {
    return IntStream.range(0, region.processes());
  }

  private boolean isUpgraded(int process) {
    return region.executable(process).equals(current);
  }

  private static void report(String source, String output) {
    System.out.println("chaos: " + source + ": " + output.strip());
  }
}
