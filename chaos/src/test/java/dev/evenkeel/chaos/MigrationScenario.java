package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.migrate.AwsLikeProxy;
import dev.evenkeel.tools.migrate.SampleTable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/// Moves a table that receives writes from Dynoxide to a secure cluster and back, while partitions
/// split and `evenkeel migrate` is killed.
final class MigrationScenario implements AutoCloseable {
  private static final String PACKAGE = "@dynoxide/linux-x64";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int ITEMS = 1_500;
  private static final int SHARD_RECORDS = 150;

  private final Path directory;
  private final boolean isProxied;
  private final String name;
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  private int commands;

  /// @param isProxied whether both servers are behind proxies that imitate AWS
  MigrationScenario(Path directory, boolean isProxied) {
    this.directory = directory;
    this.isProxied = isProxied;
    this.name = isProxied ? "proxied" : "direct";
  }

  /// A server as `evenkeel migrate` reaches it, and its table as the application does.
  private record Side(String url, String profile, SampleTable table) {}

  private record Migrator(Process process, Path output) {
    void await(String text) throws Exception {
      Await.until(LIMIT, text, () -> !process.isAlive() || Files.readString(output).contains(text));
      assertThat(output).content().contains(text);
    }

    void awaitSuccess() throws IOException {
      assertThat(process.onExit()).succeedsWithin(LIMIT);
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    }

    void kill() throws IOException {
      assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
      process.destroyForcibly().onExit().join();
    }
  }

  /// Puts and deletes random items until it is stopped.
  private static final class Application implements AutoCloseable {
    private final AtomicLong writes = new AtomicLong();
    private final FutureTask<Boolean> task;
    private volatile boolean isStopped;
    volatile boolean deletes;

    Application(SampleTable table, boolean deletes) {
      this.deletes = deletes;
      task = new FutureTask<>(() -> write(table));
      Thread.ofPlatform().daemon().start(task);
    }

    private boolean write(SampleTable table) throws Exception {
      SplittableRandom random = new SplittableRandom(1);
      while (!isStopped) {
        // Half of the writes go to a few items, for which the order matters most.
        int number = random.nextInt(random.nextBoolean() ? 20 : 2 * ITEMS);
        if (deletes && random.nextInt(3) == 0) {
          table.delete(number);
        } else {
          table.fill(number, number + 1, System.nanoTime());
        }
        writes.incrementAndGet();
        Await.sleep(Duration.ofMillis(3));
      }
      return true;
    }

    void awaitWrites(int count) throws Exception {
      long goal = writes.get() + count;
      Await.until(LIMIT, "writes", () -> writes.get() >= goal || task.isDone());
    }

    @Override
    public void close() {
      isStopped = true;
      assertThat(task).succeedsWithin(LIMIT);
    }
  }

  @Override
  public void close() {
    assertAll(resources.reversed().stream().map(resource -> resource::close));
  }

  void run(SecureCluster cluster) throws Exception {
    DynamoClient dynoxide = startDynoxide();
    writeProfiles(cluster);
    Side peer = side(dynoxide, "peer");
    Side ours = side(cluster.client(SecureCluster.ROUTER), "ours");
    peer.table.create("").fill(0, ITEMS, 0);
    peer.table.enableTtl();

    Migrator forward = copyUnderWrites(peer, ours, () -> cluster.run("split", name));
    Migrator back = cutover(peer, ours, "--reverse");
    back.await("ready: ");
    forward.awaitSuccess();
    assertEqual(peer, ours);
    assertThat(ours.table.describe()).contains("inverse", "\"TimeToLiveStatus\":\"ENABLED\"");

    try (Application application = new Application(ours.table, true)) {
      application.awaitWrites(200);
      cluster.run("split", name);
      back.kill();
      cluster.run("split", name);
      back = migrate(ours, peer, List.of("migrate"));
      application.awaitWrites(400);
    }
    cutover(ours, peer).awaitSuccess();
    back.awaitSuccess();
    assertEqual(ours, peer);

    Side fresh = new Side(peer.url, peer.profile, new SampleTable(dynoxide, "returned"));
    Migrator returning = copyUnderWrites(ours, fresh, () -> cluster.run("split", name));
    cutover(ours, fresh).awaitSuccess();
    returning.awaitSuccess();
    assertEqual(ours, fresh);
    for (AutoCloseable resource : resources) {
      if (resource instanceof AwsLikeProxy proxy) {
        assertThat(proxy.rollovers()).isGreaterThan(2);
      }
    }
  }

