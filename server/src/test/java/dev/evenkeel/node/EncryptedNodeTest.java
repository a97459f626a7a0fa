package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.engine.rpc.Certificates;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import dev.evenkeel.tools.bench.Bench;
import dev.evenkeel.tools.bench.BenchOptions;
import dev.evenkeel.tools.bench.BenchResult;
import dev.evenkeel.tools.bench.Workload;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.client.Trust;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests CLI commands against a node that serves clients over TLS.
@Tag("extended")
class EncryptedNodeTest {
  @TempDir private Path directory;
  private final Shell shell = new Shell();
  private TlsFiles files;
  private Launcher.Running node;
  private String endpoint;

  @BeforeEach
  void start() throws Exception {
    files = Certificates.in(directory).issue("localhost");
    Settings settings =
        SettingsFixture.of(
            directory.resolve("data"),
            "in-memory=true",
            "cert=" + files.certificate(),
            "key=" + files.key());
    node = new NodeLauncher().start(settings, _ -> {});
    endpoint = "https://" + node.certifiedHost() + ":" + node.address().getPort();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void commandsTrustConfiguredCa() {
    shell.variables.put("AWS_CA_BUNDLE", files.authority().toString());
    assertThat(shell.run("create", "places", "country", "--endpoint", endpoint)).isZero();
    assertThat(shell.run("tables", "--endpoint", endpoint)).isZero();
    assertThat(shell.out()).contains("places");
    assertThat(shell.run("status", "--wait", "--endpoint", endpoint)).isZero();
  }

  /// The certificate is valid for two days.
  @Test
  void metricsShowTheTimeLeftOnTheCertificate() throws Exception {
    try (HttpClient client =
        HttpClient.newBuilder().sslContext(Trust.only(files.authority()).context()).build()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(endpoint + "/metrics")).build();
      String metrics = client.send(request, BodyHandlers.ofString()).body();

      Matcher clients =
          Pattern.compile("certificate_remaining_seconds\\{connections=\"clients\"} (\\S+)")
              .matcher(metrics);
      assertThat(clients.find()).as(metrics).isTrue();
      assertThat(Duration.ofSeconds((long) Double.parseDouble(clients.group(1))))
          .isBetween(Duration.ofHours(47), Duration.ofHours(48));
      assertThat(metrics)
          .contains("evenkeel_certificate_remaining_seconds{connections=\"nodes\"} +Inf");
    }
  }

  @Test
  void benchTrustsConfiguredCa() throws Exception {
    BenchResult result =
        Bench.measure(
            benchOptions(Trust.of(Map.of("AWS_CA_BUNDLE", files.authority().toString()))),
            System.out);
    assertThat(result.operations()).isEqualTo(20);
    assertThatThrownBy(() -> Bench.drive(benchOptions(Trust.DEFAULT), System.out))
        .hasMessageContaining("set AWS_CA_BUNDLE");
  }

  private BenchOptions benchOptions(Trust trust) {
    return new BenchOptions(
        new BenchOptions.Target(
            URI.create(endpoint), "local", null, "usertable", Duration.ofSeconds(30), trust),
        Workload.GET,
        new BenchOptions.Data(10, 1_024, 10, 1, null, false, 1),
        new BenchOptions.Pace(2, 1, 1, 0, Duration.ZERO, Duration.ZERO, 20),
        false);
  }

  @Test
  void rejectsUntrustedCertificateWithHint() {
    for (String command : new String[] {"tables", "status"}) {
      assertThat(shell.run(command, "--endpoint", endpoint)).isNotZero();
      assertThat(shell.err()).contains("set AWS_CA_BUNDLE to the CA's PEM file");
    }
  }

  @Test
  void healthTrustsConfiguredCertificate() throws Exception {
    shell.variables.put("EVENKEEL_PORT", Integer.toString(node.address().getPort()));
    shell.variables.put("EVENKEEL_CERT", files.certificate().toString());
    shell.variables.put("EVENKEEL_KEY", files.key().toString());
    assertThat(shell.run("health")).as(shell.err()).isZero();
    TlsFiles another = Certificates.in(directory.resolve("another")).issue("localhost");
    shell.variables.put("EVENKEEL_CERT", another.certificate().toString());
    assertThat(shell.run("health")).isEqualTo(1);
  }
}
