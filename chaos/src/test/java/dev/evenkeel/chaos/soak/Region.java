package dev.evenkeel.chaos.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.chaos.FastTls;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.platform.runtime.BucketServer;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.gameday.Fault;
import dev.evenkeel.tools.gameday.LinkProxy;
import dev.evenkeel.tools.gameday.LocalCluster;
import dev.evenkeel.tools.gameday.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A game day's cluster with TLS, access keys and an encrypted archive in S3.
final class Region implements Site, AutoCloseable {
  static final int MEMORY_MEGABYTES = 600;

  private static final int NODES = 3;
  static final Credentials KEY =
      new Credentials("AKIASOAKSOAKSOAKSOAK", "a-secret-of-the-soak-test", null);
  private static final List<String> BUCKET_KEY =
      variables(BucketServer.ACCESS_KEY, BucketServer.SECRET);

  final LocalCluster nodes;
  final LongAdder requests = new LongAdder();

  /// A recovery rebuilds the global indexes.
  volatile boolean hasLostQuorum;

  private final Soak.Setup setup;
  private final String name;
  private final Path directory;
  private final LinkProxy archiveLink;
  private final List<String> archive;
  private final Calls calls;
  private volatile boolean isArchiveLost;

  /// Starts the nodes without waiting for them.
  ///
  /// @param library see [VolatileDisk#in]
  /// @param longRunning the nodes that are never restarted
  Region(Soak.Setup setup, String name, @Nullable Path library, List<Integer> longRunning)
      throws Exception {
    this.setup = setup;
    this.name = name;
    this.directory = Files.createDirectory(setup.directory().resolve(name));
    this.nodes = new LocalCluster(directory, setup.scenario(List.of()));
    this.archiveLink =
        new LinkProxy(
            setup.buckets().endpoint().getPort(), () -> isArchiveLost, () -> isArchiveLost);
    setup.buckets().createBucket(name + "-archive");
    setup.buckets().createBucket(exports());
    Path keys = directory.resolve("archive.keys");
    succeed(command(List.of(), "encryption", "new-key", keys.toString(), "--activate"));
    this.archive =
        List.of(
            "--encryption-keys=" + keys,
            "--archive=s3://" + name + "-archive/soak",
            "--archive-endpoint=http://127.0.0.1:" + archiveLink.start());
    // Only the certificates are used.
    succeed(
        command(
            List.of(),
            "init",
            "--no-archive",
            "--dir",
            "init",
            "127.0.0.1:1:2",
            "127.0.0.1:3:4",
            "127.0.0.1:5:6"));
    String shortLived = String.join(" ", FastTls.options(directory));
    IntFunction<List<String>> server =
        node -> launcher(BUCKET_KEY, longRunning.contains(node) ? "" : shortLived);
    nodes.start(NODES, library, new LocalCluster.Options("https", server, this::settings));
    Trust trust = Trust.only(authority());
    this.calls =
        new Calls(
            members().stream()
                .map(each -> new Target(URI.create(each.url()), apiName(), KEY, trust))
                .toList(),
            requests);
  }

