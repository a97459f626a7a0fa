package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.workload.ClientThreads;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// An application that uses the AWS SDK with its default retries. None of its calls may fail.
final class SdkLoad implements AutoCloseable {
  private static final String TABLE = "sdk";
  private static final int CLIENTS = 4;

  private final ClientThreads threads = new ClientThreads(Duration.ofMillis(100));
  private final AtomicLong rounds = new AtomicLong();
  private final DynamoDbClient client;

  SdkLoad(ServerProcess process) throws Exception {
    try (Connection connection = process.connect()) {
      Table.create(connection, TABLE, "");
    }
    client =
        DynamoDbClient.builder()
            .endpointOverride(URI.create(process.endpoint()))
            .region(Region.of("local"))
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
            .build();
    for (int i = 0; i < CLIENTS; i++) {
      threads.repeat("sdk-" + i, this::writeAndRead);
    }
  }

  private void writeAndRead() {
    AttributeValue name = AttributeValue.fromS("item-" + rounds.incrementAndGet());
    Map<String, AttributeValue> item = Map.of("owner", name, "name", name);
    client.putItem(put -> put.tableName(TABLE).item(item));
    assertThat(client.getItem(get -> get.tableName(TABLE).key(item).consistentRead(true)).item())
        .isEqualTo(item);
  }

  /// Stops the application, and returns the number of its calls.
  long stop() throws InterruptedException {
    threads.stop();
    return 2 * rounds.get();
  }

  @Override
  public void close() {
    threads.abandon();
    client.close();
  }
}
