package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies that the documented metric names match `/metrics` and that the documented alerts fire.
class DocumentedMetricsTest {
  private static final Path DOCUMENTS = Path.of("../docs");
  private static final Path PAGE = DOCUMENTS.resolve("operate/monitoring.md");
  private static final String PREFIX = "evenkeel_";
  private static final Pattern FAMILY = Pattern.compile("# TYPE (\\S+) (\\S+)");
  private static final Pattern FULL_NAME = Pattern.compile("\\bevenkeel_[a-z_]+\\b");
  private static final Pattern QUOTED = Pattern.compile("`([a-z]+(?:_[a-z]+)+)[`{]");
  private static final Pattern ALERTS = Pattern.compile("(?s)```yaml\n(groups:\n.*?)```");
  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");

  private static Set<String> exported = Set.of();

  @TempDir private Path directory;

  /// Sends a failing request before scraping, because some metrics appear only after a request or
  /// an error.
  @BeforeAll
  static void scrape() throws Exception {
    Settings settings = SettingsFixture.of(Path.of("unused"), "in-memory=true", "zones=3");
    Launcher.Running node = new NodeLauncher().start(settings, _ -> {});
    try (node;
        HttpClient client = HttpClient.newHttpClient()) {
      URI endpoint = URI.create("http://127.0.0.1:" + node.address().getPort());
      HttpRequest wrong =
          HttpRequest.newBuilder(endpoint)
              .header("Content-Type", "application/x-amz-json-1.0")
              .header("X-Amz-Target", "DynamoDB_20120810.DescribeTable")
              .POST(HttpRequest.BodyPublishers.ofString("{}"))
              .build();
      assertThat(client.send(wrong, BodyHandlers.ofString()).statusCode()).isEqualTo(400);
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
            .matcher(documents())
            .results()
            .map(MatchResult::group)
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
    String rules =
        ALERTS.matcher(Files.readString(PAGE)).results().findFirst().orElseThrow().group(1);
    String tests =
        Files.readString(
            Path.of(Objects.requireNonNull(getClass().getResource("/alerts-test.yml")).toURI()));
    assertThat(ALERT.matcher(rules).results())
        .isNotEmpty()
        .allSatisfy(alert -> assertThat(tests).contains("alertname: " + alert.group(1) + "\n"));

    assumeTrue(isInstalled(), "no promtool on this machine (Debian: apt install prometheus)");
    Files.writeString(directory.resolve("alerts.yml"), rules);
    Path file = Files.writeString(directory.resolve("alerts-test.yml"), tests);
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(promtool.waitFor()).as(output).isZero();
  }

  private static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(entry -> Files.isExecutable(Path.of(entry, "promtool")));
  }
}