  private List<String> launcher(List<String> variables, String jvmOptions) {
    String options = "EVENKEEL_JAVA_OPTIONS=-Djava.io.tmpdir=" + directory + " " + jvmOptions;
    return Stream.of(
            List.of("env", "AWS_EC2_METADATA_DISABLED=true", options), variables, setup.program())
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> variables(String key, String secret) {
    return List.of("AWS_ACCESS_KEY_ID=" + key, "AWS_SECRET_ACCESS_KEY=" + secret);
  }

  private Path secretFile() {
    Path file = directory.resolve("initial-secret");
    try {
      return Files.exists(file) ? file : Files.writeString(file, KEY.secretKey());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> settings(int node) {
    Path tls = directory.resolve("init/node-" + node + "/tls");
    List<String> settings = new ArrayList<>(archive);
    settings.addAll(
        List.of(
            "--region=" + apiName(),
            "--short-retention",
            "--shard-lifetime=1m",
            "--cert=" + tls.resolve("server.crt"),
            "--key=" + tls.resolve("server.key"),
            "--node-cert=" + tls.resolve("node.crt"),
            "--node-key=" + tls.resolve("node.key"),
            "--node-ca=" + tls.resolve("ca.crt"),
            "--initial-key-id=" + KEY.accessKey(),
            "--initial-key-secret-file=" + secretFile(),
            "--buckets=" + exports(),
            "--buckets-endpoint=" + setup.buckets().endpoint(),
            "--functions=" + Triggers.FUNCTION + "=" + setup.functionUrl(),
            "--kinesis-streams=" + name,
            "--kinesis-endpoint=" + setup.kinesisUrl(),
            "--scrub-interval=" + Soak.RETENTION.toMinutes() + "m",
            // Six nodes share the machine.
            "--memory=" + MEMORY_MEGABYTES + "MB"));
    return settings;
  }

  String apiName() {
    return TestSettings.DISPOSABLE + name;
  }

  Path authority() {
    return directory.resolve("init/client/ca.crt");
  }

  /// Returns the name of the bucket for exports.
  String exports() {
    return name + "-exports";
  }

  Calls calls() {
    return calls;
  }

  ClusterClient client() {
    return new ClusterClient(calls::call, members().stream().map(Member::url).toList());
  }

  /// Returns a client of IAM and Lambda on any node.
  AccessClient access() {
    return new AccessClient(
        calls.anyNode().endpoint(), KEY.accessKey(), KEY.secretKey(), "", apiName());
  }

  void awaitHealthy() throws Exception {
    ClusterClient client = client();
    Calls.until(() -> reasonNotHealthy(client), Optional::isEmpty);
  }

  private Optional<String> reasonNotHealthy(ClusterClient client) throws InterruptedException {
    assertThat(unexpectedExit()).as(name).isEmpty();
    for (Member member : members()) {
      Optional<String> reason = client.reasonNotServing(member);
      if (reason.isPresent()) {
        return reason;
      }
    }
    return client.reasonNotHealthy();
  }

  /// Runs a command of the CLI against any node, and returns its output. It must succeed.
  String run(String... arguments) throws IOException, InterruptedException {
    return succeed(clientCommand(arguments));
  }

  /// Repeats a command of the CLI until it succeeds.
  void awaitSuccess(String... arguments) throws Exception {
    Calls.until(() -> execute(clientCommand(arguments)), each -> each.status() == 0);
  }

  private ProcessBuilder clientCommand(String... arguments) {
    List<String> variables = new ArrayList<>(variables(KEY.accessKey(), KEY.secretKey()));
    variables.add("AWS_REGION=" + apiName());
    variables.add("AWS_CA_BUNDLE=" + authority());
    variables.add("EVENKEEL_ENDPOINT=" + calls.anyNode().endpoint());
    return command(variables, arguments);
  }

  private ProcessBuilder command(List<String> variables, String... arguments) {
    return new ProcessBuilder(
            Stream.concat(
                    launcher(variables, "-XX:TieredStopAtLevel=1").stream(), Stream.of(arguments))
                .toList())
        .directory(directory.toFile())
        .redirectErrorStream(true);
  }

  private record Exit(int status, String output) {}

  private static Exit execute(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    return new Exit(process.waitFor(), output);
  }

  private static String succeed(ProcessBuilder command) throws IOException, InterruptedException {
    Exit exit = execute(command);
    assertThat(exit.status).as("%s", exit.output).isZero();
    return exit.output;
  }

  /// Starts a single process that restores the region from its archive.
  Process restore(Path data, int port) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("restore", "region", "--port=" + port, "--data-dir=" + data));
    arguments.addAll(archive);
    return command(BUCKET_KEY, arguments.toArray(String[]::new))
        .redirectOutput(directory.resolve("restore.txt").toFile())
        .start();
  }

  /// Stops a node with SIGTERM.
  void stop(int node) {
    ProcessHandle process = ProcessHandle.of(nodes.node(node).pid()).orElseThrow();
    process.destroy();
    assertThat(process.onExit()).as("a graceful stop").succeedsWithin(Calls.LIMIT);
    nodes.node(node).kill().join();
  }

  @Override
  public String description() {
    return "the region " + name;
  }

  @Override
  public List<Member> members() {
    return nodes.members();
  }

  @Override
  public boolean isDisposable() {
    return true;
  }

  @Override
  public boolean hasOtherTables() {
    return true;
  }

  @Override
  public Undo inject(Fault fault, Duration hold) throws IOException, InterruptedException {
    if (fault.kind() != Fault.Kind.LOSE_ARCHIVE) {
      return nodes.inject(fault, hold);
    }
    isArchiveLost = true;
    return () -> {
      isArchiveLost = false;
      return "";
    };
  }

  @Override
  public Optional<String> unexpectedExit() {
    return nodes.unexpectedExit();
  }

  @Override
  public void close() throws IOException {
    nodes.close();
    archiveLink.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
