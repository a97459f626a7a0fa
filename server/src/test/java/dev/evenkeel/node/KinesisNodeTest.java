package dev.evenkeel.node;

import static dev.evenkeel.tools.client.JsonText.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.CredentialSource;
import dev.evenkeel.platform.runtime.Proxies;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.HttpService;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Signer;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.signer.Aws4Signer;
import software.amazon.awssdk.auth.signer.params.Aws4SignerParams;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.regions.Region;

/// Runs a node whose data stream, queue and function are one HTTP server.
@Tag("extended")
class KinesisNodeTest {
  private static final String TEMPLATE =
      "src/test/resources/dev/evenkeel/tools/transfer/init/kinesis";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
  private final Queue<String> records = new ConcurrentLinkedQueue<>();
  private final Queue<String> messages = new ConcurrentLinkedQueue<>();

  KinesisNodeTest() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Map<String, AttributeValue> request =
          Responses.members(JsonText.parse(exchange.getRequestBody().readAllBytes()));
      String response =
          respond(String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Target")), request);
      exchange.sendResponseHeaders(response.isEmpty() ? 500 : 200, 0);
      exchange.getResponseBody().write(response.replace('\'', '"').getBytes(UTF_8));
    } catch (SyntaxException e) {
      throw new IOException(e);
    }
  }

  /// Returns an empty string for a call of the function, which always fails.
  private String respond(String target, Map<String, AttributeValue> request) {
    return switch (target) {
      case "Kinesis_20131202.DescribeStreamSummary" ->
          "{'StreamDescriptionSummary':{'StreamStatus':'ACTIVE'}}";
      case "Kinesis_20131202.PutRecords" -> {
        List<Map<String, AttributeValue>> all = Responses.objects(request.get("Records"));
        all.forEach(each ->
            records.add(
                new String(Base64.getDecoder().decode(Responses.text(each.get("Data"))), UTF_8)));
        yield "{'Records':" + Collections.nCopies(all.size(), "{'SequenceNumber':'1'}") + "}";
      }
      case "AmazonSQS.GetQueueUrl" -> "{'QueueUrl':'" + url + "/failed'}";
      case "AmazonSQS.SendMessage" -> {
        messages.add(Responses.text(request.get("MessageBody")));
        yield "{'MessageId':'1'}";
      }
      default -> "";
    };
  }

  @Test
  void theDestinationsOfATemplateOutlastAResetAndASave(@TempDir Path data) throws Exception {
    Settings settings =
        SettingsFixture.of(
            data,
            "in-memory=true",
            "init=" + Path.of(TEMPLATE).toAbsolutePath(),
            "functions=audit=" + url,
            "kinesis-streams=changes",
            "kinesis-endpoint=" + url,
            "sqs-queues=Failed",
            "sqs-endpoint=" + url);
    try (Launcher.Running node = new NodeLauncher().start(settings, _ -> {})) {
      DynamoClient client =
          new DynamoClient(
              new Target(URI.create("http://127.0.0.1:" + node.address().getPort()), "local", null),
              Duration.ZERO);
      expectDelivery(client, "first");
      client.call(DynamoClient.ADMIN + "Reset", Map.of());
      expectDelivery(client, "second");
      client.call(DynamoClient.ADMIN + "Save", Map.of());
      client.call(DynamoClient.ADMIN + "Reset", Map.of());
      expectDelivery(client, "third");
    }
  }

  private void expectDelivery(DynamoClient client, String key) throws Exception {
    client.call(
        "PutItem", object("TableName", "things", "Item", object("id", object("S", key))).values());
    Await.until(
        Duration.ofSeconds(30),
        "the change and the report arrive",
        () -> !records.isEmpty() && !messages.isEmpty());
    assertThat(records).singleElement().asString().contains(key, "MICROSECOND");
    assertThat(messages).singleElement().asString().contains("RetryAttemptsExhausted");
    records.clear();
    messages.clear();
  }

  /// The SDK's newer signer signs one more header, which these services do not need.
  @Test
  @SuppressWarnings("deprecation")
  void aRequestHasTheSignatureThatTheSdkComputes() throws Exception {
    CompletableFuture<Map<String, List<String>>> received = new CompletableFuture<>();
    server.removeContext("/");
    server.createContext(
        "/",
        exchange -> {
          received.complete(exchange.getRequestHeaders());
          exchange.sendResponseHeaders(200, -1);
        });
    try (HttpService kinesis =
        new HttpService(
            Signer.Service.KINESIS,
            Set.of(),
            URI.create(url),
            new CredentialSource(
                Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret"),
                _ -> Map.of(),
                null,
                new CredentialSource.Server(URI.create(url), "local", false, List.of())),
            Trust.DEFAULT,
            new Proxies(Map.of()))) {
      assertThat(kinesis.call("eu-west-1", "PutRecords", "{}".getBytes(UTF_8)).status())
          .isEqualTo(200);
    }
    Map<String, List<String>> headers = received.join();
    SdkHttpFullRequest.Builder request =
        SdkHttpFullRequest.builder()
            .contentStreamProvider(ContentStreamProvider.fromUtf8String("{}"))
            .method(SdkHttpMethod.POST)
            .uri(URI.create(url));
    Stream.of("Content-Type", "X-Amz-Target")
        .forEach(name -> request.putHeader(name, headers.get(name)));
    Instant time =
        Instant.from(
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX")
                .parse(Objects.requireNonNull(headers.get("X-Amz-Date")).getFirst()));

    assertThat(headers.get("Authorization"))
        .isEqualTo(
            Aws4Signer.create()
                .sign(
                    request.build(),
                    Aws4SignerParams.builder()
                        .awsCredentials(AwsBasicCredentials.create("id", "secret"))
                        .signingName("kinesis")
                        .signingRegion(Region.EU_WEST_1)
                        .signingClockOverride(Clock.fixed(time, ZoneOffset.UTC))
                        .build())
                .headers()
                .get("Authorization"));
  }
}
