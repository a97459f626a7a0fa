package dev.evenkeel.conformance;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.waiters.WaiterOverrideConfiguration;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbEnhancedClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.awssdk.services.dynamodb.waiters.DynamoDbWaiter;

/// SDK clients shared by all tests. Like an application's, they use default settings apart from the
/// endpoint.
public final class Clients {
  public static final DynamoDbClient SYNC = sync(Endpoint.uri());
  public static final DynamoDbAsyncClient ASYNC =
      DynamoDbAsyncClient.builder()
          .endpointOverride(Endpoint.uri())
          .region(Region.of(Endpoint.region()))
          .credentialsProvider(credentials())
          .build();
  public static final DynamoDbEnhancedClient ENHANCED =
      DynamoDbEnhancedClient.builder().dynamoDbClient(SYNC).build();

  static final DynamoDbStreamsClient STREAMS =
      DynamoDbStreamsClient.builder()
          .endpointOverride(Endpoint.uri())
          .region(Region.of(Endpoint.region()))
          .credentialsProvider(credentials())
          .build();

  private Clients() {}

  public static DynamoDbClient sync(URI endpoint) {
    return DynamoDbClient.builder()
        .endpointOverride(endpoint)
        .region(Region.of(Endpoint.region()))
        .credentialsProvider(credentials())
        .build();
  }

  /// Returns the environment's credentials if it has any, for endpoints that require them, and
  /// dummy credentials otherwise.
  public static AwsCredentialsProvider credentials() {
    return System.getenv("AWS_ACCESS_KEY_ID") == null
        ? StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any"))
        : EnvironmentVariableCredentialsProvider.create();
  }

  /// Returns a waiter that polls often. The default one polls every 20 seconds.
  public static DynamoDbWaiter waiter(DynamoDbClient ddb) {
    return DynamoDbWaiter.builder()
        .client(ddb)
        .overrideConfiguration(
            WaiterOverrideConfiguration.builder()
                .backoffStrategyV2(BackoffStrategy.fixedDelayWithoutJitter(Duration.ofMillis(50)))
                .maxAttempts(Integer.MAX_VALUE)
                .build())
        .build();
  }
}
