package dev.evenkeel.chaos;

import static dev.evenkeel.chaos.Executable.CURRENT;
import static dev.evenkeel.chaos.Machines.assertServes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster grows from one node to three. The founding node then loses its disk and is restarted
/// with its original command, which lists no other node.
@Tag("chaos")
class EmptyFounderTest {
  private static final String ORIGINAL = "original";
  private static final String SECOND = "second";

  @TempDir private Path directory;

  @Test
  void joinsWhileTheOtherNodesAreRunning() throws Exception {
    try (Machines machines = new Machines(directory)) {
      List<ServerProcess> others = growAndLoseFounder(machines);

      assertRejoins(machines.listed(CURRENT, "empty", 1, 1), others);
    }
  }

  @Test
  void joinsIfTheOtherNodesReturnBeforeATableIsCreated() throws Exception {
    try (Machines machines = new Machines(directory)) {
      growAndLoseFounder(machines).forEach(ServerProcess::kill);
      ServerProcess founder = machines.listed(CURRENT, "empty", 1, 1);
      founder.awaitReady();
      assertThat(hasTable(founder)).isFalse();

      assertRejoins(founder, startOthers(machines));
      assertThat(founder.errors()).contains("an existing cluster lists this node");
    }
  }

  @Test
  void staysSeparateAndErasesNothingOnceItHasATable() throws Exception {
    try (Machines machines = new Machines(directory)) {
      growAndLoseFounder(machines).forEach(ServerProcess::kill);
      ServerProcess founder = machines.listed(CURRENT, "empty", 1, 1);
      founder.awaitReady();
      Machines.label(founder, SECOND);

      List<ServerProcess> others = startOthers(machines);
      for (ServerProcess node : List.of(founder, others.getFirst(), others.getLast())) {
        Machines.await("a rejection", () -> node.errors().contains("belongs to cluster"));
      }
      Machines.outlastRejections();
      assertServes(founder, SECOND);
      for (ServerProcess node : others) {
        assertServes(node, ORIGINAL);
      }

      founder.kill();
      ServerProcess restarted = machines.listed(CURRENT, "empty", 1, 1);
      restarted.awaitReady();
      Machines.outlastRejections();
      assertServes(restarted, SECOND);
    }
  }

  /// Returns the two nodes that remain.
  private static List<ServerProcess> growAndLoseFounder(Machines machines) throws Exception {
    ServerProcess founder = machines.cluster(CURRENT, ORIGINAL, 1).getFirst();
    Machines.label(founder, ORIGINAL);
    List<ServerProcess> others = startOthers(machines);
    awaitThreeReplicas(founder);
    founder.kill();
    return others;
  }

  private static List<ServerProcess> startOthers(Machines machines) throws Exception {
    List<ServerProcess> others =
        List.of(machines.joining("original-2", 2, 1), machines.joining("original-3", 3, 1));
    for (ServerProcess node : others) {
      node.awaitReady();
    }
    return others;
  }

  /// Checks that the founder serves the original cluster, and that it completes a quorum again.
  private static void assertRejoins(ServerProcess founder, List<ServerProcess> others)
      throws Exception {
    Machines.await("the founder has the original table", () -> hasTable(founder));
    awaitThreeReplicas(founder);
    assertServes(founder, ORIGINAL);
    assertThat(clusterId(founder)).isEqualTo(clusterId(others.getFirst()));
    others.getLast().kill();
    Machines.await(
        "a write with the founder in the quorum",
        () -> {
          try (Connection connection = founder.connect()) {
            return Table.put(connection, "cluster", "quorum", "yes").isSuccess();
          }
        });
    assertServes(others.getFirst(), ORIGINAL);
  }

  private static boolean hasTable(ServerProcess server) throws IOException {
    try (Connection connection = server.connect()) {
      return connection.call("ListTables", "{}").body().contains(Table.NAME);
    }
  }

  private static Object clusterId(ServerProcess server) throws IOException {
    try (Connection connection = server.connect()) {
      return Objects.requireNonNull(
          connection.call("DescribeUpgrade", "{}").json().get("clusterId"));
    }
  }

  private static void awaitThreeReplicas(ServerProcess server) throws Exception {
    Machines.await(
        "a healthy cluster with three replicas of every partition",
        () -> {
          List<?> replicas =
              Machines.nodes(server).stream().map(node -> Json.at(node, "replicas")).toList();
          return replicas.size() == RegionProcesses.NODES
              && replicas.stream().distinct().count() == 1
              && "sound".equals(server.get("/status", Machines.LIMIT).json().get("state"));
        });
  }
}
