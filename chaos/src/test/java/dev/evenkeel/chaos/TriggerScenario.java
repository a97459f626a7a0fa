package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Runs a Powertools handler under serverless-offline, while the nodes of a secure cluster are
/// killed. The handler rejects any event that AWS's schema does not describe.
final class TriggerScenario implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int KEYS = 20;

  private final Path directory;
  private @Nullable Process runner;

  /// The number of the last acknowledged increment of each key.
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

  private volatile boolean isWriting = true;

  TriggerScenario(Path directory) {
    this.directory = directory;
  }

  @Override
  public void close() {
    if (runner != null) {
      runner.destroyForcibly().onExit().join();
    }
  }

  /// Returns the setting that the cluster needs to reach the handler on a port.
  static String setting(int port) {
    return "functions=audit=http://127.0.0.1:%d/2015-03-31/functions/shop-dev-audit/invocations"
        .formatted(port);
  }

  void run(SecureCluster cluster, int port) throws Exception {
    startRunner(port);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      createTable(cluster);
      cluster.run("trigger", "add", "orders", "audit", "--partial", "--parallel", "2");
      Future<?> writer = threads.submit(() -> write(cluster));
      try {
        for (int node = 0; node < SecureCluster.NODES; node++) {
          awaitProgress();
          cluster.run("split", "orders", "--at", (node + 1) + "234");
          cluster.kill(node);
          awaitProgress();
          cluster.launch(node);
          cluster.awaitReady();
        }
      } finally {
        isWriting = false;
      }
      writer.get();

      Await.untilEqual(LIMIT, "the last change of each item", acknowledged, this::received);
      Await.until(LIMIT, "no lag", () -> cluster.attempt("trigger").output().contains(" 0.0 s "));
      assertThat(cluster.run("trigger")).contains("last failed at", "reported a record as failed");
      assertThat(Files.readString(directory.resolve("runner.log"))).doesNotContain("ParseError");
    }
  }

  private void startRunner(int port) throws Exception {
    Path project = directory.resolve("function");
    SecureCluster.copy(Path.of("src/test/function"), project);
    Executable.Result installed =
        Executable.run(
            List.of(
                "sh", "-c", "cd \"$0\" && npm ci --ignore-scripts --no-audit", project.toString()),
            Map.of());
    assumeTrue(installed.status() == 0, "npm cannot install the handler: " + installed.output());

    ProcessBuilder builder =
        new ProcessBuilder(
                "node_modules/.bin/sls",
                "offline",
                "start",
                "--host",
                "127.0.0.1",
                "--lambdaPort",
                "" + port)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("runner.log").toFile());
    builder.command().set(0, project.resolve(builder.command().getFirst()).toString());
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    builder.environment().put("SLS_TELEMETRY_DISABLED", "1");
    builder.environment().put("RECEIVED", directory.resolve("received").toString());
    Files.createFile(directory.resolve("received"));
    runner = builder.start();
  }

  private static void createTable(SecureCluster cluster) throws Exception {
    cluster.call(
        0, "CreateTable", NewTable.of("orders", "p:S").stream("NEW_AND_OLD_IMAGES").members());
    cluster.awaitActive("orders");
  }

  /// Each write increments a counter, so a missing record leaves a gap even if a write was retried.
  private int write(SecureCluster cluster) throws Exception {
    int count = 0;
    while (isWriting) {
      String key = "key" + count++ % KEYS;
      Map<String, AttributeValue> response =
          cluster.call(
              SecureCluster.ROUTER,
              "UpdateItem",
              """
              'TableName':'orders','Key':{'p':{'S':'%s'}},'UpdateExpression':'ADD n :one',
              'ExpressionAttributeValues':{':one':{'N':'1'}},'ReturnValues':'ALL_NEW'
              """
                  .formatted(key));
      AttributeValue item = Objects.requireNonNull(response.get("Attributes"));
      acknowledged.put(key, Responses.number(Responses.item(item).values().get("n")));
      Await.sleep(Duration.ofMillis(10));
    }
    return count;
  }

  /// Waits until the handler has every write that was acknowledged a moment after this call.
  private void awaitProgress() throws Exception {
    Await.sleep(Duration.ofSeconds(2));
    Await.until(LIMIT, "a write of each item", () -> acknowledged.size() == KEYS);
    Map<String, Long> due = Map.copyOf(acknowledged);
    Await.until(
        LIMIT,
        "the handler catches up",
        () -> {
          Map<String, Long> received = received();
          return due.entrySet().stream()
              .allMatch(each -> received.getOrDefault(each.getKey(), 0L) >= each.getValue());
        });
  }

  /// Returns the highest counter that the handler has processed for each key, and checks that none
  /// came before a lower one.
  private Map<String, Long> received() throws IOException {
    Map<String, Long> highest = new HashMap<>();
    String text = Files.readString(directory.resolve("received"));
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      String[] parts = line.split(" ", -1);
      long number = Long.parseLong(parts[1]);
      assertThat(number).as(line).isLessThanOrEqualTo(highest.getOrDefault(parts[0], 0L) + 1);
      highest.merge(parts[0], number, Math::max);
    }
    return highest;
  }
}