  /// Kills the migration during its copy and again afterwards. Returns its third process.
  private Migrator copyUnderWrites(Side from, Side to, Callable<?> split) throws Exception {
    // Dynoxide 1.2.1 ends the scan of a segment if the item at its start key has been deleted.
    boolean deletesDuringCopy = !from.profile.equals("peer");
    try (Application application = new Application(from.table, deletesDuringCopy)) {
      Migrator slow = migrate(from, to, List.of("migrate", "--yes", "--read-units", "2"));
      slow.await("copying: ");
      split.call();
      slow.kill();
      assertThat(slow.output).content().doesNotContain("copied");
      Migrator resumed = migrate(from, to, List.of("migrate"));
      resumed.await("following the stream");
      application.deletes = true;
      split.call();
      resumed.kill();
      Migrator last = migrate(from, to, List.of("migrate"));
      last.await("resuming");
      application.awaitWrites(200);
      return last;
    }
  }

  private static void assertEqual(Side from, Side to) throws Exception {
    Set<AttributeValue> expected = from.table.items();
    Set<AttributeValue> actual = to.table.items();
    assertThat(expected).hasSizeGreaterThan(ITEMS / 2).hasSameSizeAs(actual);
    assertThat(expected).filteredOn(item -> !actual.contains(item)).isEmpty();
  }

  private Migrator cutover(Side from, Side to, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("migrate", "cutover", "--settle", "2s"));
    command.addAll(List.of(options));
    return migrate(from, to, command);
  }

  private Migrator migrate(Side from, Side to, List<String> command) throws IOException {
    List<String> arguments = new ArrayList<>(command);
    arguments.addAll(List.of(from.table.name(), "--to-table", to.table.name()));
    arguments.addAll(List.of("--from", from.url, "--from-profile", from.profile));
    arguments.addAll(List.of("--to", to.url, "--to-profile", to.profile));
    arguments.addAll(List.of("--state", directory.resolve(to.table.name()).toString()));
    Path home = Files.createDirectory(directory.resolve("command-" + ++commands));
    Process process = Executable.CURRENT.start(home, arguments, variables);
    resources.add(() -> process.destroyForcibly().waitFor());
    return new Migrator(process, home.resolve("output"));
  }

  private Side side(DynamoClient client, String profile) throws IOException {
    String url = client.target().endpoint().toString();
    if (isProxied) {
      AwsLikeProxy proxy = new AwsLikeProxy(client, SHARD_RECORDS);
      resources.add(proxy);
      url = proxy.url();
    }
    return new Side(url, profile, new SampleTable(client, name));
  }

  private void writeProfiles(SecureCluster cluster) throws IOException {
    Map<String, String> client = cluster.environment();
    Path config =
        Files.writeString(
            directory.resolve("config"),
            """
            [profile peer]
            aws_access_key_id = peer
            aws_secret_access_key = peer
            [profile ours]
            aws_access_key_id = %s
            aws_secret_access_key = %s
            ca_bundle = %s
            region = east
            """
                .formatted(
                    client.get("AWS_ACCESS_KEY_ID"),
                    client.get("AWS_SECRET_ACCESS_KEY"),
                    client.get("AWS_CA_BUNDLE")));
    variables.put("AWS_CONFIG_FILE", config.toString());
    variables.put("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("none").toString());
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  private DynamoClient startDynoxide() throws Exception {
    Path prefix = Path.of("target", "dynoxide").toAbsolutePath();
    Path program = prefix.resolve("node_modules/" + PACKAGE + "/dynoxide");
    if (!Files.exists(program)) {
      String install = "npm install --ignore-scripts --prefix \"$0\" " + PACKAGE + "@1.2.1";
      Executable.Result result =
          Executable.run(List.of("sh", "-c", install, prefix.toString()), Map.of());
      assumeTrue(result.status() == 0, "Dynoxide needs npm and Linux x64: " + result.output());
    }
    int port = ServerProcess.freePort();
    Process process =
        new ProcessBuilder(program.toString(), "--port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("dynoxide.log").toFile())
            .start();
    resources.add(() -> process.destroyForcibly().waitFor());
    DynamoClient client =
        new DynamoClient(
            new Target(URI.create("http://127.0.0.1:" + port), "local", null), Duration.ZERO);
    Await.until(LIMIT, "a response from Dynoxide", () -> responds(client));
    return client;
  }

  private static boolean responds(DynamoClient client) throws InterruptedException {
    try {
      return !client.call("ListTables", Map.of()).isEmpty();
    } catch (ClientException _) {
      return false;
    }
  }
}
