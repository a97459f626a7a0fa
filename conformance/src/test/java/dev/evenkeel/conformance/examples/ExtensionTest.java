package dev.evenkeel.conformance.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.testing.Evenkeel;
import dev.evenkeel.testing.EvenkeelExtension;
import dev.evenkeel.testing.Fault;
import dev.evenkeel.testing.Race;
import dev.evenkeel.testing.Request;
import dev.evenkeel.testing.Sweep;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TransactionConflictException;

@ExtendWith(EvenkeelExtension.class)
@Tag("extended")
class ExtensionTest {
  private static DynamoDbClient client(URI endpoint) {
    return DynamoDbClient.builder()
        .endpointOverride(endpoint)
        .region(Region.of("local"))
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any")))
        .build();
  }

  /// Creates a table with deletion protection and returns the total number of tables.
  private static int createTableAndCount(URI endpoint) {
    try (DynamoDbClient client = client(endpoint)) {
      client.createTable(table ->
          table
              .tableName("protected")
              .deletionProtectionEnabled(true)
              .billingMode(BillingMode.PAY_PER_REQUEST)
              .attributeDefinitions(
                  AttributeDefinition.builder()
                      .attributeName("k")
                      .attributeType(ScalarAttributeType.S)
                      .build())
              .keySchema(
                  KeySchemaElement.builder().attributeName("k").keyType(KeyType.HASH).build()));
      return client.listTables().tableNames().size();
    }
  }

  @Test
  void allTestsShareOneServer(Evenkeel evenkeel) {
    assertThat(evenkeel.endpoint()).isEqualTo(new EvenkeelExtension().endpoint());
    try (DynamoDbClient client = client(evenkeel.endpoint())) {
      assertThat(client.listTables().hasTableNames()).isTrue();
    }
  }

  @Test
  void optionsFaultsAndResetReachTheServer(@TempDir Path tables) throws IOException {
    Files.writeString(tables.resolve("places.json"), NewTable.of("places", "k:S").json());
    Evenkeel server = new EvenkeelExtension().withOptions("--init", tables.toString()).server();
    assertThat(createTableAndCount(server.endpoint())).isEqualTo(2);
    try (DynamoDbClient client = client(server.endpoint())) {
      server.fault(Fault.of("conflict").onTable("places").onOperation("PutItem").count(1));
      assertThatExceptionOfType(TransactionConflictException.class)
          .isThrownBy(() ->
              client.putItem(
                  put -> put.tableName("places").item(Map.of("k", AttributeValue.fromS("a")))));
      assertThatIllegalStateException()
          .isThrownBy(() -> server.fault(Fault.of("latency")))
          .withMessageContaining("needs a delay");
      assertThatIllegalStateException()
          .isThrownBy(() -> server.closeShards("places"))
          .withMessageContaining("Table places has no enabled stream");
      server.reset();
      assertThat(client.listTables().tableNames()).containsExactly("places");
    }
  }

