package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Verifies that the documented metric names match `/metrics` and that the documented alerts fire.
@Tag("extended")
class DocumentedMetricsTest {
  private static final Path DOCUMENTS = Path.of("../docs");
  private static final Path RULES = Path.of("../monitoring/alerts.yml");
  private static final Path RULE_TESTS = RULES.resolveSibling("alerts-test.yml");
  private static final String PREFIX = "evenkeel_";
  private static final Pattern FAMILY = Pattern.compile("# TYPE (\\S+) (\\S+)");
  private static final Pattern FULL_NAME = Pattern.compile("\\bevenkeel_[a-z_]+\\b");
  private static final Pattern QUOTED = Pattern.compile("`([a-z]+(?:_[a-z]+)+)[`{]");

  /// These exist only while an alarm fires, a canary, trigger or schedule runs, or traces are sent.
  private static final Set<String> CONDITIONAL =
      Set.of(
          "evenkeel_alarm_firing",
          "evenkeel_backup_age_seconds",
          "evenkeel_canary_success_ratio",
          "evenkeel_traces_dropped_total",
          "evenkeel_trigger_failing",
          "evenkeel_trigger_lag_seconds");

  private static final Set<String> OF_PYTEST_PLUGIN =
      Set.of(
          "evenkeel_accept",
          "evenkeel_advice",
          "evenkeel_record",
          "evenkeel_args",
          "evenkeel_init",
          "evenkeel_server",
          "evenkeel_services");

  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");

  private static Set<String> exported = Set.of();

  /// Sends a failing request before scraping, because some metrics appear only after a request or
  /// an error.
  @BeforeAll
  static void scrape() throws Exception {
    Settings settings =
        SettingsFixture.of(Path.of("unused"), "in-memory=true", "zones=3", "regions=local,other");
    Launcher.Running node = new NodeLauncher().start(settings, _ -> {});
    try (node;
        HttpClient client = HttpClient.newHttpClient()) {
      URI endpoint = URI.create("http://127.0.0.1:" + node.address().getPort());
      DynamoClient api =
          new DynamoClient(new Target(endpoint, "local", null), Duration.ofSeconds(10));
      api.call("CreateTable", ObservedNodeTest.TABLE);
      api.call("PutItem", ObservedNodeTest.PUT);
      assertThatThrownBy(() -> api.call("GetItem", ObservedNodeTest.INVALID_GET))
          .isInstanceOf(ClientException.class);
      AccessClient global = new AccessClient(endpoint, "", "", "");
      global.createTable("global", "").ok();
      Await.until(
          "the replica is added",
          () ->
              global
                      .call(
                          "UpdateTable",
                          "{'TableName':'global','ReplicaUpdates':[{'Create':{'RegionName':'other'}}]}")
                      .status()
                  == 200);
      Await.until(
          "the metrics of global tables exist",
          () -> {
            String text = global.http("GET", "/metrics", "").body();
            return Stream.of(
                    "sent_items", "lag", "contact_age", "verification_age", "floor_age", "damaged")
                .allMatch(name -> text.contains("evenkeel_global_" + name));
          });
      HttpRequest metrics = HttpRequest.newBuilder(endpoint.resolve("/metrics")).build();
      exported =
          FAMILY
              .matcher(client.send(metrics, BodyHandlers.ofString()).body())
              .results()
              .flatMap(DocumentedMetricsTest::series)
              .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  @AfterAll
  static void reset() {
    exported = Set.of();
  }

  private static Stream<String> series(MatchResult family) {
    String name = family.group(1);
    return family.group(2).equals("histogram")
        ? Stream.of(name, name + "_bucket", name + "_count", name + "_sum")
        : Stream.of(name);
  }

  private static String documents() throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(DOCUMENTS)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".md")).sorted().toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.append(Files.readString(Path.of("../README.md"))).toString();
  }

  @Test
  void everyDocumentedMetricIsExported() throws IOException {
    Set<String> named =
        FULL_NAME
            .matcher(documents() + Files.readString(RULES))
            .results()
            .map(MatchResult::group)
            .filter(name -> !CONDITIONAL.contains(name) && !OF_PYTEST_PLUGIN.contains(name))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(named).isNotEmpty();
    assertThat(exported).containsAll(named);
  }

  @Test
  void documentedMetricsIncludePrefix() throws IOException {
    assertThat(QUOTED.matcher(documents()).results().map(name -> PREFIX + name.group(1)))
        .isNotEmpty()
        .doesNotContainAnyElementsOf(exported);
  }

  /// `alerts-test.yml` defines the input series and the alerts that they should trigger.
  @Test
  void everyAlertFires() throws Exception {
    String rules = Files.readString(RULES);
    String tests = Files.readString(RULE_TESTS);
    assertThat(ALERT.matcher(rules).results())
        .isNotEmpty()
        .allSatisfy(alert -> assertThat(tests).contains("alertname: " + alert.group(1) + "\n"));

    assumeTrue(isInstalled(), "no promtool on this machine (Debian: apt install prometheus)");

    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", RULE_TESTS.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(promtool.waitFor()).as(output).isZero();
  }

  static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(entry -> Files.isExecutable(Path.of(entry, "promtool")));
  }
}
