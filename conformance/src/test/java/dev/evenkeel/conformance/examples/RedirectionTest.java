package dev.evenkeel.conformance.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.testing.Evenkeel;
import dev.evenkeel.testing.EvenkeelExtension;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/// A client that could address AWS is stopped before it connects.
@Tag("extended")
class RedirectionTest {
  private static final Recorder EARLY = new Recorder();

  /// Precedes the extension, like a client that an application creates when its class loads.
  private static final DynamoDbClient EARLY_CLIENT = builder(EARLY).build();

  @RegisterExtension static final EvenkeelExtension FRESH = EvenkeelExtension.withFreshTables();

  private static final class Recorder implements SdkHttpClient {
    final List<String> authorities = new ArrayList<>();

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      authorities.add(request.httpRequest().getUri().getAuthority());
      throw new UnsupportedOperationException("not sent");
    }

    @Override
    public void close() {}
  }

  private static DynamoDbClientBuilder builder(Recorder recorder) {
    return DynamoDbClient.builder()
        .httpClient(recorder)
        .region(Region.EU_WEST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("own", "own")));
  }

  private static List<String> destinations(String endpoint) {
    Recorder recorder = new Recorder();
    try (DynamoDbClient client = builder(recorder).endpointOverride(URI.create(endpoint)).build()) {
      assertThatThrownBy(client::listTables).hasMessage("not sent");
    }
    return recorder.authorities;
  }

  @Test
  void clientThatPrecedesTheExtensionIsRedirected(Evenkeel evenkeel) {
    assertThatThrownBy(EARLY_CLIENT::listTables).hasMessage("not sent");
    assertThat(EARLY.authorities).containsExactly(evenkeel.endpoint().getAuthority());
  }

  @ParameterizedTest
  @ValueSource(strings = {"dynamodb.eu-west-1", "123456789012.ddb.us-gov-east-1"})
  void endpointInAwsIsRedirected(String host) {
    assertThat(destinations("https://" + host + ".aws.invalid"))
        .containsExactly(FRESH.endpoint().getAuthority());
  }

  @Test
  void otherEndpointIsKept() {
    assertThat(destinations("http://127.0.0.1:1")).containsExactly("127.0.0.1:1");
  }

  @Test
  void defaultClientsReachTheServer(Evenkeel evenkeel) {
    ExecutionInterceptor onlyLoopback =
        new ExecutionInterceptor() {
          @Override
          public void beforeTransmission(
              Context.BeforeTransmission context, ExecutionAttributes attributes) {
            assertThat(context.httpRequest().host()).isEqualTo("127.0.0.1");
          }
        };
    ClientOverrideConfiguration guard =
        ClientOverrideConfiguration.builder().addExecutionInterceptor(onlyLoopback).build();
    try (DynamoDbClient tables = DynamoDbClient.builder().overrideConfiguration(guard).build();
        DynamoDbAsyncClient async =
            DynamoDbAsyncClient.builder().overrideConfiguration(guard).build();
        DynamoDbStreamsClient streams =
            DynamoDbStreamsClient.builder().overrideConfiguration(guard).build()) {
      tables.listTables();
      async.listTables().join();
      streams.listStreams();
    }
    assertThat(evenkeel.requests()).hasSize(3);
  }

  @AfterAll
  static void requestOutsideATestIsBlocked() {
    EARLY.authorities.clear();
    try (EARLY_CLIENT) {
      assertThatThrownBy(EARLY_CLIENT::listTables).hasMessageContaining("Evenkeel blocked");
    }
    assertThat(EARLY.authorities).isEmpty();
  }
}
