package dev.evenkeel.conformance;

import static dev.evenkeel.conformance.Values.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputExceededException;
import software.amazon.awssdk.services.dynamodb.model.ThrottlingReason;

/// Tests how the SDK sees throttling when a table with one capacity unit is overloaded on a node
/// that enforces throughput.
class ThrottlingTest {
  private static final String TABLE = "small";
  private static final long UNITS = 1;

  /// More writes than the burst capacity of the table allows.
  private static final int WRITES_MAX = 1_000;

  @TempDir Path directory;
  private Launcher.Running node;

  /// The number of requests sent to the server, including retries.
  private final AtomicInteger sent = new AtomicInteger();

  @BeforeEach
  void start() throws Exception {
    node =
        new NodeLauncher()
            .start(
                SettingsFixture.of(directory, "in-memory=true", "capacity=enforce", "partitions=1"),
                _ -> {});
    try (DynamoDbClient ddb = client().build()) {
      ddb.createTable(r ->
          r.tableName(TABLE)
              .attributeDefinitions(TestTable.STRING_P)
              .keySchema(TestTable.HASH_P)
              .provisionedThroughput(p -> p.readCapacityUnits(UNITS).writeCapacityUnits(UNITS)));
      ddb.waiter().waitUntilTableExists(r -> r.tableName(TABLE));
    }
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private DynamoDbClientBuilder client() {
    return DynamoDbClient.builder()
        .endpointOverride(URI.create("http://127.0.0.1:" + node.address().getPort()))
        .region(Region.of("local"))
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any")));
  }

  private static void write(DynamoDbClient ddb, int times) {
    for (int i = 0; i < times; i++) {
      put(ddb, i);
    }
  }

  private static void put(DynamoDbClient ddb, int number) {
    ddb.putItem(r -> r.tableName(TABLE).item(item("p", "k" + number)));
  }

  @Test
  void exceptionNamesTheTableAndTheLimit() {
    try (DynamoDbClient once =
        client()
            .overrideConfiguration(c -> c.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build()) {
      assertThatThrownBy(() -> write(once, WRITES_MAX))
          .isInstanceOfSatisfying(
              ProvisionedThroughputExceededException.class,
              thrown -> {
                assertThat(thrown.isThrottlingException()).isTrue();
                assertThat(thrown.throttlingReasons())
                    .containsExactly(
                        ThrottlingReason.builder()
                            .reason("TableWriteProvisionedThroughputExceeded")
                            .resource("arn:aws:dynamodb:local:000000000000:table/" + TABLE)
                            .build());
              });
    }
  }

  @Test
  void retriesOfTheSdkSucceed() {
    ExecutionInterceptor counting =
        new ExecutionInterceptor() {
          @Override
          public void beforeTransmission(
              Context.BeforeTransmission context, ExecutionAttributes attributes) {
            sent.incrementAndGet();
          }
        };
    try (DynamoDbClient usual =
        client().overrideConfiguration(c -> c.addExecutionInterceptor(counting)).build()) {
      // A slow machine needs more writes to exceed the rate.
      int written = 0;
      while (sent.get() == written && written < WRITES_MAX) {
        put(usual, written++);
      }

      assertThat(sent.get()).as("requests").isGreaterThan(written);
      assertThat(usual.scan(r -> r.tableName(TABLE)).count()).isEqualTo(written);
    }
  }
}
