package dev.evenkeel.suite;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.runtime.DelayedLink;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.BenchOptions;
import dev.evenkeel.tools.bench.Workload;
import dev.evenkeel.tools.cli.shell.StatusClient;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster as `evenkeel init` configures it: with TLS, mutual TLS between the nodes, signed
/// requests and an archive.
final class SecureCluster implements AutoCloseable {
  private final Plan plan;
  private final Path directory;
  private final List<String> variables;
  private final int nodes;
  private final Map<Integer, ChildProcess> processes = new ConcurrentSkipListMap<>();

  /// Kept, because connections are reused only with the same instance.
  private @Nullable Trust trust;

  /// Starts the nodes and waits until the cluster is healthy.
  ///
  /// @param variables environment variables for the nodes, each as `NAME=value`
  SecureCluster(Plan plan, String name, int nodes, int partitions, String... variables)
      throws IOException, BenchFailure {
    this(
        plan,
        plan.work().resolve("data").resolve(name),
        nodes,
        Stream.concat(Stream.of("EVENKEEL_PARTITIONS=" + partitions), Stream.of(variables))
            .toList());
    startAll();
  }

  /// Creates the cluster's files unless they exist, and starts nothing.
  SecureCluster(Plan plan, Path directory, int nodes, List<String> variables)
      throws IOException, BenchFailure {
    this.plan = plan;
    this.directory = directory;
    this.nodes = nodes;
    this.variables = variables;
    if (!Files.exists(clientVariables())) {
      List<String> init =
          new ArrayList<>(
              List.of(executable(), "init", "--dir=" + directory, "--archive=file:" + archive()));
      for (int node = 1; node <= nodes; node++) {
        init.add("localhost:" + Probe.freePort() + ":" + Probe.freePort());
      }
      ChildProcess.run(init, log(""));
    }
  }

  /// Makes the nodes reach each other through delayed links. Call it before they start.
  ///
  /// @param delays returns the current one-way delay between two nodes
  List<DelayedLink> separate(Function<Set<Integer>, Duration> delays) throws IOException {
    List<DelayedLink> links = new ArrayList<>();
    for (int node = 1; node <= nodes; node++) {
      Path file = file(node, "evenkeel.properties");
      String direct = properties(file).getProperty("nodes", "");
      String[] peers = direct.split(",", -1);
      for (int i = 0; i < nodes; i++) {
        if (i + 1 != node) {
          int portAt = peers[i].lastIndexOf(':') + 1;
          Set<Integer> ends = Set.of(node, i + 1);
          links.add(new DelayedLink(() -> delays.apply(ends)));
          peers[i] =
              peers[i].substring(0, portAt)
                  + links.getLast().start(Integer.parseInt(peers[i].substring(portAt)));
        }
      }
      Files.writeString(file, Files.readString(file).replace(direct, String.join(",", peers)));
    }
    return links;
  }

  /// Makes all connections plain, but keeps requests signed. Call it before the nodes start.
  void removeTls() throws IOException {
    for (int node = 1; node <= nodes; node++) {
      Path file = file(node, "evenkeel.properties");
      Files.writeString(file, Files.readString(file).replaceAll("(?m)^.*/tls/.*$", ""));
    }
  }

  Path archive() {
    return Path.of(directory + "-archive");
  }

  /// Starts the nodes that are not running, and waits until the cluster is healthy.
  void startAll() throws IOException, BenchFailure {
    for (int node = 1; node <= nodes; node++) {
      if (!processes.containsKey(node)) {
        launch(node, "start");
      }
    }
    Tables.awaitLong("a healthy cluster", this::isHealthy);
  }

  private boolean isHealthy() throws IOException, BenchFailure {
    requireRunning();
    for (int node = 1; node <= nodes; node++) {
      if (!responds(node, DynamoClient.ADMIN + "DescribeHealth", "\"sound\"")) {
        return false;
      }
    }
    return true;
  }

  void requireRunning() throws IOException, BenchFailure {
    for (ChildProcess each : processes.values()) {
      if (!each.isAlive()) {
        throw new BenchFailure("a node has exited: %s", each.output());
      }
    }
  }

  /// Whether a request without parameters succeeds, and its response has the text.
  boolean responds(int node, String operation, String text) throws IOException {
    SignedClient client = client(node, Duration.ZERO);
    try {
      return client.call(operation, "{}").contains(text);
    } catch (IOException _) {
      return false;
    }
  }

