package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.metrics.EvenkeelMetrics;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.canary.CsmAgent;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Transport;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// Each client makes one valid write, one invalid write, and one read from a closed port with two
/// attempts. It reports them to a node that requires signatures.
@Tag("slow")
@Tag("long")
class ClientReportsTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String TABLE = "orders";
  private static final List<String> EXPECTED =
      List.of(
          "client read 1 1 [ConnectionError]",
          "client write 2 0 [ValidationException]",
          "attempt read 2 2 [ConnectionError]");

  private final Lifecycle lifecycle = new Lifecycle();
  private final Path directory;
  private final AccessKey key;
  private final Target target;
  private final URI closed = URI.create("http://127.0.0.1:" + ReservedPort.next());

  ClientReportsTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    Settings settings = SettingsFixture.of(directory.resolve("node"), "zones=1");
    key = new NodeLauncher().accessKeys(settings).add();
    int port = lifecycle.add(new NodeLauncher().start(settings, _ -> {})).address().getPort();
    target =
        new Target(
            URI.create("http://127.0.0.1:" + port),
            "local",
            new Credentials(key.id(), key.secret(), null));
    new DynamoClient(target, LIMIT).call("CreateTable", NewTable.of(TABLE, "p:S").bytes());
  }

  @AfterEach
  void stop() {
    lifecycle.close();
  }

  /// Returns the requests, failures and causes of each series.
  private List<String> series(Object... request) throws Exception {
    var report =
        new DynamoClient(target, LIMIT)
            .call("EvenkeelAdmin_1.DescribeAvailability", JsonText.object(request).values());
    return Responses.objects(report.get("series")).stream()
        .map(each ->
            "%s %s %d %d %s"
                .formatted(
                    Responses.text(each.get("source")),
                    Responses.text(each.get("access")),
                    Responses.number(each.get("requests")),
                    Responses.number(each.get("failures")),
                    Responses.members(each.get("errors")).keySet()))
        .toList();
  }

  private static void awaitExpected(Callable<List<String>> series) throws Exception {
    assertThat(Await.value(series::call, found -> found.containsAll(EXPECTED)))
        .anyMatch(each -> each.startsWith("attempt write 2 0"));
  }

  private Tool tool() {
    return Tool.in(directory)
        .withCredentials()
        .with("AWS_ACCESS_KEY_ID", key.id())
        .with("AWS_SECRET_ACCESS_KEY", key.secret());
  }

  @Test
  void java() throws Exception {
    AwsCredentialsProvider credentials =
        StaticCredentialsProvider.create(AwsBasicCredentials.create(key.id(), key.secret()));
    try (EvenkeelMetrics metrics =
            EvenkeelMetrics.builder(Region.of("local"), closed, target.endpoint())
                .credentialsProvider(credentials)
                .build();
        DynamoDbClient working = client(target.endpoint(), credentials, metrics);
        DynamoDbClient broken = client(closed, credentials, metrics)) {
      Map<String, AttributeValue> item = Map.of("p", AttributeValue.fromS("a"));
      working.putItem(put -> put.tableName(TABLE).item(item));
      assertThatThrownBy(() ->
              working.putItem(
                  put -> put.tableName(TABLE).item(Map.of("wrong", AttributeValue.fromS("a")))))
          .isInstanceOf(SdkException.class);
      assertThatThrownBy(() -> broken.getItem(get -> get.tableName(TABLE).key(item)))
          .isInstanceOf(SdkException.class);
    }

    awaitExpected(() -> series("TableName", TABLE));
  }

  private static DynamoDbClient client(
      URI endpoint, AwsCredentialsProvider credentials, EvenkeelMetrics metrics) {
    return DynamoDbClient.builder()
        .region(Region.of("local"))
        .endpointOverride(endpoint)
        .credentialsProvider(credentials)
        .overrideConfiguration(configuration ->
            metrics.addTo(configuration.retryStrategy(retries -> retries.maxAttempts(2))))
        .build();
  }

  @Test
  void javaScript() throws Exception {
    Path application = ApplicationTest.installed(tool(), "metrics.mjs");
    String middleware =
        Path.of("../clients/javascript/index.js").toAbsolutePath().toUri().toString();

    Tool.Outcome outcome =
        tool()
            .run(
                LIMIT,
                List.of(
                    "node",
                    application.toString(),
                    target.endpoint().toString(),
                    closed.toString(),
                    TABLE,
                    middleware))
            .orFail();

    assertThat(outcome.errors()).doesNotContain("Error");
    awaitExpected(() -> series("TableName", TABLE));
  }

  @Test
  void pythonNeedsNoCode() throws Exception {
    tool().require("there is no boto3", LIMIT, List.of("python3", "-c", "import boto3"));
    try (CsmAgent agent = new CsmAgent(0, "local", "", HttpTransport.like(target));
        DatagramSocket socket = new DatagramSocket()) {
      for (String junk :
          List.of("", "[", "[".repeat(60_000), "{\"Type\":\"ApiCall\",\"Service\":\"S3\"}")) {
        byte[] bytes = junk.getBytes(StandardCharsets.UTF_8);
        socket.send(
            new DatagramPacket(
                bytes, bytes.length, InetAddress.getLoopbackAddress(), agent.port()));
      }
      String application = Path.of("src/test/applications/metrics.py").toAbsolutePath().toString();

      tool()
          .with("AWS_CSM_ENABLED", "true")
          .with("AWS_CSM_PORT", Integer.toString(agent.port()))
          .run(
              LIMIT,
              List.of(
                  "python3", application, target.endpoint().toString(), closed.toString(), TABLE))
          .orFail();

      awaitExpected(() -> {
        agent.report(List.of(new Transport.Endpoint(target.endpoint().toString(), "")));
        return series();
      });
    }
  }
}
