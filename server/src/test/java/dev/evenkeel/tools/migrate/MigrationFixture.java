package dev.evenkeel.tools.migrate;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Base class for tests that migrate a table between two in-memory nodes.
abstract class MigrationFixture {
  static final String FOLLOWING = "following the stream";

  private static final List<Launcher.Running> NODES = new ArrayList<>();
  private static final AtomicInteger TABLES = new AtomicInteger();

  final SampleTable source = new SampleTable(client(0), "table" + TABLES.incrementAndGet());
  final SampleTable target = new SampleTable(client(1), source.name());
  final Map<String, String> variables = new HashMap<>(Map.of("AWS_EC2_METADATA_DISABLED", "true"));
  String from = url(0);
  String to = url(1);
  String typed = "";
  Path state = Path.of("");

  private final List<AutoCloseable> resources = new ArrayList<>();

  @BeforeAll
  static void startNodes(@TempDir Path directory) throws Exception {
    for (String name : List.of("source", "target")) {
      Settings settings = SettingsFixture.of(directory.resolve(name), "in-memory=true");
      NODES.add(new NodeLauncher().start(settings, _ -> {}));
    }
  }

  @AfterAll
  static void stopNodes() {
    NODES.forEach(Launcher.Running::close);
    NODES.clear();
  }

  @BeforeEach
  void chooseState(@TempDir Path directory) {
    state = directory.resolve("state");
  }

  @AfterEach
  void closeResources() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
  }

  private static String url(int node) {
    return "http://127.0.0.1:" + NODES.get(node).address().getPort();
  }

  private static DynamoClient client(int node) {
    return new DynamoClient(new Target(URI.create(url(node)), "local", null), Duration.ZERO);
  }

  final <T extends AutoCloseable> T closedLater(T resource) {
    resources.add(resource);
    return resource;
  }

  final AwsLikeProxy proxySource(int shardRecords) throws IOException {
    AwsLikeProxy proxy = closedLater(new AwsLikeProxy(source.client(), shardRecords));
    from = proxy.url();
    return proxy;
  }

  final AwsLikeProxy proxyTarget() throws IOException {
    AwsLikeProxy proxy = closedLater(new AwsLikeProxy(target.client(), Integer.MAX_VALUE));
    to = proxy.url();
    return proxy;
  }

  final void swapDirection() {
    String previous = from;
    from = to;
    to = previous;
  }

  final Invocation migrate(String... options) {
    return start(List.of("migrate", source.name(), "--state", state.toString()), options);
  }

  /// Starts a migration, and waits until it has copied the items.
  final Invocation follow(String... options) throws Exception {
    Invocation migration =
        start(List.of("migrate", source.name(), "--yes", "--state", state.toString()), options);
    migration.awaitOutput(FOLLOWING);
    return migration;
  }

  final Invocation cutover(String... options) {
    return start(
        List.of("migrate", "cutover", source.name(), "--state", state.toString()), options);
  }

  final Invocation finish() {
    return start(List.of("migrate", "finish", source.name(), "--state", state.toString()));
  }

  final Invocation verify(String... options) {
    return start(List.of("migrate", "verify", source.name()), options);
  }

  private Invocation start(List<String> command, String... options) {
    List<String> arguments = new ArrayList<>(command);
    arguments.addAll(List.of("--from", from, "--to", to));
    arguments.addAll(List.of(options));
    return closedLater(new Invocation(Map.copyOf(variables), typed, arguments));
  }

  static void recreate(SampleTable table) throws Exception {
    table.call("DeleteTable", "");
    Await.until(
        "the deletion",
        () -> catchThrowable(() -> table.call("DescribeTable", "")) instanceof ClientException);
    table.create("," + SampleTable.stream("NEW_IMAGE"));
  }

  final void awaitEqual(Invocation migration) throws Exception {
    migration.await(() -> target.items().equals(source.items()));
  }
}
