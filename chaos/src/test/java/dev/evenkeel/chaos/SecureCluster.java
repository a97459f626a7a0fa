package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/// Nodes and a router with TLS and access keys, set up by `evenkeel init` and operated through the
/// CLI. Indexes start at 0, and the router follows the nodes.
final class SecureCluster implements AutoCloseable {

  /// The number of nodes and the router's index, unless a test chooses another size.
  static final int NODES = 3;

  static final int ROUTER = NODES;

  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Path directory;
  private final String region;
  private final int nodes;
  private final int[] ports;
  private final Map<String, String> environment = new HashMap<>();
  private final Map<Integer, Process> processes = new HashMap<>();
  private final Map<Integer, DynamoClient> clients = new ConcurrentHashMap<>();
  private boolean hasDamagedFiles;
  private Executable build = Executable.CURRENT;

  SecureCluster(Path parent, String region) throws Exception {
    this(parent, region, NODES);
  }

  SecureCluster(Path parent, String region, int nodes) throws Exception {
    this(parent, region, nodes, 1, List.of());
  }

  /// Writes the files for nodes without a router, and for a [LoadBalancer] on the given port.
  static SecureCluster withLoadBalancer(Path parent, int nodes, int port) throws Exception {
    return new SecureCluster(
        parent, "local", nodes, 0, List.of("--load-balancer", "localhost:" + port));
  }

  /// @param routers 0 or 1
  /// @param options more arguments for `evenkeel init`
  SecureCluster(Path parent, String region, int nodes, int routers, List<String> options)
      throws Exception {
    this.directory = parent.resolve(region);
    this.region = region;
    this.nodes = nodes;
    this.ports = new int[nodes + routers];
    List<String> init =
        new ArrayList<>(List.of("init", "--dir", directory.toString(), "--region", region));
    for (int node = 0; node < nodes; node++) {
      ports[node] = ServerProcess.freePort();
      init.add("localhost:" + ports[node] + ":" + ServerProcess.freePort());
    }
    if (routers > 0) {
      ports[nodes] = ServerProcess.freePort();
      init.addAll(List.of("--router", "localhost:" + ports[nodes]));
    }
    init.addAll(options);
    boolean hasArchive = options.stream().anyMatch(option -> option.startsWith("--archive"));
    if (!hasArchive) {
      init.add("--no-archive");
    }
    run(init.toArray(String[]::new));
    if (!hasArchive) {
      // These tests open data directories without their settings, and with earlier releases.
      unset("encryption-keys");
    }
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
    this.nodes = original.nodes;
    this.ports = new int[original.ports.length];
    environment.putAll(original.environment);
  }

  /// Adds lines of the form `name=value` to the configuration file of every process.
  void configure(String... settings) throws IOException {
    for (int node = 0; node < ports.length; node++) {
      Files.write(
          home(node).resolve("evenkeel.properties"), List.of(settings), StandardOpenOption.APPEND);
    }
  }

  /// Removes a setting from the configuration file of every process, including future ones.
  void unset(String name) throws IOException {
    List<Path> files = new ArrayList<>(List.of(directory.resolve("ca/inventory")));
    for (int node = 0; node < ports.length; node++) {
      files.add(home(node).resolve("evenkeel.properties"));
    }
    for (Path file : files) {
      Files.write(
          file,
          Files.readAllLines(file).stream().filter(line -> !line.startsWith(name + "=")).toList());
    }
  }

  /// Sets the build for the processes that start from now on.
  void install(Executable executable) {
    build = executable;
  }

  /// Starts all processes, and waits until each of them serves requests.
  void start() throws Exception {
    Phases phases = new Phases("cluster " + region);
    launch();
    awaitReady();
    phases.end("start");
  }

  void launch() throws IOException {
    for (int node = 0; node < ports.length; node++) {
      launch(node);
    }
  }

  /// Starts a process with extra arguments, without waiting for it.
  Process launch(int node, String... more) throws IOException {
    return launch(node, Map.of("EVENKEEL_CAPACITY", "count"), more);
  }