  /// Runs a server command with a node's settings, without waiting.
  void launch(int node, String... words) throws IOException {
    processes.put(node, ChildProcess.start(command(node, words), log(Integer.toString(node))));
  }

  /// Runs a command with a stopped node's settings, and returns its output.
  String run(int node, String... words) throws IOException, BenchFailure {
    ChildProcess.run(command(node, words), log(""));
    return Files.readString(log(""));
  }

  private List<String> command(int node, String... words) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "EVENKEEL_CAPACITY=count",
                "EVENKEEL_CONFIG=" + file(node, "evenkeel.properties")));
    command.addAll(variables);
    command.add(executable());
    command.addAll(List.of(words));
    return command;
  }

  void kill(int node) {
    Optional.ofNullable(processes.remove(node)).ifPresent(ChildProcess::kill);
  }

  /// Shuts a node down gracefully.
  void stop(int node) {
    Optional.ofNullable(processes.remove(node)).ifPresent(ChildProcess::close);
  }

  /// Returns the sum of a metric's series on one node.
  double metric(int node, String name) throws IOException, BenchFailure {
    Target target = target(node);
    try {
      return new StatusClient(target.endpoint().toString(), target.trust(), target.credentials())
          .get("/metrics", Duration.ofSeconds(30))
          .lines()
          .filter(line -> line.startsWith(name))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
          .reduce(Double::sum)
          .orElseThrow(() -> new BenchFailure("node %d has no metric %s", node, name));
    } catch (CommandException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Kills a node and deletes its data, except for the keys that `init` wrote.
  void erase(int node) throws IOException {
    kill(node);
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(file(node, "data"), each -> !each.endsWith("keys"))) {
      for (Path each : files) {
        DirectoryTrees.delete(each);
        Files.deleteIfExists(each);
      }
    }
  }

  /// Waits until the nodes have finished the work that earlier requests have caused.
  void awaitIdle() throws IOException, BenchFailure {
    Tables.awaitLong(
        "idle nodes",
        () -> {
          long before = ChildProcess.totalCpuNanos(processes());
          Traffic.pause(Duration.ofSeconds(1));
          return ChildProcess.totalCpuNanos(processes()) - before
              < Duration.ofMillis(300).toNanos();
        });
  }

  /// Waits until the file system has freed the blocks of deleted files.
  void syncDisk() throws IOException, BenchFailure {
    ChildProcess.run(List.of("sync"), log(""));
  }

  List<ChildProcess> processes() {
    return List.copyOf(processes.values());
  }

  SignedClient client(int node, Duration retryTimeout) throws IOException {
    return new SignedClient(new DynamoClient(target(node), retryTimeout));
  }

  /// Returns a load on the small table through one node, which measures the CPU time of all nodes.
  Load load(int node, Workload workload) throws IOException {
    Target target = target(node);
    return Load.of(processes(), target.endpoint().getPort(), workload, "few", plan.fewItems())
        .withTarget(
            new BenchOptions.Target(
                target.endpoint(),
                "local",
                target.credentials(),
                "few",
                Duration.ofSeconds(10),
                target.trust()));
  }

  private Target target(int node) throws IOException {
    Properties client = properties(clientVariables());
    if (trust == null) {
      trust = Trust.only(directory.resolve("ca/ca.crt"));
    }
    Properties server = properties(file(node, "evenkeel.properties"));
    return new Target(
        URI.create(
            (server.containsKey("cert") ? "https" : "http")
                + "://localhost:"
                + server.getProperty("port")),
        "local",
        new Credentials(
            client.getProperty("AWS_ACCESS_KEY_ID", ""),
            client.getProperty("AWS_SECRET_ACCESS_KEY", ""),
            null),
        trust);
  }

  private static Properties properties(Path file) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(Files.readString(file).replace("export ", "")));
    return properties;
  }

  private Path file(int node, String name) {
    return directory.resolve("node-" + node).resolve(name);
  }

  private Path log(String suffix) {
    return plan.work().resolve(directory.getFileName() + suffix + ".log");
  }

  private String executable() {
    return plan.root().resolve("evenkeel").toString();
  }

  private Path clientVariables() {
    return directory.resolve("client/env.sh");
  }

  @Override
  public void close() {
    processes.keySet().forEach(this::kill);
  }
}