  @Test
  void sweepSaveAndRequestsReachTheServer(@TempDir Path tables) throws IOException {
    Files.writeString(tables.resolve("places.json"), NewTable.of("places", "k:S").json());
    Evenkeel server =
        new EvenkeelExtension()
            .withOptions("--init", tables.toString(), "--isolated-databases=2")
            .server();
    Map<String, AttributeValue> key = Map.of("k", AttributeValue.fromS("\"é\n"));
    try (DynamoDbClient client = client(server.endpoint())) {
      client.putItem(put -> put.tableName("places").item(key));
      server.save();
      server.reset();
      Evenkeel.Injected fault = server.fault(Fault.of("error").count(1).keep());
      server.reset();
      assertThat(client.scan(scan -> scan.tableName("places")).items()).containsExactly(key);
      assertThat(fault.strikes()).isEqualTo(1);
      // As on AWS, the scan pays for four partitions.
      assertThat(server.requests()).extracting(Request::readUnits).containsExactly(0.0, 2.0);
      assertThat(server.database("other", "local").requests()).isEmpty();

      Sweep sweep =
          Sweep.of(() ->
                  client.updateItem(update ->
                      update
                          .tableName("places")
                          .key(key)
                          .updateExpression("ADD n :one")
                          .expressionAttributeValues(Map.of(":one", AttributeValue.fromN("1")))))
              .check(() ->
                  assertThat(client.getItem(get -> get.tableName("places").key(key)).item())
                      .containsEntry("n", AttributeValue.fromN("1")));
      assertThatExceptionOfType(AssertionError.class)
          .isThrownBy(() -> server.sweep(sweep))
          .withMessageContainingAll("1 of 3 runs", "é", "UpdateItem:places:1:error-after-write");
      assertThat(
              server.sweep(sweep.accept("UpdateItem:places:1:error-after-write").skip("throttle")))
          .contains("passed: 1 run");

      IntSupplier count = () -> client.scan(scan -> scan.tableName("places")).count();
      Executable addOne =
          () -> {
            Map<String, AttributeValue> next =
                Map.of("k", AttributeValue.fromS("n" + count.getAsInt()));
            CompletableFuture.runAsync(
                    () -> client.putItem(put -> put.tableName("places").item(next)),
                    Race.inheriting(ForkJoinPool.commonPool()))
                .join();
          };
      assertThatExceptionOfType(AssertionError.class)
          .isThrownBy(() ->
              server.race(
                  Race.of(addOne, addOne).check(() -> assertThat(count.getAsInt()).isEqualTo(3))))
          .withMessageContaining("'only' to 1,2,1,2");
    }
  }

  /// Run by the test below.
  static final class Failing {
    @RegisterExtension
    static final EvenkeelExtension FRESH =
        EvenkeelExtension.withFreshTables()
            .withOptions("--init-values=Unused=1", "--init=src/test/applications/examples/tables");

    @RepeatedTest(2)
    void readsAMissingTable() {
      FRESH.server().fault(Fault.of("error").onTable("places"));
      try (DynamoDbClient client = client(FRESH.endpoint())) {
        client.scan(scan -> scan.tableName("missing"));
      }
    }
  }

  @Test
  void warningsAndTheRequestsOfAFailureArePrinted() {
    PrintStream original = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      assertThat(run(Failing.class).getTestsFailedCount()).isEqualTo(2);
    } finally {
      System.setErr(original);
    }
    assertThat(printed.toString(StandardCharsets.UTF_8))
        .containsOnlyOnce("uses Unused")
        .contains("places never struck", "Scan missing: ResourceNotFoundException");
  }

  @Test
  void freshEndpointIsUnavailableOutsideTest() {
    assertThatIllegalStateException()
        .isThrownBy(EvenkeelExtension.withFreshTables()::endpoint)
        .withMessageContaining("only while a test runs");
  }

  /// Run concurrently on two threads by the test below.
  static final class Parallel {
    @RegisterExtension static final EvenkeelExtension FRESH = EvenkeelExtension.withFreshTables();

    static final Set<URI> SERVERS = ConcurrentHashMap.newKeySet();
    private static final CyclicBarrier BOTH = new CyclicBarrier(2);

    @RepeatedTest(2)
    void hasExclusiveServer(Evenkeel evenkeel) throws Exception {
      BOTH.await(5, TimeUnit.MINUTES);
      assertThat(evenkeel.endpoint()).isEqualTo(FRESH.endpoint());
      SERVERS.add(evenkeel.endpoint());
      assertThat(createTableAndCount(evenkeel.endpoint())).isEqualTo(1);
    }
  }

  /// Launches a separate JUnit run on each thread. The tests wait for each other, and a single run
  /// would not guarantee that they execute in parallel.
  @Test
  void testsInParallelDoNotSeeEachOthersTables() {
    List<CompletableFuture<TestExecutionSummary>> runs =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(
                    () -> run(Parallel.class), task -> new Thread(task).start()))
            .limit(2)
            .toList();
    for (CompletableFuture<TestExecutionSummary> run : runs) {
      TestExecutionSummary summary = run.join();
      assertThat(summary.getFailures()).extracting(failure -> failure.getException()).isEmpty();
      assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
    }
    assertThat(Parallel.SERVERS).hasSize(2);
  }

  /// JUnit cannot start a pool of workers from the worker of another pool, so the nested run uses
  /// the calling thread.
  private static TestExecutionSummary run(Class<?> tests) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .build(),
            listener);
    return listener.getSummary();
  }
}
