package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Runs one node with an access key, a canary, a webhook, an OTLP collector and a real Prometheus,
/// until an alarm fires.
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ObservedNodeTest {
  static final byte[] TABLE = NewTable.of("orders", "p:S").bytes();
  static final byte[] PUT = Json.bytes("{'TableName':'orders','Item':{'p':{'S':'a'}}}");
  static final byte[] INVALID_GET = Json.bytes("{'TableName':'orders','Key':{'wrong':{'S':'a'}}}");

  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Lifecycle lifecycle = new Lifecycle();
  private final Map<String, List<String>> received = new ConcurrentHashMap<>();
  private final AtomicBoolean hasRejected = new AtomicBoolean();
  private final int prometheusPort = ReservedPort.next();
  private Map<String, String> variables = Map.of();
  private @Nullable Target target;
  private Path data = Path.of("");

  ObservedNodeTest() throws IOException {}

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    data = directory;
    String receiver = "127.0.0.1:" + startReceiver();
    Settings settings =
        SettingsFixture.of(
            directory.resolve("node"),
            "alarm-webhook=http://user:secret@" + receiver + "/hook",
            "alertmanager=http://" + receiver,
            "archive=file:" + directory.resolve("archive"),
            "otlp-endpoint=http://" + receiver);
    AccessKey key = new NodeLauncher().accessKeys(settings).add();
    int port = lifecycle.add(new NodeLauncher().start(settings, _ -> {})).address().getPort();
    URI endpoint = URI.create("http://127.0.0.1:" + port);
    target = new Target(endpoint, "local", new Credentials(key.id(), key.secret(), null));
    variables =
        Map.of(
            "AWS_ENDPOINT_URL",
            endpoint.toString(),
            "AWS_ACCESS_KEY_ID",
            key.id(),
            "AWS_SECRET_ACCESS_KEY",
            key.secret());
    if (DocumentedMetricsTest.isInstalled()) {
      startPrometheus(port);
    }
    Thread canary = Thread.ofPlatform().start(() -> run("canary", "--zone", "x"));
    AutoCloseable stopCanary =
        () -> {
          canary.interrupt();
          canary.join();
        };
    lifecycle.add(stopCanary);
    DynamoClient client = new DynamoClient(target, LIMIT);
    client.call("CreateTable", TABLE);
    client.call(
        "EvenkeelAdmin_1.PutBackupSchedule",
        Json.bytes("{'Name':'daily','Prefix':'','Cron':'0 3 * * ? *','KeepSeconds':86400}"));
    client.call(
        "EvenkeelAdmin_1.ReportObservations",
        Json.bytes(
            "{'Id':'1','Observations':[{'Kind':'call','Operation':'PutItem','Table':'orders','Micros':10,'Count':50,'Error':'Timeout'}]}"));
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (!received.keySet().containsAll(Set.of("/hook", "/v1/metrics"))
        || !run("canary", "status").contains("ok, ")) {
      assertThat(System.nanoTime()).as("received: %s", received.keySet()).isLessThan(deadline);
      client.call("PutItem", PUT);
      assertThatThrownBy(() -> client.call("GetItem", INVALID_GET))
          .isInstanceOf(ClientException.class);
      Thread.sleep(500);
    }
  }

  /// Starts a receiver that rejects the first alarm.
  private int startReceiver() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          boolean accepts =
              !path.equals("/hook")
                  || (hasRejected.getAndSet(true)
                      && "Basic dXNlcjpzZWNyZXQ="
                          .equals(exchange.getRequestHeaders().getFirst("Authorization")));
          if (accepts) {
            received.computeIfAbsent(path, _ -> new CopyOnWriteArrayList<>()).add(body);
          }
          exchange.sendResponseHeaders(accepts ? 200 : 503, -1);
          exchange.close();
        });
    server.start();
    AutoCloseable stop = () -> server.stop(0);
    lifecycle.add(stop);
    return server.getAddress().getPort();
  }

  private void startPrometheus(int port) throws IOException {
    Path configuration =
        Files.writeString(
            data.resolve("prometheus.yml"),
            """
            global: {scrape_interval: 1s}
            scrape_configs: [{job_name: evenkeel, static_configs: [{targets: ['127.0.0.1:%d']}]}]
            """
                .formatted(port));
    Process prometheus =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + data.resolve("tsdb"),
                "--web.listen-address=127.0.0.1:" + prometheusPort)
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("prometheus.log").toFile())
            .start();
    AutoCloseable stop = () -> prometheus.destroyForcibly().waitFor();
    lifecycle.add(stop);
  }

  @AfterAll
  void stop() {
    lifecycle.close();
  }

  /// Returns a command's output followed by its exit status.
  private String run(String... arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    int status =
        RootCommand.run(
            arguments, new NodeLauncher(), new CommandContext(variables, stream, stream));
    return output.toString(UTF_8) + "status " + status;
  }

  @Test
  void theWebhookReceivesTheAlarmAfterARetry() {
    assertThat(Objects.requireNonNull(received.get("/hook")).getFirst())
        .contains(
            "\"text\":\"Evenkeel region local: alarm ErrorBudgetBurn/",
            "\"state\":\"firing\"",
            "alarms.md#errorbudgetburn");
  }

  @Test
  void theCollectorReceivesCountersAndHistograms() throws SyntaxException {
    String body = Objects.requireNonNull(received.get("/v1/metrics")).getFirst();

    assertThat(Responses.members(JsonText.parse(body))).containsOnlyKeys("resourceMetrics");
    assertThat(body)
        .containsPattern(
            "\"name\":\"evenkeel_table_requests\",[^{]*\"sum\":\\{\"isMonotonic\":true")
        .containsPattern(
            "\"bucketCounts\":\\[(\"\\d+\",?){19}],\"explicitBounds\":\\[([0-9.E-]+,){17}10.0]");
  }

  @Test
  void alarmsAreListedAndSilenced() {
    assertThat(run("alarms"))
        .contains("ErrorBudgetBurn/table/orders (page)", "100.000% of client writes failed")
        .endsWith("status 1");
    assertThat(run("alarms", "silence", "errorbudgetburn", "--for", "1h"))
        .contains("An alarm ID begins with one of")
        .endsWith("status 1");

    assertThat(run("alarms", "silence", "ErrorBudgetBurn", "--for", "1h", "--reason", "a test"))
        .endsWith("status 0");

    assertThat(run("alarms"))
        .contains("ErrorBudgetBurn/table/orders (page, silenced)", ": a test")
        .endsWith("status 0");
  }

  @Test
  void anUnknownOperationIsNamed() {
    assertThatThrownBy(() ->
            ClusterClient.of(new DynamoClient(Objects.requireNonNull(target), Duration.ZERO))
                .admin("Future"))
        .hasMessageEndingWith("runs a release that does not support Future");
  }

  @Test
  void theLogLevelChangesAtRunTime() {
    System.Logger own = System.getLogger(Node.class.getName());
    try {
      assertThat(run("log-level", "DEBUG")).contains("node 1: debug").endsWith("status 0");
      assertThat(own.isLoggable(System.Logger.Level.DEBUG)).isTrue();
      assertThat(System.getLogger("io.netty").isLoggable(System.Logger.Level.DEBUG)).isFalse();
      assertThat(run("log-level", "WARN", "--node", "1")).isEqualTo("node 1: warn\nstatus 0");
      assertThat(own.isLoggable(System.Logger.Level.INFO)).isFalse();
      assertThat(run("log-level", "loud"))
          .contains("error, warn, info or debug")
          .endsWith("status 2");
      assertThat(run("log-level", "info", "--node", "9")).contains("no node or router 9");
      assertThat(run("log-level")).contains("node 1: warn");
    } finally {
      run("log-level", "info");
    }
  }

  @Test
  void availabilityShowsAllSources() {
    assertThat(run("availability", "--since", "30d"))
        .contains(
            "target 99.99%",
            "Unknown periods", "Worst windows", "50 Timeout", "ValidationException")
        .containsPattern("server +write +\\d+ +0 +100% +100% +100% ")
        .containsPattern("client +write +50 +50 +0% ")
        .containsPattern("canary +read +\\d+ +0 +100% ");
    assertThat(run("availability", "nosuch")).endsWith("status 4");
    assertThat(run("availability", "--since", "month")).endsWith("status 2");
  }

  @Test
  void anUnsignedReportIsRejected() {
    DynamoClient anonymous =
        new DynamoClient(
            new Target(Objects.requireNonNull(target).endpoint(), "local", null), LIMIT);

    assertThatThrownBy(() ->
            anonymous.call(
                "EvenkeelAdmin_1.ReportObservations", Json.bytes("{'Id':'2','Observations':[]}")))
        .hasMessageContaining("security token");
  }

  /// The rule `EvenkeelAlarm` compares the number of receivers with that of their failing tasks.
  @Test
  void alertRulesFindOneTaskForEachReceiver() throws IOException {
    Matcher tasks =
        Pattern.compile("task=~\"([^\"]+)\"")
            .matcher(Files.readString(Path.of("../monitoring/alerts.yml")));
    assertThat(tasks.find()).isTrue();
    String metrics =
        new AccessClient(Objects.requireNonNull(target).endpoint(), "", "", "")
            .http("GET", "/metrics", "")
            .body();

    assertThat(metrics).containsPattern("\nevenkeel_alarm_receivers 2(\\.0)?\n");
    assertThat(metrics.lines())
        .filteredOn(line ->
            line.matches("evenkeel_task_failing_seconds\\{task=\"" + tasks.group(1) + "\"} .*"))
        .hasSize(2);
  }

  @Test
  void everyQueryOfTheDashboardReturnsData() throws Exception {
    assumeTrue(
        DocumentedMetricsTest.isInstalled(),
        "Prometheus is not installed (Debian: apt install prometheus)");
    List<String> queries =
        Responses.objects(
                Responses.members(
                        JsonText.parse(Files.readString(Path.of("../monitoring/dashboard.json"))))
                    .get("panels"))
            .stream()
            .flatMap(panel -> Responses.objects(panel.get("targets")).stream())
            .map(each ->
                Responses.text(each.get("expr"))
                    .replaceAll("\\$__\\w+", "5m")
                    .replace("$table", "orders"))
            .toList();
    assertThat(queries).hasSizeGreaterThan(10);
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (String query : queries) {
        URI uri =
            URI.create(
                "http://127.0.0.1:"
                    + prometheusPort
                    + "/api/v1/query?query="
                    + URLEncoder.encode(query, UTF_8));
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        Await.value(
            LIMIT,
            query,
            () -> client.send(request, HttpResponse.BodyHandlers.ofString()).body(),
            result -> result.matches(".*\"value\":\\[[0-9.]+,\"[0-9].*"));
      }
    }
  }
}
