package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Three nodes and a router with TLS and access keys, set up by `evenkeel init` and operated
/// through the CLI.
final class SecureCluster implements AutoCloseable {
  static final int NODES = 3;
  static final int ROUTER = NODES;

  private final Path directory;
  private final String region;
  private final int[] ports = new int[NODES + 1];
  private final Map<String, String> environment = new HashMap<>();
  private final List<Process> processes = new ArrayList<>();

  SecureCluster(Path parent, String region) throws Exception {
    this.directory = parent.resolve(region);
    this.region = region;
    List<String> init =
        new ArrayList<>(List.of("init", "--dir", directory.toString(), "--region", region));
    for (int node = 0; node < NODES; node++) {
      ports[node] = ServerProcess.freePort();
      init.add("localhost:" + ports[node] + ":" + ServerProcess.freePort());
    }
    ports[ROUTER] = ServerProcess.freePort();
    init.addAll(List.of("--router", "localhost:" + ports[ROUTER]));
    run(init.toArray(String[]::new));
    for (String line : Files.readAllLines(directory.resolve("client/env.sh"))) {
      if (line.startsWith("export ")) {
        String[] assignment = line.substring("export ".length()).split("=", 2);
        environment.put(assignment[0], assignment[1]);
      }
    }
  }

  private SecureCluster(Path directory, SecureCluster original) {
    this.directory = directory;
    this.region = original.region;
    environment.putAll(original.environment);
  }

  void launch() throws IOException {
    for (int node = 0; node <= ROUTER; node++) {
      processes.add(launch(node));
    }
  }

  private Process launch(int node) throws IOException {
    return Executable.CURRENT
        .shortLived()
        .start(
            home(node),
            List.of(
                "start",
                "--config",
                "evenkeel.properties",
                "--capacity",
                "count",
                "--partitions",
                "3"));
  }

  /// Copies the directories of the stopped cluster. The clone has other client ports, and can run
  /// only while the original is stopped.
  SecureCluster cloneTo(Path target) throws Exception {
    copy(directory, target);
    SecureCluster clone = new SecureCluster(target, this);
    for (int node = 0; node <= ROUTER; node++) {
      clone.ports[node] = ServerProcess.freePort();
      String from = Integer.toString(ports[node]);
      String to = Integer.toString(clone.ports[node]);
      Path settings = clone.home(node).resolve("evenkeel.properties");
      Files.writeString(settings, Files.readString(settings).replaceAll("\\b" + from + "\\b", to));
      clone.environment.replaceAll((_, value) -> value.replace(":" + from, ":" + to));
    }
    return clone;
  }

  /// Replaces the data directories of the stopped cluster with those of an unused clone.
  void putBack(SecureCluster copy) throws IOException {
    for (int node = 0; node < NODES; node++) {
      Files.move(home(node).resolve("data"), home(node).resolve("abandoned"));
      Files.move(copy.home(node).resolve("data"), home(node).resolve("data"));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  void killAndRestart(int node) throws IOException {
    processes.get(node).destroyForcibly().onExit().join();
    processes.set(node, launch(node));
  }

  Path home(int node) {
    return directory.resolve(node == ROUTER ? "router-1" : "node-" + (node + 1));
  }

  int port(int node) {
    return ports[node];
  }

  DynamoClient client(int node) throws IOException {
    Credentials key =
        new Credentials(
            environment.getOrDefault("AWS_ACCESS_KEY_ID", ""),
            environment.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
            null);
    return new DynamoClient(
        new Target(
            URI.create("https://localhost:" + ports[node]), region, key, Trust.of(environment)),
        Duration.ofMinutes(1));
  }

  Executable.Result attempt(String... arguments) throws IOException, InterruptedException {
    return Executable.CURRENT.run(environment, arguments);
  }

  /// Runs a command that must succeed, and returns its output.
  String run(String... arguments) throws IOException, InterruptedException {
    Executable.Result result = attempt(arguments);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  void stop() {
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
    processes.clear();
  }

  /// Repeats a scrub until it has compared everything. [#close] reports its findings.
  void scrub() throws Exception {
    Await.until(Duration.ofMinutes(2), "a complete scrub", () -> attempt("scrub").status() == 0);
  }

  /// Kills the processes, and checks the logs of all their runs with [ServerLog].
  @Override
  public void close() throws IOException {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    for (int node = 0; node <= ROUTER; node++) {
      ServerLog.assertClean(Files.readString(home(node).resolve("output")), false);
    }
  }
}
