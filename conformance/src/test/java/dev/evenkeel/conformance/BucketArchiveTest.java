package dev.evenkeel.conformance;

import static dev.evenkeel.conformance.Values.item;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.BucketServer;
import dev.evenkeel.platform.runtime.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.waiters.DynamoDbWaiter;

/// Tests a server, started from the command line, that archives to an S3 bucket.
@Timeout(180)
@Tag("extended")
class BucketArchiveTest {
  private static final Path PROGRAM = Path.of("src", "test", "applications", "bin", "evenkeel");

  @TempDir private Path directory;

  @Test
  @Tag("slow")
  @Tag("long")
  void restoresDeletedTableFromBucket() throws Exception {
    try (BucketServer buckets = BucketServer.start(directory)) {
      buckets.createBucket("backups");
      Process server = start(bucket(buckets.endpoint()));
      try (DynamoDbClient ddb = client(server)) {
        create(ddb, "orders");
        Set<Map<String, AttributeValue>> items = new HashSet<>();
        for (int i = 0; i < 100; i++) {
          items.add(item("p", "order-" + i, "v", i));
        }
        items.forEach(each -> ddb.putItem(r -> r.tableName("orders").item(each)));
        String arn =
            ddb.createBackup(r -> r.tableName("orders").backupName("monday"))
                .backupDetails()
                .backupArn();
        ddb.deleteTable(r -> r.tableName("orders"));
        ddb.waiter().waitUntilTableNotExists(r -> r.tableName("orders"));
        ddb.restoreTableFromBackup(r -> r.backupArn(arn).targetTableName("orders"));
        awaitActive(ddb, "orders");
        assertThat(ddb.scan(r -> r.tableName("orders").consistentRead(true)).items())
            .hasSameSizeAs(items)
            .hasSameElementsAs(items);
      } finally {
        server.destroy();
        server.waitFor();
      }
    }
  }

  @Test
  void servesAndWarnsWhenArchiveIsUnreachable() throws Exception {
    URI unreachable = URI.create("http://127.0.0.1:" + ReservedPort.next());
    Process server = start(bucket(unreachable));
    try (DynamoDbClient ddb = client(server)) {
      create(ddb, "orders");
      // The archiver's own warning may come first.
      assertThat(server.errorReader().lines().filter(line -> line.contains("delayed")).findFirst())
          .hasValueSatisfying(line -> assertThat(line).contains("s3://", "connection refused"));
    } finally {
      server.destroy();
      server.waitFor();
    }
  }

  @Test
  void restoresLostClusterFromBucket() throws Exception {
    try (BucketServer buckets = BucketServer.start(directory)) {
      buckets.createBucket("backups");
      assertRestoresFrom(bucket(buckets.endpoint()));
    }
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void restoresLostClusterFromDirectory() throws Exception {
    assertRestoresFrom(List.of("--archive=file:" + directory.resolve("archive")));
  }

  private void assertRestoresFrom(List<String> archive) throws Exception {
    Set<Map<String, AttributeValue>> items = new HashSet<>();
    Process lost = start(archive);
    try (DynamoDbClient ddb = client(lost)) {
      create(ddb, "orders");
      for (int i = 0; i < 100; i++) {
        items.add(item("p", "order-" + i, "v", i));
      }
      items.forEach(each -> ddb.putItem(r -> r.tableName("orders").item(each)));
      awaitArchived(ddb);
    } finally {
      lost.destroyForcibly();
      lost.waitFor();
    }
    Files.move(directory.resolve("data"), directory.resolve("lost"));
    Process restored = start(List.of("restore", "region"), archive);
    try (DynamoDbClient ddb = client(restored)) {
      assertThat(run("restore", "tables", "--endpoint=" + endpoint())).contains("0 tables");
      awaitActive(ddb, "orders");
      assertThat(ddb.scan(r -> r.tableName("orders").consistentRead(true)).items())
          .hasSameSizeAs(items)
          .hasSameElementsAs(items);
    } finally {
      restored.destroy();
      restored.waitFor();
    }
  }

  private static void awaitArchived(DynamoDbClient ddb) {
    ddb.updateContinuousBackups(r ->
        r.tableName("orders")
            .pointInTimeRecoverySpecification(p -> p.pointInTimeRecoveryEnabled(true)));
    Instant written = latest(ddb);
    Await.value(() -> latest(ddb), written::isBefore);
  }

  private static Instant latest(DynamoDbClient ddb) {
    return ddb.describeContinuousBackups(r -> r.tableName("orders"))
        .continuousBackupsDescription()
        .pointInTimeRecoveryDescription()
        .latestRestorableDateTime();
  }

  private String run(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(PROGRAM.toString()));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }

  private static List<String> bucket(URI endpoint) {
    return List.of("--archive=s3://backups/one", "--archive-endpoint=" + endpoint);
  }

  private Process start(List<String> archive) throws IOException {
    return start(List.of("start"), archive);
  }

  private Process start(List<String> verb, List<String> archive) throws IOException {
    Files.deleteIfExists(directory.resolve("ready"));
    List<String> command =
        new ArrayList<>(
            List.of(
                PROGRAM.toString(),
                "--port=0",
                "--data-dir=" + directory.resolve("data"),
                "--ready-file=" + directory.resolve("ready")));
    command.addAll(1, verb);
    command.addAll(archive);
    ProcessBuilder server = new ProcessBuilder(command);
    server
        .environment()
        .putAll(
            Map.of(
                "AWS_ACCESS_KEY_ID", BucketServer.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY", BucketServer.SECRET,
                "AWS_EC2_METADATA_DISABLED", "true"));
    server.environment().remove("AWS_SESSION_TOKEN");
    return server.start();
  }

  /// Waits until the server is ready, then returns a client for it.
  private DynamoDbClient client(Process server) throws IOException {
    assertThat(server.inputReader().lines().anyMatch(line -> line.contains("endpoint")))
        .as("the server prints its ready message")
        .isTrue();
    return Clients.sync(URI.create(endpoint()));
  }

  private String endpoint() throws IOException {
    return Files.readString(directory.resolve("ready")).strip();
  }

  /// Uses a custom waiter, because the SDK's default one polls only every 20 seconds.
  private static void awaitActive(DynamoDbClient ddb, String table) {
    try (DynamoDbWaiter waiter = Clients.waiter(ddb)) {
      waiter.waitUntilTableExists(r -> r.tableName(table));
    }
  }

  private static void create(DynamoDbClient ddb, String table) {
    ddb.createTable(TestTable.request(table).build());
    awaitActive(ddb, table);
  }
}
