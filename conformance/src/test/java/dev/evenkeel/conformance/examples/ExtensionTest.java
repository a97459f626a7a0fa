package dev.evenkeel.conformance.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.testing.Evenkeel;
import dev.evenkeel.testing.EvenkeelExtension;
import dev.evenkeel.testing.Fault;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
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
                CompletableFuture.supplyAsync(ExtensionTest::run, task -> new Thread(task).start()))
            .limit(2)
            .toList();
    for (CompletableFuture<TestExecutionSummary> run : runs) {
      TestExecutionSummary summary = run.join();
      assertThat(summary.getFailures()).extracting(failure -> failure.getException()).isEmpty();
      assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
    }
    assertThat(Parallel.SERVERS).hasSize(2);
  }

  private static TestExecutionSummary run() {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Parallel.class))
                .build(),
            listener);
    return listener.getSummary();
  }
}
