package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.ReservedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Starts processes in any combination of address and data directory, so that they can belong to
/// different clusters. Addresses are numbered, and directories are named.
final class Machines implements AutoCloseable {
  static final Duration LIMIT = Duration.ofMinutes(3);

  /// Longer than the eight seconds after which a rejected process exits.
  private static final Duration REJECTION_TIME = Duration.ofSeconds(12);

  private final Path root;
  private final Map<Integer, Integer> ports = new HashMap<>();
  private final List<ServerProcess> processes = new ArrayList<>();

  Machines(Path root) {
    this.root = root;
  }

  Path directory(String name) {
    return root.resolve(name);
  }

  /// Starts all nodes of a cluster and waits for them. Node `n` uses the directory `name-n`.
  ///
  /// @param addresses the address of each node
  List<ServerProcess> cluster(Executable executable, String name, int... addresses)
      throws Exception {
    List<ServerProcess> nodes = new ArrayList<>();
    for (int node = 1; node <= addresses.length; node++) {
      nodes.add(listed(executable, name + "-" + node, node, addresses));
    }
    for (ServerProcess node : nodes) {
      node.awaitReady();
    }
    return nodes;
  }

  /// Starts a node with a `--nodes` list of the given addresses, without waiting for it.
  ServerProcess listed(Executable executable, String directory, int node, int... addresses)
      throws IOException {
    String nodes =
        IntStream.range(0, addresses.length)
            .mapToObj(i -> (i + 1) + "=" + zone(i + 1) + "@" + address(addresses[i]))
            .collect(Collectors.joining(","));
    return launch(executable, directory, "--node=" + node, "--nodes=" + nodes);
  }

  /// Starts a node with `--join` on the address of its own number, without waiting for it.
  ServerProcess joining(String directory, int node, int seed) throws IOException {
    return launch(
        Executable.CURRENT,
        directory,
        "--node=" + node,
        "--zone=" + zone(node),
        "--listen=" + address(node),
        "--join=" + address(seed));
  }

  /// Starts a router, without waiting for it.
  ServerProcess router(Executable executable, String directory, int seed) throws IOException {
    return launch(executable, directory, "--roles=router", "--zone=a", "--join=" + address(seed));
  }

  private ServerProcess launch(Executable executable, String directory, String... arguments)
      throws IOException {
    ServerProcess process =
        ServerProcess.launch(
            executable,
            ProcessNetwork.LOCAL,
            directory(directory),
            ServerProcess.freePort(),
            List.of(arguments),
            Map.of());
    processes.add(process);
    return process;
  }

  private String address(int number) {
    return "127.0.0.1:" + ports.computeIfAbsent(number, _ -> ReservedPort.next());
  }

  private static char zone(int node) {
    return (char) ('a' + node - 1);
  }

  /// Creates the test table with one item that holds the cluster's name.
  static void label(ServerProcess server, String cluster) throws Exception {
    try (Connection connection = server.connect()) {
      Table.create(connection);
      assertThat(Table.put(connection, "cluster", "name", cluster).isSuccess()).isTrue();
    }
  }

  /// Checks that the process reads the item that [#label] wrote, and that it accepts writes.
  static void assertServes(ServerProcess server, String cluster) throws IOException {
    assertThat(server.isAlive()).as("the process is running: %s", server.errors()).isTrue();
    try (Connection connection = server.connect()) {
      assertThat(Table.get(connection, "cluster", "name")).isEqualTo(cluster);
      assertThat(Table.put(connection, "cluster", "visited", "yes").isSuccess()).isTrue();
    }
  }

  /// Returns the `ListNodes` entries that a process reports.
  static List<?> nodes(ServerProcess server) throws IOException {
    try (Connection connection = server.connect()) {
      return (List<?>)
          Objects.requireNonNull(connection.call("ListNodes", "{}").json().get("Nodes"));
    }
  }

  /// Waits for a condition, which is false while the process that it queries is unreachable.
  static void await(String description, Callable<Boolean> condition) throws Exception {
    Await.until(
        LIMIT,
        description,
        () -> {
          try {
            return condition.call();
          } catch (IOException unreachable) {
            return false;
          }
        });
  }

  /// Waits long enough that a process would have exited if rejected connections made it exit.
  static void outlastRejections() {
    Await.sleep(REJECTION_TIME);
  }

  /// Kills all processes and copies their logs to the test's output.
  @Override
  public void close() throws IOException {
    processes.forEach(ServerProcess::kill);
    for (ServerProcess process : processes) {
      String name = "process " + (processes.indexOf(process) + 1) + ": ";
      process.errors().lines().forEach(line -> System.out.println(name + line));
    }
    ServerProcess.closeAll(processes);
  }
}
