package dev.evenkeel.chaos;

import static dev.evenkeel.chaos.Executable.CURRENT;
import static dev.evenkeel.chaos.Machines.assertServes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a router carries neither members nor access keys from one cluster into another.
@Tag("chaos")
@Tag("deep")
class RouterIdentityTest {
  private static final String SECRET = "0123456789abcdef";

  @TempDir private Path directory;

  @ParameterizedTest(name = "release 0.2.0: {0}, nodes: {1}")
  @CsvSource({"false, 3", "false, 1", "true, 3", "true, 1"})
  void leftoverRouterDoesNotDisturbANewCluster(boolean isOld, int size) throws Exception {
    Executable earlierBuild = isOld ? Executable.withoutClusterIds() : CURRENT;
    try (Machines machines = new Machines(directory)) {
      List<ServerProcess> earlier = machines.cluster(earlierBuild, "earlier", 1, 2, 3);
      Machines.label(earlier.getFirst(), "earlier");
      ServerProcess router = machines.router(earlierBuild, "router", 1);
      router.awaitReady();
      addKey(earlierBuild, machines.directory("earlier-1"), "EARLIER");
      Machines.await(
          "the router has the key", () -> accepts(router, "EARLIER") && !accepts(router, "OTHER"));
      earlier.forEach(ServerProcess::kill);

      List<ServerProcess> nodes =
          machines.cluster(CURRENT, "new", IntStream.rangeClosed(1, size).toArray());
      Machines.label(nodes.getFirst(), "new");
      Machines.await("a rejection", () -> nodes.getFirst().errors().contains("was rejected"));
      Machines.outlastRejections();

      for (ServerProcess node : nodes) {
        // These requests have no valid signature, so they would fail if the node had the key.
        assertServes(node, "new");
        assertThat(Machines.nodes(node)).hasSize(size);
      }
    }
  }

  /// @param isOld whether release 0.2.0 left its node list in the router's directory
  @ParameterizedTest(name = "release 0.2.0: {0}")
  @ValueSource(booleans = {false, true})
  void routerFollowsJoinAndIgnoresItsDirectory(boolean isOld) throws Exception {
    Executable testBuild = isOld ? Executable.withoutClusterIds() : CURRENT;
    try (Machines machines = new Machines(directory)) {
      ServerProcess test = machines.cluster(testBuild, "test", 1).getFirst();
      ServerProcess production = machines.cluster(CURRENT, "production", 2).getFirst();
      Machines.label(test, "test");
      Machines.label(production, "production");
      ServerProcess before = machines.router(testBuild, "router", 1);
      before.awaitReady();
      assertServes(before, "test");
      before.kill();
      addKey(testBuild, machines.directory("router"), "TEST");
      Map<String, String> files = DirectoryDigest.of(machines.directory("router"));

      ServerProcess router = machines.router(CURRENT, "router", 2);
      router.awaitReady();

      assertServes(router, "production");
      addKey(CURRENT, machines.directory("production-1"), "PRODUCTION");
      for (ServerProcess server : List.of(production, router)) {
        Machines.await("keys are required", () -> !accepts(server, "OTHER"));
        assertThat(accepts(server, "PRODUCTION")).isTrue();
        assertThat(accepts(server, "TEST")).isFalse();
      }
      assertServes(test, "test");
      assertThat(DirectoryDigest.of(machines.directory("router"))).isEqualTo(files);
    }
  }

  private static void addKey(Executable executable, Path data, String id) throws Exception {
    Executable.Result result =
        executable.run(
            Map.of("SECRET", SECRET),
            "keys",
            "add",
            "--id=" + id,
            "--secret-env=SECRET",
            "--data-dir=" + data);
    assertThat(result.status()).as(result.output()).isZero();
  }

  private static boolean accepts(ServerProcess server, String id) throws Exception {
    Map<String, String> credentials =
        Map.of("AWS_ACCESS_KEY_ID", id, "AWS_SECRET_ACCESS_KEY", SECRET);
    return CURRENT.run(credentials, "tables", "--endpoint", server.endpoint()).status() == 0;
  }
}