  /// Like the other `launch`, but with these variables instead of unlimited capacity.
  Process launch(int node, Map<String, String> variables, String... more) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("start", "--config", "evenkeel.properties", "--partitions", "3"));
    arguments.addAll(List.of(more));
    Process process = build.withFastTls(home(node)).start(home(node), arguments, variables);
    processes.put(node, process);
    return process;
  }

  /// Waits until each started process serves requests.
  void awaitReady() throws Exception {
    for (int node : processes.keySet()) {
      Await.until(LIMIT, "a response from " + home(node), () -> responds(node));
    }
  }

  private boolean responds(int node) throws Exception {
    try {
      return !call(node, "ListTables", "").isEmpty();
    } catch (ClientException _) {
      assertThat(Objects.requireNonNull(processes.get(node)).isAlive())
          .as("%s", output(node))
          .isTrue();
      return false;
    }
  }

  /// Starts this cluster and another, and pairs them.
  ///
  /// @param port where the other cluster reaches this one
  /// @param otherPort where this cluster reaches the other
  void startPairedWith(SecureCluster other, int port, int otherPort) throws Exception {
    launch();
    other.launch();
    run("status", "--wait");
    other.run("status", "--wait");
    String token =
        run("peers", "invite", "--url", "https://localhost:" + port)
            .lines()
            .max(Comparator.comparingInt(String::length))
            .orElseThrow();
    other.run("peers", "add", token, "--url", "https://localhost:" + otherPort);
  }

  /// Copies the directories of the stopped cluster. The clone has other client ports, and can run
  /// only while the original is stopped.
  SecureCluster cloneTo(Path target) throws Exception {
    copy(directory, target);
    SecureCluster clone = new SecureCluster(target, this);
    for (int node = 0; node < ports.length; node++) {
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
    for (int node = 0; node < nodes; node++) {
      Files.move(home(node).resolve("data"), home(node).resolve("abandoned"));
      Files.move(copy.home(node).resolve("data"), home(node).resolve("data"));
    }
  }

  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  void kill(int node) {
    Objects.requireNonNull(processes.remove(node)).destroyForcibly().onExit().join();
  }

  /// Pauses a process with SIGSTOP, or resumes it with SIGCONT if `paused` is false.
  void pause(int node, boolean paused) throws IOException, InterruptedException {
    ServerProcess.pause(Objects.requireNonNull(processes.get(node)), paused);
  }

  void killAndRestart(int node) throws IOException {
    kill(node);
    launch(node);
  }

  /// Returns what a process has printed in all its runs.
  String output(int node) throws IOException {
    Path file = home(node).resolve("output");
    return Files.exists(file) ? Files.readString(file) : "";
  }

  /// Returns the directory that `evenkeel init` has written.
  Path directory() {
    return directory;
  }

  Path home(int node) {
    return directory.resolve(node == nodes ? "router-1" : "node-" + (node + 1));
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

  /// Returns a builder that has the cluster's CA and first key, and otherwise the SDK's defaults.
  DynamoDbClientBuilder sdk(int port) throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "ca", PemCertificates.read(directory.resolve("client/ca.crt")).getFirst());
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    return DynamoDbClient.builder()
        .httpClientBuilder(
            Apache5HttpClient.builder().tlsTrustManagersProvider(trust::getTrustManagers))
        .endpointOverride(URI.create("https://localhost:" + port))
        .region(Region.of(region))
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsBasicCredentials.create(
                    environment.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                    environment.getOrDefault("AWS_SECRET_ACCESS_KEY", ""))));
  }

  /// Sends a request to a process. Thread-safe, because each call uses a copy of the client.
  ///
  /// @param members the members of the JSON body, with single quotes for double quotes
  Map<String, AttributeValue> call(int node, String operation, String members)
      throws IOException, ClientException, InterruptedException {
    DynamoClient client = clients.get(node);
    if (client == null) {
      client = client(node);
      clients.put(node, client);
    }
    return client
        .withRetryTimeout(Duration.ofMinutes(1))
        .call(operation, Json.bytes("{" + members + "}"));
  }

  void awaitActive(String table) throws Exception {
    Await.until(
        LIMIT,
        "table " + table,
        () -> {
          var described = call(ports.length - 1, "DescribeTable", "'TableName':'" + table + "'");
          return Responses.text(Responses.members(described.get("Table")).get("TableStatus"))
              .equals("ACTIVE");
        });
  }

  /// Counts the items of a small table with a strongly consistent scan.
  long count(String table) throws Exception {
    return Responses.number(
        call(
                ports.length - 1,
                "Scan",
                "'TableName':'%s','Select':'COUNT','ConsistentRead':true".formatted(table))
            .get("Count"));
  }

  /// Returns the variables of `client/env.sh`.
  Map<String, String> environment() {
    return environment;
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

  void stop(int node) {
    Process process = Objects.requireNonNull(processes.remove(node));
    process.destroy();
    awaitCleanExit(process);
  }

  void stop() {
    processes.values().forEach(Process::destroy);
    processes.values().forEach(SecureCluster::awaitCleanExit);
    processes.clear();
  }

  private static void awaitCleanExit(Process process) {
    try {
      assertThat(process.onExit()).as("a graceful stop").succeedsWithin(ServerProcess.STOP_LIMIT);
      assertThat(process.exitValue()).as("the exit status after SIGTERM").isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /// Repeats a scrub until it has compared everything. [#close] reports its findings.
  void scrub() throws Exception {
    Phases phases = new Phases("cluster " + region);
    Await.until(LIMIT, "a complete scrub", () -> attempt("scrub").status() == 0);
    phases.end("scrub");
  }

  /// Allows scrub to report damaged files.
  void expectDamagedFiles() {
    hasDamagedFiles = true;
  }

  /// Kills the processes, and checks the logs of all their runs with [ServerLog].
  @Override
  public void close() throws IOException {
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    for (int node = 0; node < ports.length; node++) {
      ServerLog.assertClean(output(node), hasDamagedFiles);
    }
  }
}
